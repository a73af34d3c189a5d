/**
 * What works cite, and what that is: the union of the lists that sources give, each entry with a title of its own. Works
 * at the last depth get records; of their own lists only what leads to works of the run is kept, which costs nothing and
 * shows how they hang together.
 */

import { distinctBy } from '../../../graph/model/arrays.ts';
import { addCount } from '../../../graph/model/group-by.ts';
import { type Identifiers, identifierKeys } from '../../../graph/model/identifiers.ts';
import { authorNames, type SourceRecord, type SourceReference } from '../../evidence.ts';
import type { PendingReference } from '../../library/evidence/pending-references.ts';
import type { LookUpKey } from '../../sources/look-up-key.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { checkRecords } from './check-records.ts';
import { ExpansionBudget } from './expansion-limit.ts';
import { type FoundWorks, hasReferences } from './found-works.ts';
import type { Asking } from './identify.ts';

export interface Followed {
  readonly references: readonly SourceReference[];
  /** Records of works at the last depth, whose lists are not followed. */
  readonly edge: readonly SourceRecord[];
  readonly pending: readonly PendingReference[];
  /** Entries that are an identifier nobody knows. */
  readonly dangling: number;
}

/** Works whose references are not looked up. */
export interface Edge {
  readonly records: readonly SourceRecord[];
  /** Their references to works of the run. */
  readonly references: readonly SourceReference[];
  /** Their other references, as far as these name a record by its key. */
  readonly pending: readonly PendingReference[];
}

export interface FollowOptions {
  /** How many steps from the works of the list; 0 keeps their lists as they are. */
  readonly depth: number;
  readonly onProgress: (done: number, total: number) => void;
  /** What may be followed; everything unless given. */
  readonly budget?: ExpansionBudget;
}

export async function followReferences(
  works: readonly SourceRecord[],
  sources: readonly MetadataSource[],
  asking: Asking,
  { depth, onProgress, budget = new ExpansionBudget() }: FollowOptions,
): Promise<Followed> {
  const { found } = asking;
  const references: SourceReference[] = [];
  const inner = new Map(works.map((record) => [record.key, record]));
  let level: readonly SourceRecord[] = works;
  // The lists of the works themselves stand in the graph even at depth 0.
  for (let step = 0; step < Math.max(1, depth) && level.length > 0; step++) {
    onProgress(step, depth + 1);
    const entries = await listsOf(level, asking);
    references.push(...entries);
    const followed = budget.chooseReferences(depth === 0 ? entries.filter(isNameless) : entries, found);
    // Two sources list one work under two ids. Its record, fetched by the first source's own id, has the other id too.
    const byOwnId = followed.filter(({ identifiers }) => (sources[0]?.name ?? '') in identifiers);
    await nameEntries(byOwnId, sources.slice(0, 1), asking);
    await nameEntries(followed, sources, asking);
    const cited = () => followed.flatMap(({ identifiers }) => found.related(identifierKeys(identifiers)));
    await checkRecords(cited(), sources, asking);
    level = cited().filter(({ key }) => !inner.has(key));
    level = distinctBy(level, ({ key }) => key);
    if (step + 1 < depth) for (const record of level) inner.set(record.key, record);
  }
  onProgress(depth + 1, depth + 1);
  const named = references.flatMap((entry) => withTitle(entry, found) ?? []);
  const edge = await edgeLists(depth === 0 ? [] : level.filter(({ key }) => !inner.has(key)), asking);
  return {
    references: [...named, ...edge.references],
    edge: edge.records,
    pending: edge.pending,
    dangling: references.length - named.length,
  };
}

/** The reference lists of these works, from the sources that gave them. */
async function listsOf(works: readonly SourceRecord[], { found, stages, signal }: Asking): Promise<SourceReference[]> {
  const sources = new Set(works.flatMap((record) => found.sourceOf(record) ?? []));
  const lists = new Map(works.map((record) => [record.key, [] as readonly SourceReference[]]));
  await Promise.all(
    [...sources].map((source) => {
      const own = works.filter((record) => found.sourceOf(record) === source);
      const planned = source.planner?.references(own.map(({ key }) => key));
      return stages.measure('expand', source, planned, () =>
        Promise.all(own.map(async (record) => lists.set(record.key, await found.references(record, signal)))),
      );
    }),
  );
  return [...lists.values()].flat();
}

