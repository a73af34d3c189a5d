/** Ways to pass on what is shown: its link, its picture, and one file for people without Stemma. */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { Stage } from '../map/stage.tsx';
import { copyText } from '../panels/tray/hand-over.ts';
import type { Answer } from '../state/answer.ts';
import { useExplorer } from '../state/context.ts';
import { allViews } from '../views/all-views.ts';
import type { SharedFormat } from './save-shared.ts';
import './share.css';

const files: readonly (readonly [format: SharedFormat, name: string, use: string])[] = [
  ['png', 'Picture', 'PNG, for slides and documents'],
  ['svg', 'Drawing', 'SVG, sharp at any size'],
  ['html', 'One page', 'HTML with all papers; opens without Stemma and without a network'],
];

/** Whether only this machine can open the page's address. */
const isLocal = () => /^(?:localhost|127\.|\[::1\])/.test(location.host);

export function ShareMenu() {
  const { api, shown, title, actions } = useExplorer();
  const menu = useRef<HTMLDetailsElement>(null);
  const isBusy = useSignal(false);
  const failure = useSignal<string | null>(null);
  const now = shown.value;
  if (now === null) return null;
  const isMap = allViews.find(({ kind }) => kind.ask === now.question.ask)?.Picture === (Stage as unknown);
  const give = async (work: () => Promise<void>, done: string) => {
    // A disabled button would lose the focus.
    if (isBusy.peek()) return;
    isBusy.value = true;
    failure.value = null;
    try {
      await work();
      actions.announce(done);
      close();
    } catch (error) {
      failure.value = error instanceof Error ? error.message : String(error);
    }
    isBusy.value = false;
  };
  const close = () => {
    menu.current!.open = false;
    menu.current!.querySelector('summary')!.focus();
  };
  const save = async (format: SharedFormat) => {
    const { saveShared } = await import('./save-shared.ts').catch(() => {
      // Gone with a newer build, on a server that was started again.
      throw new Error('This part of the page cannot be loaded. Reload the page.');
    });
    await saveShared(format, { title: title.value, answer: now.answer as Answer }, api);
  };
  return (
    <details
      ref={menu}
      class="share"
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || !menu.current!.open) return;
        event.stopPropagation();
        close();
      }}
      onFocusOut={({ relatedTarget }) => {
        if (relatedTarget instanceof Node && !menu.current!.contains(relatedTarget)) menu.current!.open = false;
      }}
    >
      <summary class="button">Share</summary>
      <div class="share-ways card" aria-busy={isBusy.value}>
        <button
          type="button"
          aria-disabled={isBusy.value}
          onClick={() => give(() => copyText(location.href), 'Link copied.')}
        >
          <b>Copy link</b>
          <small class="muted">{isLocal() ? 'Opens on this machine only' : 'To this very picture'}</small>
        </button>
        {files
          .filter(([format]) => isMap || format !== 'html')
          .map(([format, name, use]) => (
            <button
              key={format}
              type="button"
              aria-disabled={isBusy.value}
              onClick={() => give(() => save(format), `${name} saved.`)}
            >
              <b>{name}</b>
              <small class="muted">{use}</small>
            </button>
          ))}
        {failure.value !== null && (
          <p class="failure" role="alert">
            {failure.value}
          </p>
        )}
      </div>
    </details>
  );
}
