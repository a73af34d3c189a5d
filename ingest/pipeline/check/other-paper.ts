/** Lines whose identifier leads to a paper with quite another title than the line gives. */

import type { Finding } from '../../../graph/model/finding.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { StoredEntry } from '../../../graph/model/reading-list.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { distinctWords } from '../../../graph/model/words.ts';
import { listSource } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { ReadItem } from '../../read/entry/read-item.ts';
import { sharedWords } from '../online/check-records.ts';
import type { CheckedList } from './checked-list.ts';

/** A shorter text is a paper's nickname as often as its title. */
const minWords = 4;
const maxSharedWords = 0.2;

export function otherPaper({ library, entries }: CheckedList): Finding[] {
  return entries.flatMap(({ entry, item, named }): Finding[] => {
    const reason = contradiction(library, item, entry, named?.paper);
    if (reason === null) return [];
    const subject = shorten(item.mentions[0]!.title);
    const proposal = 'check the identifier';
    return [{ kind: 'other-paper', line: entry.line, subject, reason, certainty: 'open', proposal, edits: [] }];
  });
}

/** The same for the report of an ingest. */
export function otherPaperWarnings(
  library: Library,
  items: readonly ReadItem[],
  entries: readonly StoredEntry[],
): string[] {
  const identified = entries.filter(({ evidence, papers }) => evidence.rule === 'identifier' && papers.length === 1);
  const papers = library.papers.find(identified.flatMap((entry) => entry.papers));
  const itemOf = new Map(items.map((item) => [item.key, item]));
  return identified.flatMap((entry) => {
    const item = itemOf.get(entry.key)!;
    const reason = contradiction(library, item, entry, papers.get(entry.papers[0]!));
    return reason === null ? [] : `line ${entry.line} says "${shorten(item.mentions[0]!.title, 60)}", but ${reason}.`;
  });
}

function contradiction(library: Library, item: ReadItem, entry: StoredEntry, paper?: StoredPaper): string | null {
  const [mention, another] = item.mentions;
  if (paper === undefined || mention === undefined || another !== undefined) return null;
  if (entry.evidence.rule !== 'identifier' || entry.decidedBy !== 'rule' || mention.certainty === 'guess') return null;
  // The title may stand anywhere in the line.
  const differs = (title: string): boolean =>
    [mention.title, item.text].every((text) => sharedWords(text, title) <= maxSharedWords);
  if (distinctWords(mention.title).length < minWords || !differs(paper.title)) return null;
  const records = library.papers.recordsOf(paper.id).filter(({ source }) => source !== listSource);
  if (records.length === 0 || !records.every(({ title }) => differs(title))) return null;
  return `its identifier leads to "${shorten(records[0]!.title, 80)}" (${records[0]!.source})`;
}
