/** Under the map: what colors, marks and lines mean now, how much is drawn, and the buttons that zoom. */

import { signal } from '@preact/signals';
import { printNumber } from '../../graph/model/print-number.ts';
import { slotColor } from '../layouts/cluster-slots.ts';
import { isTree } from '../layouts/scene.ts';
import type { Answer } from '../state/answer.ts';
import { useExplorer } from '../state/context.ts';
import { colorEntries, legendEntries } from './legend-entries.ts';
import type { MapModel } from './map-model.ts';
import type { MapView } from './map-view.ts';
import { UndatedTray } from './undated-tray.tsx';

interface Props {
  readonly answer: Answer;
  readonly model: MapModel;
  readonly view: MapView | null;
  /** Papers that lie below the stage. */
  readonly below: number;
}

/** The reader's choice between the two maps of a field; undefined: none yet. */
export const isDenseMap = signal<boolean | undefined>(undefined);

export function Legend({ answer, model, view, below }: Props) {
  return (
    <footer class="legend">
      <Colors model={model} />
      <p class="legend-meaning">
        <Meaning model={model} />
      </p>
      <UndatedTray ids={model.scene.undated} looks={model.looks} />
      <Drawn answer={answer} drawn={model.scene.nodes.length + model.scene.undated.length} />
      {model.kind === 'field' && <Density isDense={model.scene.flags === undefined} />}
      <Zoom view={view} below={isTree(model.kind) ? below : 0} />
    </footer>
  );
}

function Meaning({ model }: Pick<Props, 'model'>) {
  const { state, papersRead } = useExplorer();
  const open = state.value.paper === null ? undefined : model.looks.get(state.value.paper)?.label.replace(' ★', '');
  if (open !== undefined && !isTree(model.kind)) {
    return (
      <>
        <span>
          <i class="line-sample" /> What {open} builds on
        </span>
        <span>
          <i class="line-sample is-newer" /> What builds on {open}
        </span>
        <span>Full color: linked with it</span>
      </>
    );
  }
  return (
    <>
      {legendEntries(model).map(({ mark, words }) => (
        <span key={words}>
          {mark !== null && <i class={mark === 'line' ? 'link-sample' : `mark-sample is-${mark}`} />} {words}
        </span>
      ))}
      {model.scene.nodes.some(({ id }) => papersRead.value.has(id)) && <span>✓ You read it</span>}
      {isTree(model.kind) && <span>Point at a branch to read why it is there</span>}
    </>
  );
}

function Colors({ model }: Pick<Props, 'model'>) {
  const entries = colorEntries(model);
  if (entries.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <ul class="legend-colors" aria-label="Colors of the clusters" tabIndex={0}>
      {entries.map(({ slot, name }) => (
        <li key={slot}>
          <i class="mark-sample" style={{ background: `var(${slotColor(slot ?? undefined)})` }} />
          {name}
        </li>
      ))}
    </ul>
  );
}

function Drawn({
  answer: { papers, truncated, more, themes },
  drawn,
}: Pick<Props, 'answer'> & { readonly drawn: number }) {
  const { actions } = useExplorer();
  // Each band says how many more it has.
  if (themes !== undefined) return null;
  if (truncated === null && drawn >= papers.length) return null;
  const { shown, total, rule } = truncated ?? { shown: drawn, total: papers.length, rule: 'the most cited' };
  // A narrow stage has room for fewer.
  const count = Math.min(shown, drawn);
  return (
    <span class="legend-drawn" title={`Drawn are ${rule}.`}>
      {printNumber(count)} of {printNumber(total)} <span>papers </span>drawn{' '}
      {more !== null && (
        <button type="button" class="link-button" onClick={() => actions.ask(more.question)}>
          {more.papers >= total ? 'Show all' : `Show ${printNumber(more.papers)}`}
        </button>
      )}
    </span>
  );
}

function Density({ isDense }: { readonly isDense: boolean }) {
  const toggle = () => {
    isDenseMap.value = !isDense;
  };
  return (
    <button type="button" class="link-button" onClick={toggle}>
      {isDense ? 'Landmarks' : 'All names'}
    </button>
  );
}

function Zoom({ view, below }: Pick<Props, 'view' | 'below'>) {
  const further = `${below} papers further down`;
  return (
    <span class="zoom-buttons">
      {below > 0 && (
        <button type="button" aria-label={further} title={further} onClick={() => view?.panByPage()}>
          ▾ {below}
        </button>
      )}
      <button type="button" aria-label="Zoom out" onClick={() => view?.zoomBy(0.8)}>
        −
      </button>
      <button type="button" aria-label="Zoom in" onClick={() => view?.zoomBy(1.25)}>
        +
      </button>
      <button type="button" aria-label="Fit to the stage" onClick={() => view?.fit()}>
        <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true">
          <path d="M2 6V2h4M10 2h4v4M14 10v4h-4M6 14H2v-4" fill="none" stroke="currentColor" stroke-width="1.6" />
        </svg>
      </button>
    </span>
  );
}
