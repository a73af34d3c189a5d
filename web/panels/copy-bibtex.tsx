/** References for the reader. "Copy" always fills the clipboard, and "Download" always saves a file. */
import { effect, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { messageOf } from '../../graph/model/errors.ts';
import type { SaidQuestion } from '../api/client.ts';
import { useExplorer } from '../state/context.ts';
import type { Explorer } from '../state/explorer.ts';
import { isSystemId } from '../state/system-id.ts';
import { copyText, saveFile } from './tray/hand-over.ts';

/** The name and file ending of a format. For any other, such as `ris`, both follow from its id. */
const formats: Readonly<Record<string, readonly [name: string, ending: string]>> = {
  bibtex: ['BibTeX', 'bib'],
  biblatex: ['BibLaTeX', 'bib'],
  'csl-json': ['CSL-JSON', 'json'],
  graphml: ['GraphML', 'graphml'],
};

interface Props {
  readonly ids: readonly string[];
  readonly isLink?: boolean;
  /** Tells it from other such buttons for screen readers. */
  readonly about?: string;
}

export function CopyBibtex(props: Props) {
  const { api } = useExplorer();
  const copy = async (): Promise<void> => copyText(await api.bibtex(props.ids));
  return <HandOver {...props} label="Copy BibTeX" done="BibTeX copied" give={copy} />;
}

/** `name` is that of the file, without its ending. */
export function Download({ format = 'bibtex', name = 'stemma', ...props }: Props & { format?: string; name?: string }) {
  const explorer = useExplorer();
  const label = `Download ${formats[format]?.[0] ?? format.toUpperCase()}`;
  return <HandOver {...props} label={label} give={() => download(explorer, props.ids, format, name)} />;
}

/** If the question that was asked last wants an export, downloads its papers once they have arrived. */
export async function downloadAnswer(explorer: Explorer, { question, export: format }: SaidQuestion): Promise<void> {
  const { status, papers, saved } = explorer;
  if (format === undefined) return;
  // A question about one paper only opens the pane, so export that paper and not the answer that is shown.
  if (question.ask === 'paper' && question.of.kind === 'paper')
    return saved.change(() => download(explorer, question.of.papers, format));
  let stop = (): void => {};
  await new Promise<void>((settled) => {
    stop = effect(() => (status.value.status === 'loading' ? undefined : settled()));
  });
  stop();
  const ids = [...new Set(papers.peek().map(({ id }) => id))].filter((id) => !isSystemId(id));
  if (status.peek().status === 'ready' && ids.length > 0) await saved.change(() => download(explorer, ids, format));
}

async function download({ api, actions }: Explorer, ids: Props['ids'], format: string, name = 'stemma'): Promise<void> {
  const file = await api.file(ids, format);
  const fileName = `${name}.${formats[format]?.[1] ?? format}`;
  saveFile(fileName, file, file.type);
  actions.announce(`${fileName} downloaded.`);
}

/** The button says when it is done, and what went wrong. */
function HandOver({
  ids,
  isLink,
  about,
  label,
  done,
  give,
}: Props & { label: string; done?: string; give(): unknown }) {
  const { actions } = useExplorer();
  const said = useSignal<string | undefined>(undefined);
  useEffect(() => {
    said.value = undefined;
  }, [ids.join(' ')]);
  const run = async (): Promise<void> => {
    try {
      await give();
      said.value = done;
    } catch (error) {
      said.value = messageOf(error);
    }
    if (said.value !== undefined) actions.announce(said.value);
  };
  const text = said.value ?? label;
  return (
    <button
      type="button"
      class={isLink ? 'link-button' : 'button'}
      aria-label={about && `${text}: ${about}`}
      onClick={run}
    >
      {text}
    </button>
  );
}
