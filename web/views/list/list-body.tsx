/** The actions, papers, systems or lines under a list's heading. */

import { printNumber } from '../../../graph/model/print-number.ts';
import { CopyBibtex } from '../../panels/copy-bibtex.tsx';
import { ReadingList } from '../../panels/lists/reading-list.tsx';
import { RemoveList } from '../../panels/lists/remove-list.tsx';
import { ModelNote } from '../../panels/model-note.tsx';
import { Opening } from '../../panels/opening.tsx';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import { SelectAll } from '../../panels/papers/select-all.tsx';
import { SystemItself, SystemList } from '../../panels/system-list.tsx';
import { type ListQuestion, listOf } from '../../questions/list.ts';
import type { ListAnswer } from '../../questions/load-list.ts';
import { mostCitedOf } from '../../questions/most-cited.ts';
import { planOf } from '../../questions/plan.ts';
import { storyOf } from '../../questions/story.ts';
import { useExplorer } from '../../state/context.ts';
import { count } from '../../state/paper-words.ts';
import type { Shown } from '../../state/question.ts';

export function ListBody({ question, answer }: Shown<ListQuestion, ListAnswer>) {
  const { actions } = useExplorer();
  const { name, groups, systems, system, readingList, topic, total = 0 } = answer;
  const papers = groups.reduce((sum, group) => sum + group.papers.length, 0);
  const ids = [...new Set(groups.flatMap((group) => group.papers.map(({ paper }) => paper.id)))];
  return (
    <>
      <Opening of={answer} />
      <p class="button-row list-actions">
        {topic !== null && (
          <button type="button" class="button" onClick={() => actions.ask(planOf(topic))}>
            What to read first
          </button>
        )}
        {topic !== null && (
          <button type="button" class="button" onClick={() => actions.ask(storyOf(answer.cluster?.number ?? topic))}>
            How it developed
          </button>
        )}
        {topic !== null && answer.cluster === undefined && (
          <button type="button" class="button" onClick={() => actions.ask(mostCitedOf(topic))}>
            Most cited
          </button>
        )}
        {ids.length > 0 && <CopyBibtex ids={ids} />}
        {ids.length > 0 && readingList !== null && <SelectAll ids={ids} />}
      </p>
      {readingList !== null && <RemoveList key={readingList.id} id={readingList.id} />}
      {readingList !== null && <ReadingList list={readingList} />}
      {answer.files !== undefined && (
        <details>
          <summary>{count(answer.files.length, 'file')}</summary>
          <p class="field-lists">
            {answer.files.map(({ id, title }) => (
              <button
                key={id}
                type="button"
                class="link-button"
                dir="auto"
                onClick={() => actions.ask(listOf({ readingList: id }, question.drawn))}
              >
                {title}
              </button>
            ))}
          </p>
        </details>
      )}
      {system !== null && <SystemItself system={system} />}
      {system !== null && systems.length > 0 && <h3>Built on it</h3>}
      {systems.length > 0 && <SystemList systems={systems} />}
      {readingList === null && papers === 0 && systems.length === 0 && system === null && (
        <p class="muted">
          {question.of === 'read' ? 'None yet. Open a paper and tick “I have read it”.' : 'Nothing in this graph.'}
        </p>
      )}
      {readingList === null && papers > 0 && (
        <p class="answer-size muted">
          {total > papers
            ? `The ${printNumber(papers)} most cited of ${count(total, 'paper')}`
            : count(papers, 'paper')}
          . <SelectAll />
        </p>
      )}
      {readingList === null && <ModelNote papers={groups.flatMap((group) => group.papers.map(({ paper }) => paper))} />}
      {readingList === null &&
        groups
          .filter((group) => group.papers.length > 0)
          .map((group) => (
            <section key={group.title}>
              {group.title !== null && (
                <h3 dir="auto">
                  {group.title} <span class="muted">{group.papers.length}</span>
                </h3>
              )}
              <PaperList papers={group.papers} label={group.title ?? name} />
            </section>
          ))}
    </>
  );
}
