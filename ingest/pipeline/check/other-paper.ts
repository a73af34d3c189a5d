/** Entries whose identifier leads to another paper than they describe. */

import type { Finding } from '../../../graph/model/finding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { StoredEntry } from '../../../graph/model/reading-list.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import type { Library } from '../../library/library.ts';
import type { PaperMention, ReadItem } from '../../read/entry/read-item.ts';
import { toDescribed } from '../../works/borrowed-identifiers.ts';
import { contradicts } from '../resolve/resolve-mention.ts';
import type { CheckedList } from './checked-list.ts';
import { type Witness, witnessesOf } from './witnesses.ts';

/** The first identifier of a mention that all its records contradict, with one of them. */
export function borrowedBy(library: Library, mention: PaperMention): { key: string; owner: Witness } | undefined {
  for (const [key, paper] of library.papers.find(identifierKeys(mention.identifiers))) {
    if (paper.title === mention.title) continue;
    const owners = witnessesOf(library, paper);
    const isBorrowed = owners.length > 0 && owners.every((owner) => contradicts(mention, toDescribed(owner)));
    if (isBorrowed) return { key, owner: owners[0]! };
  }
  return undefined;
}

export function leadsTo({ key, owner }: NonNullable<ReturnType<typeof borrowedBy>>): string {
  return `${key} leads to "${shorten(owner.title, 80)}" (${owner.source})`;
}

/** For the report of an ingest. */
export function otherPaperWarnings(
  library: Library,
  items: readonly ReadItem[],
  entries: readonly StoredEntry[],
): string[] {
  const itemOf = new Map(items.map((item) => [item.key, item]));
  return entries.flatMap(({ key, line, decidedBy, papers }) => {
    const [mention, another] = itemOf.get(key)?.mentions ?? [];
    const borrowed = mention && !another && decidedBy === 'rule' ? borrowedBy(library, mention) : undefined;
    if (borrowed === undefined) return [];
    const isApart = !papers.includes(library.papers.find([borrowed.key]).get(borrowed.key)!.id);
    const outcome = isApart ? '; the two are kept apart' : '';
    return `line ${line} says "${shorten(mention!.title, 60)}", but ${leadsTo(borrowed)}${outcome}.`;
  });
}

export function otherPaper({ library, entries }: CheckedList): Finding[] {
  return entries.flatMap(({ entry, item }): Finding[] => {
    const [mention, another] = item.mentions;
    const borrowed = mention && !another && entry.decidedBy === 'rule' ? borrowedBy(library, mention) : undefined;
    if (borrowed === undefined) return [];
    const [subject, reason, proposal] = [shorten(mention!.title), leadsTo(borrowed), 'check the identifier'];
    return [{ kind: 'other-paper', line: entry.line, subject, reason, certainty: 'open', proposal, edits: [] }];
  });
}
