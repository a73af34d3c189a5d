/** Entries whose identifier leads to another paper than they describe. */

import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { StoredEntry } from '../../../graph/model/reading-list.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { listSource } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { PaperMention, ReadItem } from '../../read/entry/read-item.ts';
import { isFromDatabase, toDescribed } from '../../works/merge/borrowed-identifiers.ts';
import { contradicts } from '../resolve/resolve-mention.ts';
import { type Witness, witnessesOf } from './witnesses.ts';

interface Borrowed {
  readonly key: string;
  /** The id of the paper that the identifier leads to, and one of its records. */
  readonly paper: string;
  readonly owner: Witness;
}

/** The first identifier of a mention that all its records contradict. */
export function borrowedBy(library: Library, mention: PaperMention, ownersOf = witnessesOf): Borrowed | undefined {
  for (const [key, paper] of library.papers.find(identifierKeys(mention.identifiers))) {
    if (paper.title === mention.title) continue;
    const owners = ownersOf(library, paper);
    const isBorrowed = owners.length > 0 && owners.every((owner) => contradicts(mention, toDescribed(owner)));
    if (isBorrowed) return { key, paper: paper.id, owner: owners[0]! };
  }
  return undefined;
}

export function leadsTo({ key, owner }: Borrowed): string {
  return `${key} leads to "${shorten(owner.title, 80)}" (${owner.source === listSource ? 'another of your files' : owner.source})`;
}

/** For the report of an ingest. */
export function otherPaperWarnings(
  library: Library,
  items: readonly ReadItem[],
  entries: readonly StoredEntry[],
): string[] {
  const itemOf = new Map(items.map((item) => [item.key, item]));
  const ownersOf: typeof witnessesOf = (_, paper) => {
    const witnesses = witnessesOf(library, paper);
    return witnesses.length > 0 ? witnesses : library.papers.recordsOf(paper.id).filter(isFromDatabase);
  };
  return entries.flatMap(({ key, line, decidedBy, papers }) => {
    const [mention, another] = itemOf.get(key)?.mentions ?? [];
    const borrowed = mention && !another && decidedBy === 'rule' ? borrowedBy(library, mention, ownersOf) : undefined;
    if (borrowed === undefined) return [];
    const outcome = papers.includes(borrowed.paper) ? '' : '; the two are kept apart';
    return `line ${line} says "${shorten(mention!.title, 60)}", but ${leadsTo(borrowed)}${outcome}.`;
  });
}
