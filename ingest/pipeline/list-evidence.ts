/** What a list itself says of works: its entries print them as a bibliography does, and a person may have said what they mean. */
import { identifierKeys, idSchemes, parseIdentifier, type Scheme } from '../../graph/model/identifiers.ts';
import { scholarlyKinds } from '../../graph/model/reading-list.ts';
import {
  type Evidence,
  listSource,
  type ReferenceLists,
  type SourceRecord,
  type SourceReference,
} from '../evidence.ts';
import type { EntryDecision } from '../library/decisions/decisions.ts';
import { canonicalId } from '../library/decisions/decisions-check.ts';
import type { CitedReference, PaperMention, ReadItem } from '../read/entry/read-item.ts';
import type { ReadList } from './list-input.ts';

/** Keys its strings; those of its records begin with it. */
export function listKey({ origin }: { readonly origin: string }): string {
  return `${listSource}:${origin}`;
}

/** Keys the references that a list took over from the demo when that was removed. */
export function keptKey(list: { readonly origin: string }): string {
  return `kept:${listKey(list)}`;
}

export function entryKey(list: { readonly origin: string }, item: ReadItem, at: number): string {
  return `${listKey(list)}#${item.key}${at === 0 ? '' : `#${at + 1}`}`;
}

/**
 * Entries of a bibliography are records, so that each is a paper even if no source knows it. Lines with an identifier, and
 * those of which a person said what they mean, print a work.
 */
export function evidenceOfList(
  { list, items, title }: ReadList,
  decisions: ReadonlyMap<string, EntryDecision>,
): Evidence & { readonly cited: ReferenceLists } {
  const records: SourceRecord[] = [];
  const cited = new Map<string, Iterable<CitedReference>>();
  for (const item of items.filter(({ key }) => !decisions.has(key))) {
    for (const [at, mention] of recordMentions(item)) {
      const record = toRecord(entryKey(list, item, at), mention.record!, title);
      records.push({ ...record, ...referencesKnown(mention) });
      if (mention.references !== undefined) cited.set(record.key, mention.references);
    }
  }
  return { records, references: printedByLines(list, items, decisions), cited };
}

/** Of the records that an item gives while nothing is decided on it. */
export function recordKeysOf(list: { readonly origin: string }, item: ReadItem): string[] {
  return recordMentions(item).map(([at]) => entryKey(list, item, at));
}

/** The references of the list itself. Items that print nothing may be left out. */
export function printedByLines(
  list: { readonly origin: string },
  items: readonly ReadItem[],
  decisions: ReadonlyMap<string, EntryDecision>,
): SourceReference[] {
  return items
    .flatMap((item) => printedBy(item, decisions.get(item.key)))
    .map((reference, at) => ({ record: listKey(list), order: at + 1, ...reference }));
}

export function printedBy(item: ReadItem, decision: EntryDecision | undefined): CitedReference[] {
  if (decision !== undefined) {
    // Without a title, so that it joins the work whatever the line says.
    const named = (decision.papers ?? []).flatMap((id) => identifiersOf(canonicalId(id)) ?? []);
    return named.map((identifiers) => ({ ...untitled(item), identifiers }));
  }
  if (!scholarlyKinds.has(item.kind)) return [];
  return item.mentions
    .filter((mention) => !isRecord(mention) && mention.pdfRecord === undefined && makesStub(mention))
    .map((mention) => toReference(item, mention));
}

function recordMentions({ kind, mentions }: ReadItem): [at: number, mention: PaperMention][] {
  return scholarlyKinds.has(kind) ? [...mentions.entries()].filter(([, mention]) => isRecord(mention)) : [];
}

function isRecord({ record, title }: PaperMention): boolean {
  return record !== undefined && title !== '';
}

/** A PMID or the like without a title would make a paper with neither name nor id: the line waits for a source instead. */
function makesStub({ title, identifiers }: PaperMention): boolean {
  return title === '' ? idSchemes.some((scheme) => scheme in identifiers) : identifierKeys(identifiers).length > 0;
}

function referencesKnown({ references, referenceCount }: PaperMention): Partial<SourceRecord> {
  if (references === undefined) return {};
  if (referenceCount === undefined) return { referencesStatus: 'known' };
  return { referencesStatus: 'partial', reportedReferenceCount: referenceCount };
}

function toRecord(key: string, record: NonNullable<PaperMention['record']>, provenance: string): SourceRecord {
  return {
    ...record,
    key,
    source: listSource,
    shortNames: [],
    provenance,
    referencesStatus: 'unknown',
    reportedReferenceCount: null,
  };
}

function toReference({ text, mentions }: ReadItem, mention: PaperMention): Omit<SourceReference, 'record' | 'order'> {
  return {
    // The line's text would join an untitled paper to the others of that line.
    raw: mention.title === '' && mentions.length > 1 ? identifierKeys(mention.identifiers).join(' ') : text,
    title: mention.title === '' ? null : mention.title,
    authors: mention.authors.map((name) => ({ name })),
    year: mention.year,
    venue: mention.venue,
    identifiers: mention.identifiers,
  };
}

function untitled({ text, mentions }: ReadItem): Omit<SourceReference, 'record' | 'order' | 'identifiers'> {
  return { raw: mentions[0]?.title || text, title: null, authors: [], year: null, venue: null };
}

/** null for ids that are no identifier of a scheme: titles' and records'. */
function identifiersOf(id: string): SourceReference['identifiers'] | null {
  const key = parseIdentifier(id);
  if (key !== id || id.startsWith('title:')) return null;
  const at = id.indexOf(':');
  return { [id.slice(0, at) as Scheme]: id.slice(at + 1) };
}
