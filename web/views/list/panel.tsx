/** Papers of a cluster, a collection, a search, the whole field or an answer; or a reading list line by line. */

import { useSignal } from '@preact/signals';
import { counted } from '../../../graph/model/phrasing.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import { summaryInList } from '../../../graph/model/summary.ts';
import { CopyBibtex } from '../../panels/copy-bibtex.tsx';
import { ThinTopic } from '../../panels/growing/gaps.tsx';
import { Heading } from '../../panels/heading.tsx';
import { Ask } from '../../panels/links.tsx';
import { ReadingList } from '../../panels/lists/reading-list.tsx';
import { RemoveList } from '../../panels/lists/remove-list.tsx';
import { Opening } from '../../panels/opening.tsx';
import { SelectAll } from '../../panels/papers/select-all.tsx';
import { WideList } from '../../panels/papers/wide-list.tsx';
import { EditCollection } from '../../panels/saved/collections.tsx';
import { SystemItself, SystemList } from '../../panels/system-list.tsx';
import { Tabs } from '../../panels/tabs.tsx';
import { SendToZotero } from '../../panels/zotero.tsx';
import { isSavedList, type ListQuestion, listOf } from '../../questions/list.ts';
import type { ListAnswer } from '../../questions/load-list.ts';
import { mostCitedOf } from '../../questions/most-cited.ts';
import { planOf } from '../../questions/plan.ts';
import { storyOf } from '../../questions/story.ts';
import type { Shown } from '../../state/question.ts';
import { whyInTree } from '../../state/why-shown.ts';
import { OtherLists } from './other-lists.tsx';

const listTabs = [
  { id: 'papers', name: 'Papers' },
  { id: 'lines', name: 'Line by line' },
] as const;

export function why(answer: ListAnswer, id: string): string | null {
  const row = answer.groups.flatMap(({ papers }) => papers).find(({ paper }) => paper.id === id);
  if (row === undefined) return whyInTree(answer, id);
  return row.says === summaryInList(row.paper) ? null : row.says;
}

export function ListPanel({ question, answer }: Shown<ListQuestion, ListAnswer>) {
  const { name, groups, systems, system, readingList, topic, total = 0 } = answer;
  const ids = [...new Set(groups.flatMap((group) => group.papers.map(({ paper }) => paper.id)))];
  const collection = typeof question.of === 'object' && 'saved' in question.of ? question.of.saved : '';
  const chosen = useSignal<'papers' | 'lines' | null>(null);
  // A list with talks, blogs or unmatched lines opens line by line; one that has only papers opens as papers.
  const tab = chosen.value ?? (readingList?.items.some(({ status }) => status !== 'matched') ? 'lines' : 'papers');
  const isByLine = readingList !== null && tab === 'lines';
  return (
    <>
      <ThinTopic subject={answer.subject} />
      <Heading tools={collection !== '' && <EditCollection key={collection} name={collection} />}>{name}</Heading>
      <OtherLists question={question} />
      <Opening of={answer} />
      <div class="button-row list-actions">
        {topic !== null && (
          <Ask class="button" to={planOf(topic)}>
            What to read first
          </Ask>
        )}
        {topic !== null && (
          <Ask class="button" to={storyOf(answer.cluster?.number ?? topic)}>
            How it developed
          </Ask>
        )}
        {topic !== null && answer.cluster === undefined && (
          <Ask class="button" to={mostCitedOf(topic)}>
            Most cited
          </Ask>
        )}
        {collection !== '' && <SendToZotero ids={ids} />}
        {ids.length > 0 && isByLine && <CopyBibtex ids={ids} />}
        {ids.length > 0 && isByLine && <SelectAll ids={ids} />}
        {readingList !== null && <RemoveList key={readingList.id} id={readingList.id} />}
      </div>
      {readingList !== null && (
        <Tabs
          label="Show the list as"
          tabs={listTabs}
          chosen={tab}
          choose={(next) => {
            chosen.value = next;
          }}
        />
      )}
      {readingList !== null && <ReadingList list={readingList} hasLines={isByLine} />}
      {answer.files !== undefined && (
        <details>
          <summary>{counted(answer.files.length, 'file')}</summary>
          <p class="field-lists">
            {answer.files.map(({ id, title }) => (
              <Ask key={id} to={listOf({ readingList: id }, question.drawn)}>
                {title}
              </Ask>
            ))}
          </p>
        </details>
      )}
      {system !== null && <SystemItself system={system} />}
      {system !== null && systems.length > 0 && <h3>Built on it</h3>}
      {systems.length > 0 && <SystemList systems={systems} />}
      {!isByLine && ids.length === 0 && systems.length === 0 && system === null && (
        <div class="empty">
          <p>
            {isSavedList(question)
              ? 'None yet. Open a paper in any answer to save it, write a note or mark it as read. Tick several to save them at once.'
              : 'Nothing in this graph.'}
          </p>
          <Ask class="button is-main" to={listOf('everything')}>
            Go through all papers
          </Ask>
        </div>
      )}
      {total > ids.length && (
        <p class="answer-size muted">
          The {printNumber(ids.length)} most cited of {counted(total, 'paper')}.
        </p>
      )}
      {!isByLine && (
        <WideList
          groups={groups}
          label={name}
          order={question.of === 'everything' ? 'most cited first' : 'in the order given'}
        />
      )}
    </>
  );
}
