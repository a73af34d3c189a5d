import { Stage } from '../map/stage.tsx';
import { Menu } from '../panels/menu.tsx';
import { copyText } from '../panels/tray/hand-over.ts';
import { Problem, useWork } from '../panels/use-work.tsx';
import type { Answer } from '../state/answer.ts';
import { useExplorer } from '../state/context.ts';
import { allViews } from '../views/all-views.ts';
import type { SharedFormat } from './save-shared.ts';

const files: readonly (readonly [format: SharedFormat, name: string, use: string])[] = [
  ['png', 'Picture', 'PNG, for slides and documents'],
  ['svg', 'Drawing', 'SVG, sharp at any size'],
  ['html', 'One page', 'HTML with all papers; opens without Stemma and without a network'],
];

/** Whether only this machine can open the page's address. */
const isLocal = () => /^(?:localhost|127\.|\[::1\])/.test(location.host);

export function ShareMenu() {
  return <Menu label="Share">{(close: () => void) => <Ways close={close} />}</Menu>;
}

function Ways({ close }: { close(): void }) {
  const { api, shown, title, actions } = useExplorer();
  const { isBusy, failure, run } = useWork();
  const now = shown.value;
  if (now === null) return 'There is no answer to share yet.';
  const isMap = allViews.find(({ kind }) => kind.ask === now.question.ask)?.Picture === (Stage as unknown);
  const give = (work: () => Promise<void>, done: string) =>
    run(async () => {
      await work();
      actions.announce(done);
      close();
    });
  const save = async (format: SharedFormat) => {
    const { saveShared } = await import('./save-shared.ts').catch(() => {
      // Gone with a newer build, on a server that was started again.
      throw new Error('This part of the page cannot be loaded. Reload the page.');
    });
    await saveShared(format, { title: title.value, answer: now.answer as Answer }, api);
  };
  const way = (name: string, use: string, work: () => Promise<void>, done: string) => (
    <button type="button" class="paper-button" aria-disabled={isBusy} onClick={() => give(work, done)}>
      <b>{name}</b>
      <br />
      <small class="muted">{use}</small>
    </button>
  );
  return (
    <>
      {way(
        'Copy link',
        isLocal() ? 'Opens on this machine only' : 'To this very answer',
        () => copyText(location.href),
        'Link copied.',
      )}
      {files.map(
        ([format, name, use]) => (isMap || format !== 'html') && way(name, use, () => save(format), `${name} saved.`),
      )}
      <Problem error={failure} />
    </>
  );
}
