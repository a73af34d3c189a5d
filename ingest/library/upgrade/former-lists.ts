/** Reads the lists of a store of version 0.1, with their entries and decisions. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fold } from '../../../graph/model/folding.ts';
import type { ReadingList, StoredEntry } from '../../../graph/model/reading-list.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { bodies } from '../../../graph/sqlite/documents.ts';
import { linkIdentifiers } from '../../read/links/link-identifiers.ts';
import { noDecisions, parseDecisions } from '../decisions/decisions.ts';
import { formerDecisionsPaths } from '../decisions/decisions-file.ts';
import type { Library } from '../library.ts';
import type { StoredList, ToldRecords } from '../lists/list-rows.ts';

export interface FormerList extends StoredList {
  readonly formerId: string;
}

/**
 * Adds lists and decisions to the library, which may have lists of its own. A list that it has already is skipped; another
 * edition of it, or another list with its id, is added with a number.
 * @returns the added lists; their entries are written once their papers are there
 */
export function addFormerLists(former: Connection, library: Library): FormerList[] {
  const lists = bodies<ReadingList>(former, 'SELECT body FROM former_lists');
  const [known, decided] = [library.lists.all(), library.lists.decisions()];
  const [ids, origins] = [new Set(known.map(({ id }) => id)), new Set(known.map(({ origin }) => origin))];
  return lists.flatMap((old) => {
    const [stored] = bodies<string>(former, 'SELECT body FROM former_decisions WHERE list = ?', [old.id]);
    const decisions = withFiledPairs(stored, old, dirname(library.location));
    const isSame = ({ id, origin, fingerprint }: ReadingList) =>
      (origin === old.origin || origin.startsWith(`${old.origin}~`)) &&
      fingerprint === old.fingerprint &&
      (decisions === undefined || decisions === decided.get(id));
    if (known.some(isSame)) return [];
    const list = { ...old, id: takeUnused(ids, old.id, '-'), origin: takeUnused(origins, old.origin, '~') };
    library.lists.write(list);
    if (decisions !== undefined) library.lists.writeDecisions(list.id, decisions);
    const sql = 'SELECT body FROM former_entries WHERE list = ? ORDER BY position';
    return { list, formerId: old.id, entries: bodies<StoredEntry>(former, sql, [old.id]) };
  });
}

/** A server of 0.1 could overwrite the decisions on pairs that its job had stored. Their file still has them. */
function withFiledPairs(stored: string | undefined, list: ReadingList, home: string): string | undefined {
  const path = formerDecisionsPaths(list, home).find((one) => existsSync(one));
  if (path === undefined) return stored;
  try {
    const json = readFileSync(path, 'utf8');
    const { same, different } = parseDecisions(json, path);
    if (json === stored || (JSON.parse(json).list ?? list.id) !== list.id) return stored;
    return JSON.stringify({ ...JSON.parse(stored ?? noDecisions), same, different });
  } catch {
    // The next ingest of the list reports what is wrong with the file.
    return stored;
  }
}

function takeUnused(taken: Set<string>, wanted: string, separator: string): string {
  let name = wanted;
  for (let number = 2; taken.has(name); number++) name = `${wanted}${separator}${number}`;
  taken.add(name);
  return name;
}

export function writeFormerEntries(library: Library, { list, entries }: StoredList): void {
  const found = library.papers.find(entries.flatMap(({ papers }) => papers));
  const keyed = entries.map((old) => {
    // Today's merge may have made an id an alias.
    const entry = { ...old, papers: [...new Set(old.papers.map((id) => found.get(id)?.id ?? id))] };
    return { entry, keys: library.search.titleKeys(entry.evidence.query), told: toldFor(library, entry) };
  });
  library.lists.writeEntries(list.id, keyed);
  library.lists.keepMatches(list.id);
  library.notes.note({ lists: [list.id] });
}

/** The records that a source must have named, if the line was matched by a link or short name. */
function toldFor(library: Library, { evidence: { rule }, links, papers }: StoredEntry): ToldRecords {
  if (rule !== 'known-link' && rule !== 'short-name') return new Map();
  const found = library.papers.find(papers);
  const urls = links
    .filter(({ role }) => papers.length === 1 || role === 'paper' || role === 'pdf')
    .map(({ url }) => `url:${linkIdentifiers(url).canonicalUrl}`);
  // Several papers are in the order of their links.
  const urlsOf = (at: number) => (papers.length === 1 ? urls : urls.length === papers.length ? [urls[at]!] : []);
  return new Map(
    papers.flatMap((id, at) => {
      const records = library.papers.recordsOf(id).map(({ key }) => key);
      const names = found.get(id)?.shortNames.map((name) => `name:${fold(name)}`) ?? [];
      return (rule === 'known-link' ? urlsOf(at) : names).map((key) => [key, records] as const);
    }),
  );
}
