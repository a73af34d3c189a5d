/** The subjects of the field with their key papers, and the ways to everything as a list. */

import { pictureLabel } from '../../../graph/layout/picture-labels.ts';
import { clusterSlots, slotColor } from '../../layouts/cluster-slots.ts';
import { FieldJobs } from '../../panels/growing/field-jobs.tsx';
import { Heading } from '../../panels/heading.tsx';
import type { FieldQuestion } from '../../questions/field.ts';
import { listOf } from '../../questions/list.ts';
import { mostCitedOf } from '../../questions/most-cited.ts';
import { storyOf } from '../../questions/story.ts';
import type { Answer } from '../../state/answer.ts';
import { clusterName } from '../../state/belonging.ts';
import { useExplorer } from '../../state/context.ts';
import { count } from '../../state/paper-words.ts';
import { printNumber } from '../../state/print-number.ts';
import type { Shown } from '../../state/question.ts';

export function FieldPanel({ question, answer }: Shown<FieldQuestion, Answer>) {
  const { clusters, clustersSettled, lists, papersRead, actions } = useExplorer();
  const slots = clusterSlots(clusters.value);
  const total = answer.truncated?.total ?? answer.papers.length;
  const ask = (of: Parameters<typeof listOf>[0]) => actions.ask(listOf(of, question.papers));
  return (
    <>
      <Heading>{lists.value.length === 1 ? lists.value[0]!.title : 'The whole field'}</Heading>
      <p class="muted">{whatIsDrawn(answer, total, clusters.value.length)}</p>
      {!clustersSettled.value && <p class="muted">Looking for clusters …</p>}
      <ul class="subjects">
        {clusters.value.map((cluster) => (
          <li key={cluster.number}>
            <button type="button" class="subject" onClick={() => ask({ subject: cluster.number })}>
              <span
                class="subject-color"
                style={{ background: `var(${slotColor(slots.get(cluster.number))})` }}
                aria-hidden="true"
              />
              <b>{clusterName(cluster)}</b>
              <span class="muted">{printNumber(cluster.recorded)}</span>
              <span class="subject-papers muted">{cluster.keyPapers.map(pictureLabel).join(', ')}</span>
            </button>
          </li>
        ))}
      </ul>
      <p class="field-lists">
        {total > 1 && (
          <button type="button" class="link-button" onClick={() => ask('everything')}>
            All {count(total, 'paper')} as a list
          </button>
        )}
        {answer.citations.length > 0 && (
          <button type="button" class="link-button" onClick={() => actions.ask(storyOf())}>
            How the field developed
          </button>
        )}
        {answer.citations.length > 0 && (
          <button
            type="button"
            class="link-button"
            onClick={() => actions.ask(mostCitedOf('', { drawn: question.papers }))}
          >
            The most cited works
          </button>
        )}
        {papersRead.value.size > 0 && (
          <button type="button" class="link-button" onClick={() => ask('read')}>
            {count(papersRead.value.size, 'paper')} that you have read
          </button>
        )}
        {lists.value.map(({ id, title }) => (
          <button key={id} type="button" class="link-button" dir="auto" onClick={() => ask({ readingList: id })}>
            Reading list: {title}
          </button>
        ))}
      </p>
      <FieldJobs />
    </>
  );
}

/** What lanes and places mean, where there are any. */
function whatIsDrawn({ papers, citations }: Answer, total: number, subjects: number): string {
  if (papers.length === 0) return '';
  if (citations.length === 0) {
    return `${count(total, 'paper')}. Which builds on which is not known yet: add the list again when you are online.`;
  }
  if (subjects < 2) return `${count(total, 'paper')} from left to right by year`;
  return `${count(total, 'paper')} in ${subjects} clusters. Each has a lane; years run from left to right.`;
}
