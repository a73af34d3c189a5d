/**
 * Papers as rows, wide or as the outline beside a picture. The arrow keys walk them and the paper pane follows, Enter goes to the
 * pane, Space selects. The paper pointed at shows on the picture, and the other way round.
 */
import { useComputed, useSignal, useSignalEffect } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { pictureLabel, pictureTitle, starsTell } from '../../../graph/layout/picture-labels.ts';
import { citationsWorldwide } from '../../../graph/model/coverage.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import type { Paper } from '../../api/client.ts';
import { useExplorer } from '../../state/context.ts';
import type { Explorer } from '../../state/explorer.ts';
import { byline, calledName, titleBeside } from '../../state/paper-words.ts';
import { ListedMark } from '../listed-mark.tsx';
import { type Quoted, QuoteLink } from '../paper/pdf-links.tsx';
import { PaperName } from '../paper-button.tsx';
import { ClusterDot } from './cluster-dot.tsx';

export interface ListedPaper {
  readonly paper: Paper;
  /** What is said of it here; null for its title. */
  readonly says: string | null;
  /** The citation that `says` describes. */
  readonly quoted?: Quoted | undefined;
  readonly isListed?: boolean;
  /** Its number in a plan, which becomes a tick when it is read. */
  readonly place?: number;
  /** Shown at the end of the row. */
  readonly end?: (tabIndex: number) => ComponentChildren;
}

/** The first rows are always drawn, the others in blocks while they are near the window: thousands would scroll in jerks. */
const [firstRows, blockRows] = [100, 20];
/** In pixels, until a block has been drawn. */
const rowHeight = 48;

export function PaperList({ papers, label }: { readonly papers: readonly ListedPaper[]; readonly label: string }) {
  const explorer = useExplorer();
  const list = useRef<HTMLDivElement>(null);
  const current = useSignal<string | null>(null);
  // Sets the class on the element directly, so that pointing at a paper does not render hundreds of rows again.
  useSignalEffect(() => {
    const row = list.current?.querySelector(`[data-paper="${CSS.escape(explorer.hovered.value ?? '')}"]`);
    row?.classList.add('is-pointed');
    return () => row?.classList.remove('is-pointed');
  });
  const tabStop = papers.find(({ paper }) => paper.id === current.value) ?? papers[0];
  const hasStars = starsTell(papers.map(({ paper, isListed }) => ({ paper, listed: isListed })));
  const blocks = [papers.slice(0, firstRows)];
  for (let at = firstRows; at < papers.length; at += blockRows) blocks.push(papers.slice(at, at + blockRows));
  const draw = (rows: readonly ListedPaper[]) => (
    <ul
      class="paper-list"
      aria-label={label}
      onKeyDown={(event) => onListKey(event, explorer)}
      onFocusIn={({ target }) => {
        current.value = (target as Element).closest('li')!.dataset.paper!;
      }}
    >
      {rows.map((each) => (
        <Row
          key={each.paper.id}
          {...each}
          isListed={hasStars && each.isListed === true}
          tabIndex={each === tabStop ? 0 : -1}
        />
      ))}
    </ul>
  );
  // The first and last block and the one with the focus are always rendered, so that Home, End and Tab reach them.
  const isKept = (at: number): boolean => at === 0 || at === blocks.length - 1 || blocks[at]!.includes(tabStop!);
  return (
    <div ref={list} class="rows">
      {blocks.map((rows, at) => (
        <Block key={at} isKept={isKept(at)} draw={() => draw(rows)} />
      ))}
    </div>
  );
}

/** Renders its rows only while it is near the visible part of the list; elsewhere it is an empty box of the same height. */
function Block({ isKept, draw }: { readonly isKept: boolean; draw(): ComponentChildren }) {
  const box = useRef<HTMLDivElement>(null);
  const [height, setHeight] = useState<number | null>(blockRows * rowHeight);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => {
        const { isIntersecting, boundingClientRect } = entries.at(-1)!;
        setHeight(isIntersecting ? null : boundingClientRect.height || blockRows * rowHeight);
      },
      { root: box.current!.closest(isPhone() ? '.shell' : '.column'), rootMargin: '100% 0px' },
    );
    observer.observe(box.current!);
    return () => observer.disconnect();
  }, []);
  return <div ref={box}>{isKept || height === null ? draw() : <div style={{ height: `${height}px` }} />}</div>;
}

/** On a phone the pane covers the list, so it cannot follow the rows. */
export const isPhone = (): boolean => matchMedia('(max-width: 700px)').matches;

