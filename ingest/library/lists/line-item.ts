/**
 * What is stored of a line's item beside its entry: all that a look-up reads. Source text, references and most fields of a
 * record are left out, so an item that comes back must never be written as evidence of a record.
 */
import type { StoredEntry } from '../../../graph/model/reading-list.ts';
import type { PaperMention, ReadItem } from '../../read/entry/read-item.ts';

/** The entry may have another kind than its item: a line that was found is a paper. */
type LineItem = Pick<ReadItem, 'kind' | 'kindReason' | 'mentions'>;

export function toLineItem({ kind, kindReason, mentions }: ReadItem): string {
  return JSON.stringify({ kind, kindReason, mentions: mentions.map(forLookUp) } satisfies LineItem);
}

export function fromLineItem(
  { status, decidedBy, confidence, papers, evidence, ...item }: StoredEntry,
  json: string,
): ReadItem {
  return { ...item, ...(JSON.parse(json) as LineItem) };
}

function forLookUp({ raw, references, record, ...mention }: PaperMention): PaperMention {
  if (record === undefined) return mention;
  const { type, year, print } = record;
  const blank = { title: '', authors: [], publishedOn: null, venue: null, abstract: null, identifiers: {}, url: null };
  return {
    ...mention,
    record: { ...blank, type, year, ...(print?.pages !== undefined && { print: { pages: print.pages } }) },
  };
}
