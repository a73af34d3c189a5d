/** How much of the literature around a paper the graph holds, in words that terminal, page and assistants share. */

import type { PaperCounts, ReferencesStatus } from './paper.ts';
import { labelOf } from './paper-label.ts';
import { counted, plural } from './phrasing.ts';
import { printNumber } from './print-number.ts';
import { quoted } from './topic.ts';

export interface Covered {
  readonly counts: PaperCounts & { readonly worldwide?: number };
  readonly referencesStatus: ReferencesStatus;
}

/** The best known number of citations: the sources' count, unless the graph holds more. */
export function citationsWorldwide({ counts }: Pick<Covered, 'counts'>): number {
  return Math.max(counts.citations, counts.worldwide ?? 0);
}

/** Whether sources may know citing papers that the graph lacks. */
export function lacksCiters({ counts }: Covered): boolean {
  return counts.worldwide === undefined || counts.worldwide > counts.citations;
}

export function lacksReferences({ referencesStatus }: Covered): boolean {
  return referencesStatus !== 'known';
}

/** "20 of 16,986 citing papers are here." Says that there are none only if a source counted none. */
export function citersHere({ counts: { citations, worldwide } }: Covered): string {
  const here = `${counted(citations, 'citing paper')} ${plural(citations, 'is', 'are')} here`;
  if (worldwide === undefined)
    return citations === 0 ? 'Citing papers have not been fetched.' : `${here}; there may be more.`;
  if (worldwide <= citations)
    return citations === 0 ? 'The sources know no paper that cites it.' : `${here}; the sources count no more.`;
  return `${printNumber(citations)} of ${counted(worldwide, 'citing paper')} ${plural(citations, 'is', 'are')} here.`;
}

export function referencesHere({ counts: { references }, referencesStatus }: Covered): string {
  const here = `${counted(references, 'reference')} ${plural(references, 'is', 'are')} here`;
  if (referencesStatus === 'known') return `${here}.`;
  if (references > 0) return `${here}; the rest have not been fetched.`;
  return referencesStatus === 'none-reported'
    ? 'A source lists no references; there may still be some.'
    : 'Its references have not been fetched.';
}

/** What `expand` did for one paper. */
export function expansionInWords({
  isFound,
  added,
}: {
  readonly isFound: boolean;
  readonly added: PaperCounts;
}): string {
  if (!isFound) return 'No source returned this paper, so nothing was fetched.';
  const parts = [
    ...(added.citations > 0 ? [counted(added.citations, 'citing paper')] : []),
    ...(added.references > 0 ? [counted(added.references, 'reference')] : []),
  ];
  return parts.length === 0 ? 'The sources returned nothing more.' : `Added ${parts.join(' and ')}.`;
}

interface Updated {
  readonly since: string;
  readonly checked: number;
  readonly unchecked: number;
  readonly gained: number;
  readonly newPapers: readonly { readonly cites: readonly unknown[] }[];
}

/** What `update` found. */
export function updateInWords({ since, checked, unchecked, gained, newPapers }: Updated): string {
  if (checked + unchecked === 0) return 'No list names a paper, so there is nothing to check.';
  const found = newPapers.length === 0 ? 'no new citing papers' : counted(newPapers.length, 'new citing paper');
  const isPart = gained > newPapers.flatMap(({ cites }) => cites).length;
  return [
    ...(checked > 0 ? [`Checked ${counted(checked, 'listed paper')} and found ${found} since ${since}.`] : []),
    ...(isPart ? [`The sources count ${counted(gained, 'new citation')} in all.`] : []),
    ...(unchecked > 0 ? [`${counted(unchecked, 'paper')} could not be checked: no source returned a record.`] : []),
  ].join(' ');
}

/** Says whose references a ranking of works has counted. */
export function countedAmong({
  of,
  counted: citing,
}: {
  readonly of?: { readonly text: string; readonly kind: string };
  readonly counted: number | null;
}): string {
  if (of === undefined || citing === null) return 'Counted in the references of all papers of this graph.';
  const papers = counted(citing, 'paper');
  if (of.kind === 'topic') return `Counted in the references of ${papers} on ${of.text}.`;
  return `Counted in the references of ${papers}${of.kind === 'section' ? ` of ${of.text}` : `: ${of.text} and those that cite it`}.`;
}

type Untitled = Parameters<typeof labelOf>[0] & Covered;

/** The works anywhere in an answer that lack their real title, the most cited first. */
export function untitledWorks(answer: unknown): Untitled[] {
  const found = new Map<string, Untitled>();
  const collect = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    if ('titleStatus' in value) found.set((value as Untitled).id, value as Untitled);
    else for (const part of value instanceof Map ? value.values() : Object.values(value)) collect(part);
  };
  collect(answer);
  return [...found.values()].sort((a, b) => b.counts.citations - a.counts.citations);
}

/** The most works that the suggested command names, so that it stays readable. */
const maxNamed = 25;

/** Gives the command that fetches the titles which an answer lacks; null when all its papers have theirs. */
export function missingTitlesNote(answer: object): string | null {
  const works = untitledWorks(answer);
  if (works.length === 0) return null;
  const names = works.slice(0, maxNamed).map((work) => quoted(labelOf(work)));
  const which = works.length === 1 ? 'it' : works.length > maxNamed ? `those of the ${maxNamed} most cited` : 'them';
  const lack = works.length === 1 ? 'lacks its title' : 'lack their titles';
  return `${counted(works.length, 'work')} ${lack}. To fetch ${which}: stemma fetch-titles --ids ${names.join(' ')}`;
}
