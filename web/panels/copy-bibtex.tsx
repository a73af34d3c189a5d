/** Puts the BibTeX of some papers on the clipboard, and says so on the button. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { useExplorer } from '../state/context.ts';
import { copyText } from './tray/hand-over.ts';

interface Props {
  readonly ids: readonly string[];
  readonly name?: string;
  /** What the button says when it is done. */
  readonly done?: string;
  readonly isLink?: boolean;
  /** Tells it from other such buttons for screen readers. */
  readonly about?: string;
}

export function CopyBibtex({ ids, name = 'Copy BibTeX', done = 'BibTeX copied', isLink = false, about }: Props) {
  const { api, actions } = useExplorer();
  const said = useSignal<string | null>(null);
  useEffect(() => {
    said.value = null;
  }, [ids.join(' ')]);
  const copy = async () => {
    try {
      await copyText(await api.bibtex(ids));
      said.value = done;
      actions.announce('BibTeX copied');
    } catch (error) {
      said.value = error instanceof Error ? error.message : String(error);
      actions.announce(said.value);
    }
  };
  return (
    <button
      type="button"
      class={isLink ? 'link-button' : 'button'}
      aria-label={about && `${said.value ?? name}: ${about}`}
      onClick={copy}
    >
      {said.value ?? name}
    </button>
  );
}
