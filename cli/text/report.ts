/** Describes the result of an ingest in a few lines. */

import { printable } from '../../app/printable.ts';
import { shorten } from '../../graph/index.ts';
import { byExport, type ListGroup } from '../../graph/model/export-files.ts';
import { counted, someOf } from '../../graph/model/phrasing.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import { foundInWords, unmatchedReasons } from '../../graph/model/reading-list.ts';
import { quoted } from '../../graph/model/topic.ts';
import type { IngestReport } from '../../ingest/index.ts';
import { describePdfs } from './pdf-text.ts';

/** How many lines that need the reader are shown before "and n more". */
const shownEntries = 8;

export function describeReport(report: IngestReport): string {
  const lines: string[] = [];
  for (const list of report.lists) {
    for (const warning of list.warnings) lines.push(`${list.title}: ${warning}`);
  }
  lines.push(...(report.topics ?? []).map(describeTopic), describeGraph(report));
  lines.push(
    ...describeUnlinked(report),
    ...describeCorrections(report),
    ...describeLeft(report.left),
    ...describePdfs(report),
    ...describeKeys(report),
  );
  lines.push(...byExport(report.lists).flatMap(describeFiles));
  for (const { topic } of report.topics ?? []) lines.push(`What to read first: stemma plan ${quoted(topic)}`);
  return printable(`${lines.join('\n')}\n`);
}

function describeTopic({ topic, hits, reviews, cited, recent }: NonNullable<IngestReport['topics']>[number]): string {
  const found = `${counted(hits, 'search hit')} (${counted(reviews, 'review')})`;
  return `${topic}: ${found}, ${counted(cited, 'work')} that they cite, ${counted(recent, 'recent work')}. The key papers are its list.`;
}

function describeGraph({ papers, full, citations, changed, graphBehind }: IngestReport): string {
  const size = `${counted(papers, 'paper')} (${printNumber(full)} with their own record), ${counted(citations, 'citation')}`;
  if (graphBehind !== null) return `The library has it; the graph follows later: ${graphBehind}`;
  const isSame = changed.papers === 0 && changed.citations === 0 && changed.removedPapers === 0;
  return isSame ? `The graph has not changed: ${size}.` : `The graph now has ${size}.`;
}

/** So many papers without one citation are most often an export that was saved without its references. */
const manyUnlinked = 20;

function describeUnlinked({ full, citations, graphBehind }: IngestReport): string[] {
  if (citations > 0 || full < manyUnlinked || graphBehind !== null) return [];
  return [
    'Without citations, trees and plans say little. Export with cited references, or ingest again with a network.',
  ];
}

function describeKeys({ changedKeys = [] }: IngestReport): string[] {
  if (changedKeys.length === 0) return [];
  const changes = changedKeys.map(({ from, to }) => `${from} is now ${to}`);
  return [
    `${counted(changes.length, 'citation key')} changed: ${someOf(changes)}.`,
    '  A manuscript that cites the former keys keeps working with stemma export --format biblatex, which lists them in "ids".',
  ];
}

function describeCorrections({ corrections = [] }: IngestReport): string[] {
  const more = corrections.length - shownEntries;
  return [...corrections.slice(0, shownEntries), ...(more > 0 ? [`${counted(more, 'more record')} corrected.`] : [])];
}

/** Reports what the limits left out. */
function describeLeft({ references, citations }: IngestReport['left']): string[] {
  const parts = [
    references === 0 ? [] : [`${counted(references, 'cited work')} not looked up`],
    citations === 0 ? [] : [`${counted(citations, 'citing work')} not taken`],
  ].flat();
  return parts.length === 0
    ? []
    : [
        `Left out because of the limits, the least related first: ${parts.join(', ')}. Raise them with --limit and --limit-per-paper.`,
      ];
}

/** The files of one export take one line, unless one of them has lines to speak of. */
function describeFiles({ title, lists }: ListGroup<IngestReport['lists'][number]>): string[] {
  if (lists.length === 1 || lists.some(({ needsYou, notAPaper }) => needsYou.length + notAPaper > 0)) {
    return lists.flatMap(describeList);
  }
  const sum = (key: 'matched' | 'scholarly'): number => lists.reduce((total, list) => total + list[key], 0);
  return [
    `${title} (${lists.length} files): ${foundInWords({ matched: sum('matched'), scholarly: sum('scholarly') })}.`,
  ];
}

function describeList(list: IngestReport['lists'][number]): string[] {
  const { needsYou } = list;
  const found = `${list.title}: ${foundInWords(list)}`;
  const others =
    list.notAPaper === 0
      ? ''
      : `; ${counted(list.notAPaper, 'other entry', 'other entries')} (courses, talks, blogs …)`;
  if (needsYou.length === 0) return [`${found}${others}.`];
  const shown = needsYou
    .slice(0, shownEntries)
    .map(
      ({ line, text, status, evidence }) =>
        `  line ${line}, ${status}: ${shorten(text, 60)} (${describeRule(evidence.rule)})`,
    );
  const more = needsYou.length > shownEntries ? [`  and ${needsYou.length - shownEntries} more`] : [];
  return [...shown, ...more, `${found}, ${needsYou.length} to review${others}.`];
}

/** A rule's letter, or what it comes to where that can be said in words. */
export function describeRule(rule: string): string {
  const notAsked = /^not-asked: (.*)$/.exec(rule)?.[1];
  if (notAsked !== undefined) return `no title was read in this ${notAsked}`;
  return unmatchedReasons[rule] ?? `rule ${rule}`;
}
