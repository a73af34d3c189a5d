/** What became of every entry of a list, against the library. */

import { distinctBy } from '../../graph/model/arrays.ts';
import { parseIdentifier } from '../../graph/model/identifiers.ts';
import type { StoredEntry } from '../../graph/model/reading-list.ts';
import type { PlacedDecisions } from '../library/decisions/decisions-place.ts';
import type { Library } from '../library/library.ts';
import type { KeyedEntry, ListHead, ToldRecords } from '../library/lists/list-rows.ts';
import type { ReadItem } from '../read/entry/read-item.ts';
import type { MetadataSource } from '../sources/metadata-source.ts';
import { entryKey, listKey, printedBy } from './list-evidence.ts';
import type { OnlineFindings } from './online/find-online.ts';
import type { SearchedItem } from './online/search-titles.ts';
import { LibraryCandidates } from './resolve/library-candidates.ts';
import { type ResolvedItem, resolveItems, toEntry } from './resolve/resolve-list.ts';

/** All items of a list, or some. */
interface ListItems {
  readonly list: ListHead;
  readonly items: readonly ReadItem[];
}

/** A list that is being ingested. */
export interface GivenResolving {
  /** Asked for links and short names. */
  readonly sources: readonly MetadataSource[];
  /** By the entry's key. */
  readonly searched: OnlineFindings['searched'];
}

export async function resolveGiven(
  library: Library,
  list: ListItems,
  decisions: PlacedDecisions | undefined,
  { sources, searched }: GivenResolving,
): Promise<KeyedEntry[]> {
  const resolved = await resolveAll(library, list, decisions, new LibraryCandidates(library, sources));
  return resolved.map(({ entry, ...rest }) => ({ entry: withSearched(entry, searched.get(entry.key)), ...rest }));
}

/** A list that is not given now: no source is asked, and what they said before stands. */
export async function resolveAgain(
  library: Library,
  list: ListItems,
  decisions: PlacedDecisions | undefined,
  { entries, told }: { readonly entries: readonly StoredEntry[]; readonly told: ToldRecords },
): Promise<KeyedEntry[]> {
  const former = new Map(entries.map((entry) => [entry.key, entry]));
  const provider = new LibraryCandidates(library, [], told);
  const resolved = await resolveAll(library, list, decisions, provider);
  return resolved.map(({ entry, ...rest }) => ({
    entry: withFormerCandidates(library, entry, former.get(entry.key)),
    ...rest,
  }));
}

async function resolveAll(
  library: Library,
  { list, items }: ListItems,
  decisions: PlacedDecisions | undefined,
  provider: LibraryCandidates,
): Promise<KeyedEntry[]> {
  const entries: KeyedEntry[] = [];
  for (const item of items) {
    const [resolved] = await resolveItems([item], provider);
    const decision = decisions?.entries.get(item.key);
    const papers = decision?.papers?.flatMap((id) => paperOf(library, id) ?? []);
    const word = decision === undefined ? undefined : { ...decision, ...(papers === undefined ? {} : { papers }) };
    const decided = (decision?.papers ?? []).map((id) => `id ${parseIdentifier(id) ?? id}`);
    const entry = withKeptMatch(library, list.id, toEntry(withOwnRecords(library, list, resolved!), word));
    const prints = printedBy(item, decision).length > 0;
    entries.push({ entry, item, prints, keys: [...provider.takeAsked(), ...decided], told: provider.takeTold() });
  }
  return entries;
}

/** An upgrade never reopens a matched line. A decision, or a match to another paper, still changes it. */
function withKeptMatch(library: Library, list: string, entry: StoredEntry): StoredEntry {
  if (entry.status !== 'ambiguous' && entry.status !== 'unresolved') return entry;
  const papers = [...new Set(library.lists.keptMatch(list, entry.key).flatMap((id) => paperOf(library, id) ?? []))];
  if (papers.length === 0) return entry;
  // As for the weakest rules: today's do not confirm the match.
  return {
    ...entry,
    status: 'matched',
    confidence: 0.85,
    papers,
    evidence: { ...entry.evidence, rule: 'earlier-version' },
  };
}

/** An entry of a bibliography means at least the work that has it as a record. A PDF means exactly that work. */
function withOwnRecords(library: Library, list: ListHead, resolved: ResolvedItem): ResolvedItem {
  const { item, matches } = resolved;
  const pdfRecord = item.mentions[0]?.pdfRecord;
  const record = item.mentions[0]?.record;
  // A chapter may share its DOI, and a column its title, with another work.
  const mayBeOther = (id: string, rule: string) =>
    (record?.type === 'chapter' ||
      record?.type === 'book' ||
      (rule !== 'identifier' && record?.print?.pages !== undefined)) &&
    isOfOtherEntry(library, id, listKey(list), entryKey(list, item, 0));
  const needsOwn =
    record !== undefined &&
    (library.papers.hasBorrowed(entryKey(list, item, 0)) ||
      matches.every(({ id, rule }) => id === null || mayBeOther(id, rule)));
  if (pdfRecord === undefined && !needsOwn) return resolved;
  const own = item.mentions.flatMap((_, at) => library.papers.ofRecords([pdfRecord ?? entryKey(list, item, at)]));
  const matched = own.map(({ id, title }) => ({
    status: 'matched' as const,
    rule: 'own-record',
    confidence: 1,
    id,
    candidates: [{ id, title, score: 1, source: 'list' }],
    tries: matches.flatMap(({ tries }) => tries),
  }));
  return matched.length === 0 ? resolved : { item, matches: matched };
}

function isOfOtherEntry(library: Library, paper: string, list: string, entry: string): boolean {
  const keys = library.papers.recordsOf(paper).map(({ key }) => key);
  return !keys.includes(entry) && keys.some((key) => key.startsWith(`${list}#`));
}

/** People write "https://doi.org/…" and "DOI: …" as well as keys. */
export function paperOf(library: Library, id: string): string | undefined {
  const found = library.papers.find([id, parseIdentifier(id) ?? id]);
  return (found.get(id) ?? [...found.values()][0])?.id;
}

/** What a search found and the library does not have cannot be found again without asking. */
function withFormerCandidates(library: Library, entry: StoredEntry, former: StoredEntry | undefined): StoredEntry {
  if (former === undefined || entry.status === 'matched' || former.decidedBy === 'person') return entry;
  const { evidence } = former;
  const known = library.papers.find(evidence.candidates.map(({ id }) => id));
  const candidates = evidence.candidates.filter(({ id }) => !known.has(id));
  const tries = evidence.tries?.filter(({ source }) => source !== undefined) ?? [];
  return withSearched(entry, { candidates, tries });
}

/** Lines that stayed open show what was searched and what came near, so that a person can decide. */
function withSearched(entry: StoredEntry, searched: SearchedItem = { candidates: [], tries: [] }): StoredEntry {
  if (entry.status !== 'ambiguous' && entry.status !== 'unresolved') return entry;
  const tries = [...(entry.evidence.tries ?? []), ...searched.tries];
  const evidence = { ...entry.evidence, ...(tries.length === 0 ? {} : { tries }) };
  if (searched.candidates.length === 0) return { ...entry, evidence };
  const all = [...evidence.candidates, ...searched.candidates];
  const candidates = distinctBy(all, ({ id }) => id).slice(0, 8);
  const rule = entry.status === 'ambiguous' ? evidence.rule : 'similar-title';
  return { ...entry, status: 'ambiguous', evidence: { ...evidence, rule, candidates } };
}
