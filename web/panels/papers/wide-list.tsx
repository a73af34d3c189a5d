/** The one list of plans, stories, rankings, searches and collections: filter, order, selection and BibTeX of what is shown. */

import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { distinctBy } from '../../../graph/model/arrays.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import { useExplorer } from '../../state/context.ts';
import { Choice } from '../choice.tsx';
import { CopyBibtex, Download } from '../copy-bibtex.tsx';
import { MissingTitles } from '../growing/gaps.tsx';
import { ModelNote } from '../model-note.tsx';
import { filtered, type ListOrder, listOrders, ordered } from './list-order.ts';
import { NotIn, type NotInChoice, usePapersOf } from './not-in.tsx';
import { type ListedPaper, PaperList } from './paper-list.tsx';
import { SelectAll } from './select-all.tsx';

export interface RowGroup {
  /** Null where there is one group only. */
  readonly title: string | null;
  /** Beside the title; by default the number of papers. */
  readonly note?: string;
  /** Rows that are not papers. They are hidden while the list is filtered or sorted. */
  readonly before?: ComponentChildren;
  readonly papers: readonly ListedPaper[];
}

interface Props {
  readonly groups: readonly RowGroup[];
  readonly label: string;
  /** What the answer's own order is called. */
  readonly order: string;
  /** Given if the server leaves out the chosen list and fills the answer up again. Otherwise the rows are filtered here. */
  readonly notIn?: NotInChoice;
}

/** Resets its filter and order when the label changes. */
export function WideList(props: Props) {
  return <FilteredList key={props.label} {...props} />;
}

function FilteredList({ groups, label, order: ownOrder, notIn }: Props) {
  const { papersRead } = useExplorer();
  const chosen = useSignal({ words: '', from: '', to: '', isUnread: false, list: '', order: '' as ListOrder | '' });
  const choose = (change: Partial<typeof chosen.value>): void => {
    chosen.value = { ...chosen.value, ...change };
  };
  const { words, from, to, isUnread, list, order } = chosen.value;
  const without = new Set([...usePapersOf(list), ...(isUnread ? papersRead.value.keys() : [])]);
  const all = distinctBy(
    groups.flatMap(({ papers }) => papers),
    (row) => row.paper.id,
  );
  const filter = { words, from: yearOf(from), to: yearOf(to), without };
  const rows = filtered(all, filter);
  const isWhole = rows.length === all.length;
  const shown: readonly RowGroup[] =
    order === ''
      ? groups.map((group) => (isWhole ? group : { ...group, before: null, papers: filtered(group.papers, filter) }))
      : [{ title: null, papers: ordered(rows, order) }];
  const ids = (order === '' ? rows : shown[0]!.papers).map(({ paper }) => paper.id);
  const field = (name: 'words' | 'from' | 'to', says: string) => (
    <input
      class={`field is-${name}`}
      {...(name === 'words' ? { type: 'search' } : { inputMode: 'numeric', maxLength: 4 })}
      aria-label={says}
      placeholder={says}
      value={chosen.value[name]}
      onInput={({ currentTarget }) => choose({ [name]: currentTarget.value })}
    />
  );
  if (all.length === 0) return notIn?.value ? <NotIn {...notIn} /> : null;
  return (
    <>
      <MissingTitles />
      <div class="list-filter button-row">
        {field('words', 'Filter by words or author')}
        {field('from', 'From year')}
        {field('to', 'To year')}
        <button type="button" class="button" aria-pressed={isUnread} onClick={() => choose({ isUnread: !isUnread })}>
          Unread
        </button>
        <NotIn {...(notIn ?? { value: list, choose: (next) => choose({ list: next }) })} />
        <Choice
          label="Order of the list"
          value={order}
          options={[
            ['', ownOrder],
            ...listOrders.flatMap((each) => (each === ownOrder ? [] : [[each, each] as const])),
          ]}
          choose={(next) => choose({ order: next })}
        />
      </div>
      <p class="list-size muted">
        <span aria-live="polite">{`${isWhole ? '' : `${printNumber(rows.length)} of `}${counted(all.length, 'paper')}.`}</span>
        {ids.length > 0 && (
          <>
            <SelectAll ids={ids} />
            <CopyBibtex ids={ids} isLink />
            <Download ids={ids} isLink />
          </>
        )}
      </p>
      {shown.map(
        ({ title, note, before, papers }, at) =>
          (papers.length > 0 || before) && (
            <section key={at} class="row-group">
              {title !== null && (
                <h3 dir="auto">
                  {title} <span class="muted">{note ?? papers.length}</span>
                </h3>
              )}
              {before}
              {papers.length > 0 && <PaperList papers={papers} label={title ?? label} />}
            </section>
          ),
      )}
      <ModelNote papers={rows.map(({ paper }) => paper)} />
    </>
  );
}

/** Null until all four digits are typed. */
function yearOf(text: string): number | null {
  return /^\d{4}$/.test(text) ? Number(text) : null;
}
