/** What the library has on single papers: their records and strings, and the row and the citations that follow from them. */

import type { Citation } from '../../../graph/model/citation.ts';
import type { Alias, PaperRecord, ReferenceString, StoredPaper } from '../../../graph/model/paper.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { idList } from '../../../graph/sqlite/documents.ts';
import { unpackReference } from '../../../graph/sqlite/packed.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import { confidenceOf } from '../../works/merge/merge-forms.ts';
import { combineInfluence } from '../../works/paper/influence.ts';
import { FormerIds } from '../identity/former-ids.ts';
import { KeyRows } from '../identity/key-rows.ts';
import type { ImportRows } from '../imports/import-rows.ts';
import { versionEvidence } from './version-evidence.ts';
import type { WorkRows } from './work-rows.ts';

/** All that a graph keeps of some papers. */
export interface FollowedPapers {
  readonly papers: readonly StoredPaper[];
  readonly aliases: readonly Alias[];
  readonly citations: readonly Citation[];
  /** Of the ids that were asked, those that are no paper's. */
  readonly gone: readonly string[];
}

export class PaperEvidence {
  readonly #connection: Connection;
  readonly #works: WorkRows;
  readonly #imports: ImportRows;
  readonly #former: FormerIds;

  constructor(connection: Connection, works: WorkRows, imports: ImportRows) {
    this.#connection = connection;
    this.#works = works;
    this.#imports = imports;
    this.#former = new FormerIds(connection);
  }

  /** By id, alias or former id: works, and papers that only a ready-made graph has. Unknown ids are absent. */
  find(ids: readonly string[]): Map<string, StoredPaper> {
    const found = this.#findPresent(ids);
    const renamed = this.#former.present(ids.filter((id) => !found.has(id)));
    if (renamed.size === 0) return found;
    const successors = this.#findPresent([...renamed.values()]);
    for (const [id, now] of renamed) if (successors.has(now)) found.set(id, successors.get(now)!);
    return found;
  }

