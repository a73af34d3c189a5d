/** What the keys do, in a dialog that `?` opens from anywhere but a field that takes text. */
import { useRef } from 'preact/hooks';
import { useShortcut } from '../typing.ts';
import { keyGroups } from './keys.ts';

export function Help() {
  const dialog = useRef<HTMLDialogElement>(null);
  const open = (): void => dialog.current?.showModal();
  useShortcut('?', open);
  return (
    <>
      <button
        type="button"
        class="icon-button help-button"
        aria-label="Help and keys"
        title="Help and keys ( ? )"
        onClick={open}
      >
        ?
      </button>
      <dialog ref={dialog} class="help" aria-labelledby="help-title">
        <form method="dialog">
          <button type="submit" class="icon-button help-close" aria-label="Close">
            ×
          </button>
        </form>
        <h2 id="help-title">How to read and steer the picture</h2>
        <p>
          Years run from left to right. In the field each lane is a cluster, and a line leads from each paper to the one
          of its cluster that it builds on most. In a family tree each paper is shown under the one that it most likely
          comes from; point at it to read why. A larger mark is cited more, a hollow one is known only from citations, a
          square is a system that people run. In a network, papers that cite each other lie close together.
        </p>
        {keyGroups.map(({ where, keys }) => (
          <section key={where}>
            <h3>{where}</h3>
            <dl>
              {keys.map(([key, does]) => (
                <div key={key}>
                  <dt>{key}</dt>
                  <dd>{does}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </dialog>
    </>
  );
}