function Row(props: ListedPaper & { readonly tabIndex: number }) {
  const { paper, quoted, place, end, tabIndex } = props;
  const { selection, inPane, papersRead, shownAs, actions } = useExplorer();
  const { id } = paper;
  // Computed, so that a change redraws only the rows that it concerns.
  const isSelected = useComputed(() => selection.value.has(id)).value;
  const isOpen = useComputed(() => inPane.value === id).value;
  const isRead = useComputed(() => papersRead.value.has(id)).value;
  const [point, leave] = [() => actions.hover(id), () => actions.hover(null)];
  const onClick = ({ shiftKey, ctrlKey, metaKey, detail }: MouseEvent): void => {
    const isByKeyboard = detail === 0;
    if (shiftKey || ctrlKey || metaKey) actions.toggleSelected(id);
    else if (isByKeyboard || isPhone()) actions.openPaper(id);
    else actions.followRow(id);
  };
  return (
    <li data-paper={id} aria-current={isOpen || undefined} onMouseEnter={point} onMouseLeave={leave}>
      <input
        type="checkbox"
        class="paper-tick"
        tabIndex={-1}
        aria-label={`Select ${calledName(paper)}`}
        checked={isSelected}
        onChange={() => actions.toggleSelected(id)}
      />
      {place !== undefined && (
        <button
          type="button"
          class="plan-place"
          tabIndex={tabIndex}
          aria-pressed={isRead}
          aria-label={`${place}, ${pictureLabel(paper)}: read`}
          title={isRead ? 'Mark as unread' : 'Mark as read'}
          onClick={() => actions.markRead(id, !isRead)}
        >
          {isRead ? '✓' : place}
        </button>
      )}
      <button type="button" class="paper-row" tabIndex={tabIndex} onFocus={point} onBlur={leave} onClick={onClick}>
        {shownAs.value === 'list' ? (
          <WideText {...props} isRead={isRead && place === undefined} />
        ) : (
          <OutlineText {...props} />
        )}
      </button>
      {end?.(tabIndex)}
      {quoted !== undefined && <QuoteLink {...quoted} isTabStop={tabIndex === 0} />}
    </li>
  );
}

function WideText({ paper, says, isListed, isRead }: ListedPaper & { readonly isRead: boolean }) {
  const { saved } = useExplorer();
  const isSaved = useComputed(() => saved.ids.value.has(paper.id)).value;
  const marks = [
    paper.retracted && 'Retracted',
    isRead && '✓ Read',
    isSaved && 'Saved',
    paper.zotero && 'In Zotero',
  ].filter(Boolean);
  return (
    <>
      <span class="paper-title">
        <PaperName paper={paper} />
      </span>
      <span class="paper-cited muted">
        {isListed && <ListedMark />}
        {counted(citationsWorldwide(paper), 'citation')}
      </span>
      <span class="paper-byline muted" dir="auto">
        {marks.length > 0 && <span class="paper-marks">{marks.join(' · ')} · </span>}
        {byline(paper)}
        {says !== null && ` · ${says}`}
      </span>
    </>
  );
}

function OutlineText({ paper, says, isListed }: ListedPaper) {
  const name = calledName(paper);
  const label = pictureLabel(paper);
  // Author and year say nothing by themselves: the title follows, as in the picture.
  const isByline = !label.startsWith(name) && !label.endsWith('…');
  const under = says ?? titleBeside(paper, name);
  return (
    <>
      <span dir="auto">
        <ClusterDot id={paper.id} /> <b>{isByline ? label : name}</b> {isByline && pictureTitle(paper)}
      </span>
      <span class="muted">
        {isListed && <ListedMark />}
        {paper.zotero && 'In Zotero · '}
        {isByline && label.endsWith(` ${paper.year}`) ? '' : (paper.year ?? 'no year')}
      </span>
      {under !== '' && (
        <span class="paper-says muted" dir="auto">
          {under}
        </span>
      )}
    </>
  );
}

/** The arrow keys go on into the next list of the same answer. */
function onListKey(event: KeyboardEvent, { inPane, actions }: Explorer): void {
  const { target, key } = event;
  if (!(target instanceof HTMLElement) || event.ctrlKey || event.metaKey || event.altKey) return;
  const rows = [...target.closest('.answer')!.querySelectorAll<HTMLElement>('.paper-list > li')];
  const at = rows.indexOf(target.closest('li')!);
  const steps: Readonly<Record<string, number>> = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 };
  if (key in steps) {
    const next = rows[steps[key]!];
    next?.querySelector<HTMLElement>('.paper-row')?.focus();
    if (next !== undefined && inPane.peek() !== null && !isPhone()) actions.followRow(next.dataset.paper!);
  } else if (key === ' ' && target.matches('.paper-row')) actions.toggleSelected(rows[at]!.dataset.paper!);
  else if (key === 'a') selectAll(target, actions);
  else return;
  event.preventDefault();
}

/** Clicks the answer's "Select all" button if it has one, since that selects only the papers that pass the filter. */
function selectAll(row: HTMLElement, actions: Explorer['actions']): void {
  const button = row.closest('.answer')!.querySelector<HTMLElement>('.select-all');
  if (button === null) actions.addSelected();
  else button.click();
}
