/** Reads the `former_…` tables of a store of version 0.1 into a library. Doing it twice changes nothing. */

import { chunks } from '../../../graph/model/arrays.ts';
import type { PaperRecord, ReferenceString, StoredPaper } from '../../../graph/model/paper.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { bodies, parsedBodies } from '../../../graph/sqlite/documents.ts';
import { parseDecisions } from '../decisions/decisions.ts';
import { checkDecided } from '../decisions/decisions-check.ts';
import { keepReleasedKeys } from '../identity/released-keys.ts';
import { noteExportedKeys } from '../identity/upgraded-keys.ts';
import { type Job, Library } from '../library.ts';
import { addFormerLists, type FormerList, writeFormerEntries } from './former-lists.ts';

const rowsAtOnce = 2_000;

/** @param target the library's connection, within a write transaction; may be `former` itself */
export function readFormerStore(former: Connection, target: Connection): void {
  const library = new Library(target);
  const jobs = bodies<Job>(former, 'SELECT body FROM former_jobs');
  const imports = new Set(jobs.filter(({ kind }) => kind === 'import').map(({ id }) => id.slice('import:'.length)));
  const lists = addFormerLists(former, library);
  const listed = lists.flatMap(({ entries }) => entries.flatMap(({ papers }) => papers));
  keepReleasedKeys(target, formerPapers(former), new Set(listed));
  target.exec(noteExportedKeys);
  readEvidence(library, former, imports, lists);
  for (const name of imports) readReadyGraph(library, former, name);
  keepFormerIds(library, former, lists);
  for (const list of lists) writeFormerEntries(library, list);
  library.putJobs(jobs.filter(({ kind }) => kind !== 'import'));
}

function* formerPapers(former: Connection): Generator<StoredPaper> {
  const after = (n: number) =>
    former.all<[number, string]>('SELECT n, body FROM former_paper_bodies WHERE n > ? ORDER BY n LIMIT ?', [
      n,
      rowsAtOnce,
    ]);
  for (let part = after(-1); part.length > 0; part = after(part.at(-1)![0]))
    yield* parsedBodies<StoredPaper>(
      former,
      part.map(([, body]) => body),
    );
}

function readEvidence(
  library: Library,
  former: Connection,
  imports: ReadonlySet<string>,
  lists: readonly FormerList[],
): void {
  const { decided } = checkDecided(
    new Map([...library.lists.decisions()].map(([id, json]) => [id, parseDecisions(json, `decisions of list ${id}`)])),
  );
  const listKeys = listKeysOf(lists);
  const skipped = new Set(former.all<[string]>("SELECT 'list:' || (body ->> 'id') FROM former_lists").flat());
  const keys = former
    .all<[string]>('SELECT key FROM former_records UNION SELECT record FROM former_reference_strings ORDER BY 1')
    .flat()
    .filter((key) => listKeys.has(key) || !skipped.has(key));
  for (const part of chunks(keys, rowsAtOnce)) {
    const known = library.evidence.records(part);
    const wanted = [JSON.stringify(part.filter((key) => known.get(key)?.referencesStatus !== 'known'))];
    const among = 'IN (SELECT value FROM json_each(?))';
    const records = bodies<PaperRecord>(former, `SELECT body FROM former_records WHERE key ${among}`, wanted)
      .filter(({ source }) => !imports.has(source))
      .map(({ paper: _, ...record }) => record);
    const references = bodies<ReferenceString>(
      former,
      `SELECT body FROM former_reference_strings WHERE record ${among}`,
      wanted,
    ).map(({ paper: _p, rule: _r, confidence: _c, record, ...printed }) => ({
      ...printed,
      record: listKeys.get(record) ?? record,
    }));
    library.evidence.write({ records, references, decided });
  }
  // Decisions may concern works that the library had before.
  library.evidence.write({
    records: [],
    references: [],
    decided,
    decidedIds: [...decided.same, ...decided.different].flat(),
  });
}

/** Today's merge may give a paper another id. Its former id and its key follow its records, or else its references. */
function keepFormerIds(library: Library, former: Connection, lists: readonly FormerList[]): void {
  const listKeys = listKeysOf(lists);
  const ids = former.all<[string]>('SELECT id FROM former_papers').flat();
  const lost = [...chunks(ids, rowsAtOnce)].flatMap((part) => {
    const found = library.papers.find(part);
    return part.filter((id) => !found.has(id));
  });
  if (lost.length === 0) return;
  const records = former.all<[string, string]>(
    'SELECT paper, key FROM former_records WHERE paper IN (SELECT value FROM json_each(?))',
    [JSON.stringify(lost)],
  );
  const successors = new Map<string, string>();
  for (const [id, key] of records) for (const now of library.papers.ofRecords([key])) successors.set(id, now.id);
  for (const [id, record, order] of printedAs(former, lost)) {
    const now = successors.get(id) ?? library.papers.citedAt(listKeys.get(record) ?? record, order);
    if (now !== undefined) successors.set(id, now);
  }
  library.formerIds.add(successors);
  library.keys.move(successors);
  library.notes.note({ papers: [...successors.values()] });
}

function printedAs(former: Connection, papers: readonly string[]) {
  return former.all<[paper: string, record: string, order: number]>(
    `SELECT body ->> 'paper', record, body ->> 'order' FROM former_reference_strings
       WHERE body ->> 'paper' IN (SELECT value FROM json_each(?))`,
    [JSON.stringify(papers)],
  );
}

/** A list's references were filed under its id; now they are under its origin. */
function listKeysOf(lists: readonly FormerList[]): Map<string, string> {
  return new Map(lists.map(({ formerId, list }) => [`list:${formerId}`, `list:${list.origin}`]));
}

/** Its papers have records of its own, and its citations bear its name. */
function readReadyGraph(library: Library, connection: Connection, name: string): void {
  const rows = new Map<number, number>();
  const rowOf = (n: number) => {
    const known = rows.get(n);
    if (known !== undefined) return known;
    const sql = `SELECT p.id, b.body FROM former_papers AS p JOIN former_paper_bodies AS b ON b.n = p.n WHERE p.n = ?`;
    const [id, body] = connection.get<[string, string]>(sql, [n])!;
    const written = library.imports.write(id, name, JSON.parse(body) as StoredPaper).n;
    library.notes.note({ papers: [id] });
    rows.set(n, written);
    return written;
  };
  const own = `SELECT p.n FROM former_records AS r JOIN former_papers AS p ON p.id = r.paper
    WHERE json_extract(r.body, '$.source') = ?`;
  for (const [n] of connection.all<[number]>(own, [name])) rowOf(n);
  const cited = `SELECT c.citing, json_group_array(c.cited) FROM former_citations AS c
    WHERE c.source_set IN (SELECT s.n FROM former_source_sets AS s, json_each(s.names) AS one WHERE one.value = ?)
    GROUP BY c.citing`;
  for (const [citing, list] of connection.all<[number, string]>(cited, [name])) {
    library.imports.cite(new Map([[rowOf(citing), new Set((JSON.parse(list) as number[]).map(rowOf))]]));
  }
}
