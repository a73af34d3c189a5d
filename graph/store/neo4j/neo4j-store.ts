/**
 * The graph in a Neo4j server: for shared use, and to explore it with other tools. Keeps the promises of `graph-store.ts`; the
 * shape that people see in Neo4j Browser is described in `graph/README.md`.
 */

import { int, type Record as Row } from 'neo4j-driver';
import { chunks } from '../../model/arrays.ts';
import type { Citation, NeighbourDirection } from '../../model/citation.ts';
import type { StoredPaper } from '../../model/paper.ts';
import { type ListSummary, summarizeList } from '../../model/reading-list.ts';
import type { System } from '../../model/system.ts';
import { compareCodePoints } from '../code-points.ts';
import type { UpgradeOptions } from '../former-graph.ts';
import type {
  Additions,
  ApplyResult,
  CountedPaper,
  Expansion,
  GraphChanges,
  GraphOrigin,
  GraphStore,
  ListContents,
  ListLine,
  Page,
  PaperOutline,
  PassedOver,
  StoreStats,
  TopologyRow,
} from '../graph-store.ts';
import { applyChanges, setOrigin, takeTurn } from './apply.ts';
import { Neo4jConnection, type Neo4jOptions } from './connection.ts';
import { isMissingIndex } from './errors.ts';
import { cutExpansion, distinct, stepsToCitations } from './expansion.ts';
import { decodePaper } from './paper-properties.ts';
import { decodeCitation, number, type Properties, text, toCitation } from './properties.ts';
import { cypher } from './questions.ts';
import { changedSince, markOf, recentChanges } from './recent-changes.ts';
import { dropLookUps, makeLookUps, prepareSchema, removeNodes } from './schema.ts';
import { textQueries } from './search.ts';
import { drawAllAuthors } from './write-authors.ts';
import { decodeLine, decodeList, readList } from './write-lists.ts';
import { decodeSystem, readSystems } from './write-systems.ts';
import { chunkSize } from './writing.ts';

const pageSize = 2000;

export type Neo4jStoreOptions = Neo4jOptions & UpgradeOptions;

/**
 * Connects, checks the account, and creates constraints and indexes on first use. Where no server answers now, all of this comes with
 * the first question that finds one.
 * @throws StemmaError `bad-input` (address), `store-unavailable`, `store-damaged`, `store-newer`, `not-supported` for a server or
 *   a graph that is too old
 */
export async function openNeo4jStore(options: Neo4jStoreOptions): Promise<Neo4jStore> {
  return new Neo4jStore(await Neo4jConnection.open(options, (asking) => prepareSchema(asking, options)));
}

class Neo4jStore implements GraphStore {
  readonly kind = 'neo4j';
  readonly location: string;
  readonly #connection: Neo4jConnection;
  #sources: { readonly version: number; readonly counts: Readonly<Record<string, number>> } | undefined;

  constructor(connection: Neo4jConnection) {
    this.#connection = connection;
    this.location = connection.server.location;
  }

  async apply(changes: GraphChanges): Promise<ApplyResult> {
    const cleared = changes.clear === true ? await this.#clear() : { papers: 0, citations: 0 };
    const { isFilling, ...result } = await this.#connection.write((transaction) =>
      applyChanges(transaction, changes, cleared),
    );
    const { origin } = changes;
    if (origin !== undefined) {
      if (isFilling) await this.#finishFilling(origin);
      await makeLookUps(this.#connection);
    }
    return result;
  }