  #findPresent(ids: readonly string[]): Map<string, StoredPaper> {
    const works = this.#works.find(ids);
    const found = new Map([...works].map(([id, { paper }]) => [id, paper]));
    // An import describes a paper better than the lines and references that name it.
    const described = this.#imports.described(
      [...found.values()].flatMap(({ id, status }) => (status === 'stub' ? id : [])),
    );
    for (const [asked, stub] of described.size === 0 ? [] : found) {
      if (!described.has(stub.id)) continue;
      const { source: _, ...paper } = described.get(stub.id)!;
      found.set(asked, { ...paper, identifiers: { ...stub.identifiers, ...paper.identifiers } });
    }
    const others = this.#imports.find(ids.filter((id) => !found.has(id)));
    for (const [id, paper] of others) found.set(id, paper);
    return found;
  }

  /** The works that have these records. */
  ofRecords(keys: readonly string[]): StoredPaper[] {
    const rows = this.#connection.all<[number]>(
      `SELECT DISTINCT f.work FROM json_each(?) AS asked CROSS JOIN source_records AS r ON r.key = asked.value
         CROSS JOIN forms AS f ON f.record = r.n`,
      [idList(keys)],
    );
    return [...this.#works.numbered(rows.map(([work]) => work)).values()];
  }

  /** Whether a record was merged without an identifier of its own, because that is another work's. */
  hasBorrowed(record: string): boolean {
    const sql = `SELECT 1 FROM source_records AS r CROSS JOIN forms AS f ON f.record = r.n WHERE r.key = ? AND f.rule = 'borrowed'`;
    return this.#connection.get(sql, [record]) !== undefined;
  }

  /** The id of the work that one reference of a record means. */
  citedAt(record: string, order: number): string | undefined {
    return this.#connection.get<[string]>(
      `SELECT w.id FROM source_records AS r CROSS JOIN reference_strings AS s ON s.record = r.n
         CROSS JOIN forms AS f ON f.n = s.form CROSS JOIN works AS w ON w.n = f.work WHERE r.key = ? AND s.position = ?`,
      [record, order],
    )?.[0];
  }

  recordsOf(paper: string): PaperRecord[] {
    const rows = this.#connection.all<[string]>(
      `SELECT r.body FROM works AS w CROSS JOIN forms AS f ON f.work = w.n
         CROSS JOIN source_records AS r ON r.n = f.record WHERE w.id = ? ORDER BY r.key`,
      [paper],
    );
    return rows.map(([body]) => ({ ...(JSON.parse(body) as SourceRecord), paper }));
  }

  versionEvidence(ids: readonly string[]) {
    return versionEvidence(this.#connection, ids);
  }

  /** The reference list of a paper: the strings of all its records, by record key and order. */
  referencesOf(paper: string): ReferenceString[] {
    return this.#strings(
      `works AS own CROSS JOIN forms AS of ON of.work = own.n CROSS JOIN reference_strings AS s ON s.record = of.record
         CROSS JOIN source_records AS r ON r.n = s.record LEFT JOIN forms AS f ON f.n = s.form
         LEFT JOIN works AS w ON w.n = f.work WHERE own.id = ? ORDER BY r.key, s.position`,
      [paper],
    );
  }

  /** The references of one record, as they were given. */
  printedBy(record: string): SourceReference[] {
    const rows = this.#connection.all<[number, string]>(
      `SELECT s.position, s.body FROM source_records AS r CROSS JOIN reference_strings AS s ON s.record = r.n
         WHERE r.key = ? ORDER BY s.position`,
      [record],
    );
    return rows.map(([order, body]) => ({ ...unpackReference(body), record, order }));
  }

  /** The strings that were taken to mean this paper, by record key and order. */
  referencesTo(paper: string, { limit }: { readonly limit: number }): ReferenceString[] {
    return this.#strings(
      `works AS w CROSS JOIN forms AS f ON f.work = w.n CROSS JOIN reference_strings AS s ON s.form = f.n
         CROSS JOIN source_records AS r ON r.n = s.record LEFT JOIN forms AS of ON of.record = s.record
         LEFT JOIN works AS own ON own.n = of.work
       WHERE w.id = ? AND own.id IS NOT w.id ORDER BY r.key, s.position LIMIT ?`,
      [paper, limit],
    );
  }

  #strings(from: string, parameters: readonly (string | number)[]): ReferenceString[] {
    const rows = this.#connection.all<[string, number, string, string | null, string | null, string | null]>(
      `SELECT r.key, s.position, s.body, f.rule, w.id, own.id FROM ${from}`,
      parameters,
    );
    return rows.map(([record, order, body, rule, means, owner]) => ({
      ...unpackReference(body),
      record,
      order,
      ...meaningOf(rule, means, owner),
    }));
  }

  /** What a graph is to have of these papers. */
  followed(ids: readonly string[]): FollowedPapers {
    const described = this.described(ids);
    return { ...described, ...this.connected(described.papers.map(({ id }) => id)) };
  }

  /** The papers themselves, with their citation keys. */
  described(ids: readonly string[]): Pick<FollowedPapers, 'papers' | 'gone'> {
    const found = this.find(ids);
    const byId = new Map([...found.values()].map((paper) => [paper.id, paper]));
    for (const [id, citationKey] of new KeyRows(this.#connection).of([...byId.keys()]))
      Object.assign(byId.get(id)!, { citationKey });
    const papers = [...byId.values()];
    return { papers, gone: ids.filter((id) => found.get(id)?.id !== id) };
  }

  /** What leads to papers, and what they cite. @param ids no aliases */
  connected(ids: readonly string[]): Pick<FollowedPapers, 'aliases' | 'citations'> {
    const aliases = [...this.#works.aliasesOf(ids)].flatMap(([paper, all]) => all.map((alias) => ({ alias, paper })));
    const ownerOf = new Map([
      ...ids.map((id) => [id, id] as const),
      ...aliases.map(({ alias, paper }) => [alias, paper] as const),
    ]);
    return { aliases: aliases.concat(this.#former.aliasesOf(ownerOf)), citations: this.#citationsOf(ids, ownerOf) };
  }

  /** Works first, then papers that only a ready-made graph has. */
  *allIds(): Generator<string> {
    const size = 5_000;
    const works = 'SELECT id FROM works WHERE id > ? ORDER BY id LIMIT ?';
    const idsAfter = (id: string) => this.#connection.all<[string]>(works, [id, size]).map(([found]) => found);
    for (let part = idsAfter(''); part.length > 0; part = idsAfter(part.at(-1)!)) yield* part;
    for (let part = this.#imports.idsAfter('', size); part.length > 0; ) {
      const known = this.#works.find(part);
      yield* part.filter((id) => !known.has(id));
      part = this.#imports.idsAfter(part.at(-1)!, size);
    }
  }

  /** How many ids there are, counting papers twice that a ready-made graph has too. */
  count(): number {
    return this.#connection.get<[number]>(
      'SELECT (SELECT count(*) FROM works) + (SELECT count(*) FROM imported_papers)',
    )![0];
  }

  #citationsOf(ids: readonly string[], ownerOf: ReadonlyMap<string, string>): Citation[] {
    const pairs = new Map<string, Map<string, { sources: string[]; strings: ToldString[] }>>();
    const cite = (citing: string, cited: string, source: string) => {
      const references = pairs.get(citing) ?? pairs.set(citing, new Map()).get(citing)!;
      const known = references.get(cited) ?? references.set(cited, { sources: [], strings: [] }).get(cited)!;
      if (!known.sources.includes(source)) known.sources.push(source);
      return known;
    };
    for (const [citing, record, source, cited] of this.#printed(ids)) {
      for (const [, id, influence] of cited.sort(([a], [b]) => a - b)) {
        const { strings } = cite(citing, id, source);
        if (influence !== null) strings.push({ record, influence });
      }
    }
    const imported = this.#imports.referencesOf([...ownerOf.keys()]);
    const cited = this.#works.find([...new Set(imported.flatMap((one) => one.cited))]);
    for (const { id, source, cited: all } of imported) {
      for (const to of all) {
        const [citing, target] = [ownerOf.get(id)!, cited.get(to)?.paper.id ?? to];
        if (citing !== target) cite(citing, target, source);
      }
    }
    return [...pairs].flatMap(([citing, references]) =>
      Array.from(references, ([to, { sources, strings }]) => {
        const citation = { citing, cited: to, sources: sources.sort() };
        return strings.length === 0 ? citation : { ...citation, ...combineInfluence(strings) };
      }),
    );
  }

  /** For each record of these papers, the other works that its references mean. */
  #printed(ids: readonly string[]) {
    // `'' ||` keeps the list a text, which is parsed below.
    const rows = this.#connection.all<[string, string, string, string]>(
      `SELECT own.id, r.key, r.source, '' || (
           SELECT json_group_array(json_array(s.position, w.id, json(iif(${mayTell}, s.body -> 'influence', NULL))))
             FROM reference_strings AS s CROSS JOIN forms AS f ON f.n = s.form CROSS JOIN works AS w ON w.n = f.work
           WHERE s.record = r.n AND w.n <> own.n)
         FROM json_each(?) AS asked CROSS JOIN works AS own ON own.id = asked.value
         CROSS JOIN forms AS of ON of.work = own.n CROSS JOIN source_records AS r ON r.n = of.record WHERE NOT own.stub`,
      [idList(ids)],
    );
    type Cited = [position: number, id: string, influence: object | null];
    return rows.map(
      ([citing, record, source, cited]) => [citing, record, source, JSON.parse(cited) as Cited[]] as const,
    );
  }
}

/** A packed reference tells nothing of its influence. */
const mayTell = "s.body GLOB '{*'";

interface ToldString {
  readonly record: string;
  readonly influence: object;
}

/** A paper never cites itself: an earlier version in its own list is set aside. */
function meaningOf(
  rule: string | null,
  means: string | null,
  owner: string | null,
): Pick<ReferenceString, 'paper' | 'rule' | 'confidence'> {
  if (rule === null || means === null) return { paper: null, rule: 'no-title', confidence: 0 };
  const confidence = confidenceOf[rule as keyof typeof confidenceOf] ?? 0;
  return means === owner ? { paper: null, rule: 'self-citation', confidence } : { paper: means, rule, confidence };
}
