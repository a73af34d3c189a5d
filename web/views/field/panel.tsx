/** The subjects of the field with their key papers, and the ways to everything as a list. */

import { haveShortNames, pictureLabel } from '../../../graph/layout/picture-labels.ts';
import { byExport } from '../../../graph/model/export-files.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import type { Cluster } from '../../api/client.ts';
import { clusterSlots, slotColor } from '../../layouts/cluster-slots.ts';
import { Examples } from '../../panels/examples.tsx';
import { FieldJobs } from '../../panels/growing/field-jobs.tsx';
import { Heading } from '../../panels/heading.tsx';
import { Ask } from '../../panels/links.tsx';
import type { FieldQuestion } from '../../questions/field.ts';
import { listOf } from '../../questions/list.ts';
import type { ListSource } from '../../questions/load-list.ts';
import { mostCitedOf } from '../../questions/most-cited.ts';
import { storyOf } from '../../questions/story.ts';
import type { Answer } from '../../state/answer.ts';
import { clusterName } from '../../state/belonging.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';
import { fieldHeading } from './field-heading.ts';

const shownParts = 5;

export function FieldPanel({ question, answer }: Shown<FieldQuestion, Answer>) {
  const { clusters, clustersSettled, lists, papersRead } = useExplorer();
  const slots = clusterSlots(clusters.value);
  const shownLists = byExport(lists.value);
  const total = answer.truncated?.total ?? answer.papers.length;
  const list = (of: ListSource) => listOf(of, question.papers);
  return (
    <>
      <Heading>
        {fieldHeading(
          shownLists.map(({ title }) => title),
          location.pathname,
        )}
      </Heading>
      <p class="muted">{whatIsDrawn(answer, total, clusters.value.length)}</p>
      <Examples />
      {!clustersSettled.value && <p class="muted">Looking for clusters …</p>}
      <ul class="subjects">
        {clusters.value.map((cluster) => (
          <li key={cluster.number}>
            <Ask class="subject" to={list({ subject: cluster.number })}>
              <span
                class="subject-color"
                style={{ background: `var(${slotColor(slots.get(cluster.number))})` }}
                aria-hidden="true"
              />
              <b>{clusterName(cluster)}</b>
              <span class="muted">{printNumber(cluster.recorded)}</span>
              <span class="subject-papers muted">{contentsOf(cluster)}</span>
            </Ask>
          </li>
        ))}
      </ul>
      <p class="field-lists">
        {total > 1 && <Ask to={list('everything')}>All {counted(total, 'paper')} as a list</Ask>}
        {answer.citations.length > 0 && <Ask to={storyOf()}>How the field developed</Ask>}
        {answer.citations.length > 0 && (
          <Ask to={mostCitedOf('', { drawn: question.papers })}>The most cited works</Ask>
        )}
        {papersRead.value.size > 0 && (
          <Ask to={list('read')}>{counted(papersRead.value.size, 'paper')} that you have read</Ask>
        )}
        {shownLists.map(({ title, lists: files }) => (
          <Ask key={files[0]!.id} to={list(files.length > 1 ? { files: title } : { readingList: files[0]!.id })}>
            Reading list: {title}
            {files.length > 1 && ` (${files.length} files)`}
          </Ask>
        ))}
      </p>
      <FieldJobs />
    </>
  );
}

/** Describes a cluster by its key papers if they have short names, and else by the names of its parts. */
function contentsOf({ keyPapers, parts, terms: own }: Cluster): string {
  const names =
    haveShortNames(keyPapers) || parts.length < 2
      ? keyPapers.map(pictureLabel)
      : parts.slice(0, shownParts).map(({ terms }) => terms[0]!);
  return [...new Set(names)].filter((name) => !own.includes(name)).join(', ');
}

/** What lanes and places mean, where there are any. */
function whatIsDrawn({ papers, citations }: Answer, total: number, subjects: number): string {
  if (papers.length === 0) return '';
  if (citations.length === 0) {
    return `${counted(total, 'paper')}. Which builds on which is not known yet: add the list again when you are online.`;
  }
  if (subjects < 2) return `${counted(total, 'paper')} from left to right by year`;
  return `${counted(total, 'paper')} in ${subjects} clusters. Each has a lane; years run from left to right.`;
}