  /** The origin comes last, so that a graph that lacks authors is filled again. */
  async #finishFilling(origin: GraphOrigin): Promise<void> {
    const papers = this.#pages(
      cypher.authors,
      (row) => row,
      (row) => row.get('id'),
    );
    await drawAllAuthors(this.#connection, papers);
    await this.#connection.write((transaction) => transaction.run(setOrigin, { ...origin }));
  }

  /** Not in the transaction of the other changes. The origin goes first, so that what is left when this stops is filled again. */
  async #clear(): Promise<Pick<StoreStats, 'papers' | 'citations'>> {
    const size = await this.size();
    // Raise the version first, so that readers reload even if this process is killed while it deletes.
    await this.#connection.write((transaction) =>
      transaction.run(cypher.forgetOrigin, { steps: Math.sign(size.papers) }),
    );
    if ((await this.#rows(cypher.isEmpty))[0]!.get('isEmpty')) return size;
    await dropLookUps(this.#connection);
    await removeNodes(this.#connection);
    return size;
  }

  async version(): Promise<number> {
    return (await this.#connection.readNewest(cypher.state))[0]?.get('version') ?? 0;
  }

  async changedSince(version: number): Promise<readonly string[] | null> {
    return changedSince((await this.#connection.readNewest(recentChanges))[0], version);
  }

  async markOf(version: number): Promise<string | null> {
    return markOf((await this.#connection.readNewest(recentChanges))[0], version);
  }

  async origin(): Promise<GraphOrigin | null> {
    const [row] = await this.#connection.readNewest(cypher.state);
    const [library, change] = [text(row?.get('library')), number(row?.get('change'))];
    return library === null || change === null ? null : { library, change };
  }

  async stats(): Promise<StoreStats> {
    const version = await this.version();
    const row = (await this.#rows(cypher.stats))[0]!;
    const papers: number = row.get('papers');
    const stubs: number = row.get('stubs');
    // Reads every citation, so once a version.
    if (this.#sources?.version !== version) {
      const rows = await this.#rows(cypher.sources);
      const counts = Object.fromEntries(rows.map((one) => [one.get('source'), one.get('citations')]));
      this.#sources = { version, counts };
    }
    const sources = this.#sources.counts;
    return { papers, full: papers - stubs, stubs, citations: row.get('citations'), lists: row.get('lists'), sources };
  }

  async size(): Promise<Pick<StoreStats, 'papers' | 'citations'>> {
    const row = (await this.#rows(cypher.size))[0]!;
    return { papers: row.get('papers'), citations: row.get('citations') };
  }

  async papers(ids: readonly string[]): Promise<Map<string, CountedPaper>> {
    const found = new Map<string, CountedPaper>();
    for (const row of await this.#inChunks(cypher.papers, ids)) {
      const counts = { references: row.get('references'), citations: row.get('citations') };
      found.set(row.get('id'), { ...decodePaper(row.get('paper')), counts });
    }
    return found;
  }

  async resolve(ids: readonly string[]): Promise<Map<string, string>> {
    const rows = await this.#inChunks(cypher.resolve, ids);
    return new Map(rows.map((row) => [row.get('id'), row.get('paper')]));
  }

  async aliasesOf(paper: string): Promise<readonly string[]> {
    return (await this.#rows(cypher.aliasesOf, { paper })).map((row) => row.get('alias'));
  }

  async outlines(ids: readonly string[]): Promise<readonly PaperOutline[]> {
    return (await this.#inChunks(cypher.outlines, ids)).map((row) => ({
      id: row.get('id'),
      year: number(row.get('year')),
      publishedOn: text(row.get('publishedOn')),
      stub: row.get('stub'),
      counts: { references: row.get('references'), citations: row.get('citations') },
    }));
  }

  async searchCandidates(
    words: readonly string[],
    { mode, limit }: { mode: 'all' | 'any'; limit: number },
  ): Promise<readonly string[]> {
    const queries = textQueries(words, mode);
    if (queries.length === 0) return [];
    const search = async () =>
      (await this.#rows(cypher.search, { queries, limit: int(limit) })).map((row): string => row.get('id'));
    try {
      return await search();
    } catch (error) {
      // The graph is being filled, or a person dropped the index.
      if (!isMissingIndex(error)) throw error;
      await makeLookUps(this.#connection);
      return search();
    }
  }

  async neighbours(
    paper: string,
    direction: NeighbourDirection,
    { limit, cursor = '' }: { limit: number; cursor?: string },
  ): Promise<Page<Citation>> {
    const statement = direction === 'references' ? cypher.referencesFrom : cypher.citationsTo;
    const neighbour = (citation: Citation) => (direction === 'references' ? citation.cited : citation.citing);
    const rest = distinct((await this.#rows(statement, { paper })).map(toCitation))
      .filter((citation) => compareCodePoints(neighbour(citation), cursor) > 0)
      .sort((a, b) => compareCodePoints(neighbour(a), neighbour(b)));
    const items = rest.slice(0, limit);
    const last = items.at(-1);
    return { items, next: rest.length <= limit || last === undefined ? null : neighbour(last) };
  }

  async notableNeighbours(paper: string, direction: NeighbourDirection, limit: number): Promise<readonly Citation[]> {
    return distinct((await this.#rows(cypher.notable[direction], { paper, limit: int(limit) })).map(toCitation));
  }

  async citationsAmong(ids: readonly string[]): Promise<readonly Citation[]> {
    return distinct((await this.#rows(cypher.citationsAmong, { ids })).map(toCitation));
  }

  async expand(
    frontier: readonly string[],
    direction: NeighbourDirection,
    { limit }: { limit: number },
  ): Promise<Expansion> {
    const bounded = int(limit + 1);
    const steps = await this.#rows(direction === 'references' ? cypher.stepReferences : cypher.stepCitations, {
      ids: frontier,
      limit: bounded,
    });
    // A row a paper costs half of a row a citation, but has no order that a limit could cut.
    if (steps.length > 0) return cutExpansion(distinct(stepsToCitations(steps, direction)), limit);
    const statement = direction === 'references' ? cypher.expandReferences : cypher.expandCitations;
    const rows = await this.#rows(statement, { ids: frontier, limit: bounded });
    return cutExpansion(
      rows.map((row) => ({ citing: row.get('citing'), cited: row.get('cited') })),
      limit,
    );
  }

  /**
   * Neo4j reads what is committed at each moment, so a reader takes its turn with the writers. All rows are taken before
   * the first is given: writers wait for the server, never for whoever reads the stream.
   */
  async *topology(): AsyncIterable<readonly TopologyRow[]> {
    const rows = await this.#connection.write(async (transaction) => {
      await transaction.run(takeTurn);
      const taken: TopologyRow[] = [];
      for await (const row of transaction.run(cypher.topology)) taken.push(row.toObject() as TopologyRow);
      return taken;
    });
    const handles = new Set(rows.map(({ handle }) => handle));
    // People can draw a citation twice, and to what is no paper.
    for (const part of chunks(rows, chunkSize)) {
      yield part.map((row) => ({
        ...row,
        year: number(row.year),
        publishedOn: text(row.publishedOn),
        references: [...new Set(row.references)].filter((handle) => handles.has(handle)),
      }));
    }
  }

  allPapers(): AsyncIterable<readonly StoredPaper[]> {
    return this.#pages(
      cypher.allPapers,
      (row) => decodePaper(row.get('paper')),
      ({ id }) => id,
    );
  }

  allCitations(): AsyncIterable<readonly Citation[]> {
    return this.#citations(cypher.allCitations);
  }

  influences(): AsyncIterable<readonly Citation[]> {
    return this.#citations(cypher.influences);
  }

  async *#citations(statement: string): AsyncIterable<readonly Citation[]> {
    type Cited = readonly (readonly [string, Properties])[];
    const decode = (row: Row) => ({ citing: row.get('citing') as string, cited: row.get('cited') as Cited });
    for await (const page of this.#pages(statement, decode, ({ citing }) => citing)) {
      const citations = page.flatMap(({ citing, cited }) =>
        cited.map(([id, properties]) => decodeCitation(citing, id, properties)),
      );
      if (citations.length > 0) yield distinct(citations);
    }
  }

  async lists(): Promise<readonly ListSummary[]> {
    return (await this.#rows(cypher.lists)).map((row) => {
      const { list, entries } = decodeList({ list: row.get('list'), lines: row.get('lines') });
      return summarizeList(list, entries);
    });
  }

  async list(id: string): Promise<ListContents | undefined> {
    const [row] = await this.#rows(readList, { id });
    return row === undefined ? undefined : decodeList(row.toObject());
  }

  async entriesFor(paper: string): Promise<readonly { readonly list: string; readonly entry: ListLine }[]> {
    const rows = await this.#rows(cypher.linesFor, { paper });
    return rows.map((row) => ({ list: row.get('list'), entry: decodeLine(row.toObject()) }));
  }

  async systems(): Promise<readonly System[]> {
    return (await this.#rows(readSystems)).map((row) => decodeSystem(row.get('system')));
  }

  async passedOver(): Promise<readonly PassedOver[]> {
    return (await this.#rows(cypher.passedOver)).map((row) => row.toObject() as PassedOver);
  }

  async additions(): Promise<Additions | null> {
    const row = (await this.#rows(cypher.additions))[0]!;
    return row.get('exist') ? { papers: row.get('papers') } : null;
  }

  close(): Promise<void> {
    return this.#connection.close();
  }

  #rows(statement: string, parameters?: Properties): Promise<Row[]> {
    return this.#connection.read(statement, parameters);
  }

  async #inChunks(statement: string, ids: readonly string[]): Promise<Row[]> {
    const rows: Row[] = [];
    for (const part of chunks(new Set(ids), chunkSize)) rows.push(...(await this.#rows(statement, { ids: part })));
    return rows;
  }

  /** Pages by key: each is a short read of its own, so that a slow reader holds nothing on the server. */
  async *#pages<T>(statement: string, decode: (row: Row) => T, key: (item: T) => string): AsyncGenerator<readonly T[]> {
    for (let after = ''; ; ) {
      const page = (await this.#rows(statement, { after, limit: int(pageSize) })).map(decode);
      const last = page.at(-1);
      if (last === undefined) return;
      yield page;
      after = key(last);
    }
  }
}

export type { Neo4jStore };
