/**
 * Papers as a list that works without the picture: one line says why each is there. The arrow keys walk it, Enter opens a
 * paper, Space selects it; the paper pointed at shows on the picture, and the other way round.
 */
import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { pictureLabel, pictureTitle, starsTell } from '../../../graph/layout/picture-labels.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import type { Paper } from '../../api/client.ts';
import { useExplorer } from '../../state/context.ts';
import { calledName, titleBeside } from '../../state/paper-words.ts';
import { ListedMark } from '../listed-mark.tsx';
import { type Quoted, QuoteLink } from '../paper/pdf-links.tsx';
import { ClusterDot } from './cluster-dot.tsx';

export interface ListedPaper {
  readonly paper: Paper;
  /** What is said of it here; null for its title. */
  readonly says: string | null;
  /** The citation that `says` describes. */
  readonly quoted?: Quoted | undefined;
  readonly isListed?: boolean;
}

/** So many are drawn at once: thousands would take long, and nobody reads them. */
const drawnAtOnce = 60;

export function PaperList({ papers, label }: { readonly papers: readonly ListedPaper[]; readonly label: string }) {
  const { hovered, actions } = useExplorer();
  const list = useRef<HTMLUListElement>(null);
  const drawn = useSignal(drawnAtOnce);
  const current = useSignal<string | null>(null);
  useEffect(() => {
    drawn.value = drawnAtOnce;
  }, [papers]);
  // By hand: hundreds of rows need not be drawn anew for one that changes.
  useSignalEffect(() => {
    const id = hovered.value;
    for (const row of list.current?.children ?? []) {
      row.classList.toggle('is-pointed', row.getAttribute('data-paper') === id);
    }
  });
  const shown = papers.slice(0, drawn.value);
  const tabStop = shown.find(({ paper }) => paper.id === current.value)?.paper.id ?? shown[0]?.paper.id;
  const hasStars = starsTell(papers.map(({ paper, isListed }) => ({ paper, listed: isListed })));
  const more = papers.length - shown.length;
  return (
    <>
      <ul ref={list} class="paper-list" aria-label={label} onKeyDown={(event) => onListKey(event, actions)}>
        {shown.map((each) => (
          <Row
            key={each.paper.id}
            {...each}
            isListed={hasStars && each.isListed === true}
            isTabStop={each.paper.id === tabStop}
            onFocus={() => {
              current.value = each.paper.id;
            }}
          />
        ))}
      </ul>
      {more > 0 && (
        <button
          type="button"
          class="link-button more"
          onClick={() => {
            drawn.value += drawnAtOnce;
          }}
        >
          {printNumber(more)} more
        </button>
      )}
    </>
  );
}

interface RowProps extends ListedPaper {
  readonly isTabStop: boolean;
  readonly onFocus: () => void;
}

function Row({ paper, says, quoted, isListed, isTabStop, onFocus }: RowProps) {
  const { state, actions } = useExplorer();
  const isSelected = state.value.selected.includes(paper.id);
  const name = calledName(paper);
  const label = pictureLabel(paper);
  // Author and year say nothing by themselves: the title follows, as in the picture.
  const isByline = !label.startsWith(name) && !label.endsWith('…');
  const under = says ?? titleBeside(paper, name);
  return (
    <li
      class={isSelected ? 'is-selected' : ''}
      data-paper={paper.id}
      onMouseEnter={() => actions.hover(paper.id)}
      onMouseLeave={() => actions.hover(null)}
    >
      <button
        type="button"
        class="paper-row"
        tabIndex={isTabStop ? 0 : -1}
        onFocus={() => {
          onFocus();
          actions.hover(paper.id);
        }}
        onBlur={() => actions.hover(null)}
        onClick={(event) => {
          if (event.shiftKey || event.ctrlKey || event.metaKey) actions.toggleSelected(paper.id);
          else actions.openPaper(paper.id);
        }}
      >
        <ClusterDot id={paper.id} />
        {isByline ? (
          <span dir="auto">
            <b>{label}</b> {pictureTitle(paper)}
          </span>
        ) : (
          <b dir="auto">{name}</b>
        )}
        <span class="muted">
          {isListed && <ListedMark />}
          {isByline && label.endsWith(` ${paper.year}`) ? '' : (paper.year ?? 'no year')}
        </span>
        {under !== '' && (
          <span class="paper-says muted" dir="auto">
            {under}
          </span>
        )}
      </button>
      {quoted !== undefined && <QuoteLink {...quoted} isTabStop={isTabStop} />}
      <input
        type="checkbox"
        class="paper-tick"
        tabIndex={-1}
        aria-label={`Select ${name}`}
        checked={isSelected}
        onChange={() => actions.toggleSelected(paper.id)}
      />
    </li>
  );
}

function onListKey(event: KeyboardEvent, actions: ReturnType<typeof useExplorer>['actions']): void {
  const { target, key } = event;
  if (!(target instanceof HTMLButtonElement) || event.ctrlKey || event.metaKey || event.altKey) return;
  const row = target.closest('li')!;
  const rows = row.parentElement!.children;
  const steps: Readonly<Record<string, Element | null | undefined>> = {
    ArrowDown: row.nextElementSibling,
    ArrowUp: row.previousElementSibling,
    Home: rows[0],
    End: rows[rows.length - 1],
  };
  if (key in steps) steps[key]?.querySelector('button')?.focus();
  else if (key === ' ') actions.toggleSelected(row.dataset.paper!);
  else if (key === 'a') actions.selectAnswer();
  else return;
  event.preventDefault();
}