/**
 * Records for identifiers in lists: from the first source that knows them; only nameless entries are worth a second.
 * @param followedUp an id that a batch misses is requested singly only if it is among this many most cited ones: it may be a
 * merged work, but most are deleted
 */
export async function nameEntries(
  entries: readonly SourceReference[],
  sources: readonly MetadataSource[],
  { found, stages, signal }: Asking,
  followedUp = 200,
): Promise<void> {
  let isFirst = true;
  for (const source of sources.filter(({ capabilities }) => capabilities.needsNetwork)) {
    const counts = new Map<LookUpKey, number>();
    for (const entry of entries) {
      const key = keyFor(source, entry.identifiers);
      const isWanted = isFirst || isNameless(entry);
      if (key !== null && isWanted && found.withKey(key).length === 0) addCount(counts, key);
    }
    isFirst &&= entries.every(({ identifiers }) => keyFor(source, identifiers) === null);
    if (counts.size === 0) continue;
    const keys = [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)! || (a < b ? -1 : 1));
    const minor = new Set(keys.slice(followedUp));
    const planned = source.planner?.lookUp(keys);
    const answers = await stages.measure('expand', source, planned, () => source.lookUp(keys, signal, minor));
    for (const [key, records] of answers) {
      for (const record of records) found.add(record, source, key);
    }
  }
}

/** The identifier under which the source is asked: its own scheme first, since that is surest. */
function keyFor({ capabilities, name }: MetadataSource, identifiers: Identifiers): LookUpKey | null {
  const schemes = [...capabilities.identifiers].sort((a, b) => Number(b === name) - Number(a === name));
  const scheme = schemes.find((one) => identifiers[one] !== undefined);
  return scheme === undefined ? null : `${scheme}:${identifiers[scheme]}`;
}

/** An entry that prints something stays as printed; one that is an identifier alone takes the words of its record. */
function withTitle(entry: SourceReference, found: FoundWorks): SourceReference | null {
  if (!isNameless(entry)) return entry;
  const keys = identifierKeys(entry.identifiers);
  const [record] = keys.flatMap((key) => found.withKey(key).sort(byKey));
  if (record === undefined) return null;
  const named = { ...entry, ...referenceTo(record, entry.record, entry.order) };
  // A merged id gives way to that of its survivor.
  return keys.some((key) => record.aliases?.includes(key)) ? named : { ...named, identifiers: entry.identifiers };
}

/** All references to a record share one string. */
const printed = new WeakMap<SourceRecord, string>();

/** A reference that prints the cited record's words, and the id that its own source gave it. */
export function referenceTo(cited: SourceRecord, citing: string, order: number): SourceReference {
  const { title, authors, year, venue } = cited;
  const raw =
    printed.get(cited) ?? [authorNames(authors).join(', '), title, venue, year].filter((part) => part).join('. ');
  printed.set(cited, raw);
  const own = Object.entries(cited.identifiers).filter(([scheme]) => scheme === cited.source);
  const identifiers = own.length > 0 ? Object.fromEntries(own) : cited.identifiers;
  return { record: citing, order, raw, title, authors, year, venue, identifiers };
}

/** Whichever host answered first, the same record speaks. */
function byKey(a: SourceRecord, b: SourceRecord): number {
  return a.key < b.key ? -1 : Number(a.key > b.key);
}

/** An identifier alone, without a word of what it is. */
function isNameless({ title, raw }: SourceReference): boolean {
  return title === null && /^(?:https?:\/\/\S+|10\.\d{4,9}\/\S+|arxiv:\S+)$/i.test(raw);
}

/** Takes the reference lists that came with these records; sends no request. */
export async function edgeLists(given: readonly SourceRecord[], { found, signal }: Asking): Promise<Edge> {
  // They may have been corrected since.
  const works = given.map((record) => found.records.get(record.key) ?? record);
  const references: SourceReference[] = [];
  const pending: PendingReference[] = [];
  for (const record of works.filter((each) => hasReferences([each]))) {
    for (const entry of await found.references(record, signal)) {
      const keys = identifierKeys(entry.identifiers);
      const named = keys.some((key) => found.withKey(key).length > 0) ? withTitle(entry, found) : null;
      const cited = keys.find((key) => key.startsWith(`${record.source}:`));
      if (named !== null) references.push(named);
      else if (cited !== undefined && isNameless(entry)) pending.push([cited, record.key, entry.order]);
    }
  }
  const records = works.map((record) =>
    hasReferences([record]) ? { ...record, referencesStatus: 'partial' as const } : record,
  );
  return { records, references, pending };
}
