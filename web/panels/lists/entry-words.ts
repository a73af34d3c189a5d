/** What became of the lines of a reading list, in words, and which of them a reader wants to see. Pure. */

import { groupBy } from '../../../graph/model/group-by.ts';
import { type EntryStatus, foundInWords, unmatchedReasons } from '../../../graph/model/reading-list.ts';
import type { Entry, ListSummary, ListWithEntries } from '../../api/client.ts';
import { sectionName } from '../../state/belonging.ts';

const statusWords: Readonly<Record<EntryStatus, string>> = {
  matched: 'found',
  ambiguous: 'unclear',
  unresolved: 'not found',
  'not-a-paper': 'not a paper',
};

/** The same for a choice among many lines, where "not a paper" would not say what they are. */
export const choiceWords: typeof statusWords = { ...statusWords, 'not-a-paper': 'talks, blogs, courses' };

/** What became of one line: "found", "not found", "blog". */
export function entryStatus({ status, kind, decidedBy }: Pick<Entry, 'status' | 'kind' | 'decidedBy'>): string {
  const isOfOtherKind = status === 'not-a-paper' && decidedBy !== 'person' && kind !== 'other';
  return isOfOtherKind ? kind : statusWords[status];
}

const reasons: Readonly<Record<string, string>> = {
  ...unmatchedReasons,
  'earlier-version': 'an earlier version of Stemma matched it',
  'known-link': 'its link is known to lead to this paper',
  identifier: 'its link carries the paper’s identifier',
};

/** Why an entry has its status. */
export function entryReason(entry: Pick<Entry, 'status' | 'kind' | 'kindReason' | 'decidedBy' | 'evidence'>): string {
  if (entry.decidedBy === 'person') return 'decided by you';
  if (entry.kind === 'other' && entry.kindReason === 'plain text') return 'no link or author, so not looked up';
  if (entry.status === 'not-a-paper') return `reason: ${entry.kindReason}`;
  const rule = entry.evidence?.rule;
  const known = rule === undefined ? undefined : reasons[rule];
  if (entry.status === 'matched') return known ?? 'its title is this paper’s';
  return known ?? rule ?? 'not known on this machine';
}

/** "26 of 41 papers and books found, 15 to review; 44 other entries kept". */
export function listSummaryLine(list: Omit<ListSummary, 'id' | 'title' | 'url'>): string {
  const found = foundInWords(list);
  const open = list.ambiguous + list.unresolved;
  const need = open === 0 ? '' : `, ${open} to review`;
  const others = list.notAPaper === 1 ? 'entry' : 'entries';
  return `${found}${need}${list.notAPaper === 0 ? '' : `; ${list.notAPaper} other ${others} kept`}`;
}

export interface Section {
  /** Its headings joined; empty for what stands before the first heading. */
  readonly name: string;
  readonly entries: readonly Entry[];
}

/** The list in the order of its text, by section, with one status or all; sections without an entry left are dropped. */
export function sectionsOf({ items }: Pick<ListWithEntries, 'items'>, status: EntryStatus | null): Section[] {
  const shown = items.filter((entry) => status === null || entry.status === status);
  const sections = groupBy(shown, ({ section }) => sectionName(section));
  return [...sections].map(([name, entries]) => ({ name, entries }));
}
