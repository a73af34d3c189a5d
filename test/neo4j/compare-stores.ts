/**
 * The bundled field and a generated graph beside it, in the SQLite store and in a real Neo4j: what it takes to bring them there,
 * and whether both give the same answers and exports. Run by `compare-stores.mjs`.
 */
import { createHash } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { exportFormats } from '../../graph/export/export-formats.ts';
import { exportSelection } from '../../graph/export/export-selection.ts';
import { type Engine, type GraphStore, openEngine } from '../../graph/index.ts';
import { canonicalJson } from '../../graph/sqlite/documents.ts';
import { openNeo4jStore } from '../../graph/store/neo4j/neo4j-store.ts';
import { openSqliteStore } from '../../graph/store/sqlite/sqlite-store.ts';
import { commandCost } from '../bench/command-cost.ts';
import { copyingModel } from '../bench/data/copying-model.ts';
import buildProgram from '../support/build.ts';
import { clearDatabase, connect, type Neo4jServer, startNeo4j } from '../support/neo4j-server.ts';
import { distinctReferences, idOf } from './scale-graph.ts';

/** Prints what it measures. The exit code is 1 when the stores differ. */
export async function compareStores(papers: number): Promise<void> {
  await buildProgram();
  const home = await mkdtemp(join(tmpdir(), 'stemma-stores-'));
  const server = await startNeo4j({ heap: '1g', pageCache: '512m', isMeasured: true });
  try {
    const files = await writeGraph(papers, home);
    const env = { STEMMA_HOME: home, STEMMA_NEO4J_USER: server.user, STEMMA_NEO4J_PASSWORD: server.password };
    await measured('SQLite: the bundled field', ['ingest', '--bundled'], env);
    // Java compiles the server while it works: that is most of what the first rounds cost.
    for (const state of ['just started', 'filled once', 'filled twice', 'filled three times']) {
      await measured(`Neo4j: the bundled field, on a server ${state}`, ['copy', server.url], env, server);
      await empty(server);
    }
    await measured(`SQLite: an import of ${papers} papers`, ['import', ...files], env);
    await measured('Neo4j: both from the library', ['copy', server.url], env, server);
    const sqlite = await openSqliteStore({ path: join(home, 'stemma.db') });
    const neo4j = await openNeo4jStore(server);
    const isSame = [await compareContents(sqlite, neo4j), await compareAnswers(sqlite, neo4j, papers)];
    if (isSame.includes(false)) process.exitCode = 1;
  } finally {
    await server.stop();
    await rm(home, { recursive: true });
  }
}

async function empty(server: Neo4jServer): Promise<void> {
  const driver = connect(server);
  await clearDatabase(driver);
  await driver.close();
}

async function writeGraph(papers: number, folder: string): Promise<string[]> {
  const graph = copyingModel(papers, 1);
  const files = ['papers', 'citations'].map((name) => join(folder, `${name}.csv`));
  const describe = (_: string, at: number) =>
    `${idOf(at)},Subject ${at % 997} in paper ${at},${graph.years[at]},Ada ${letters(at % 9973)}; Bo ${letters(at % 7919)},Journal ${at % 211}\n`;
  const cite = (_: string, at: number) =>
    [...distinctReferences(graph, at)].map((cited) => `${idOf(at)},${idOf(cited)}\n`).join('');
  await pipeline(
    Readable.from(['id,title,year,authors,venue\n', ...Array.from(graph.ids, describe)]),
    createWriteStream(files[0]!),
  );
  await pipeline(Readable.from(['citing,cited\n', ...Array.from(graph.ids, cite)]), createWriteStream(files[1]!));
  return files;
}

/** Numbers are no part of a person's name. */
function letters(number: number): string {
  return [...String(number)].map((digit) => 'bcdfghjklm'[Number(digit)]).join('a');
}

async function measured(
  what: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  server?: Neo4jServer,
): Promise<void> {
  const before = await serverSeconds(server);
  const { cost } = await commandCost(args, env);
  const ofServer = server === undefined ? '' : `; server ${((await serverSeconds(server)) - before).toFixed(1)} s CPU`;
  console.log(`${what}: ${cost}${ofServer}`);
}

/** CPU time so far, where the system tells. */
async function serverSeconds(server: Neo4jServer | undefined): Promise<number> {
  const status = await readFile(`/proc/${server?.pid()}/stat`, 'utf8').catch(() => '');
  const [user, system] = status.split(') ').at(-1)!.split(' ').slice(11, 13).map(Number);
  return ((user ?? 0) + (system ?? 0)) / 100;
}

/** All that is stored: whatever is exported or answered follows from it. */
async function compareContents(sqlite: GraphStore, neo4j: GraphStore): Promise<boolean> {
  const parts: Readonly<Record<string, (store: GraphStore) => AsyncIterable<readonly unknown[]> | Promise<unknown>>> = {
    papers: (store) => store.allPapers(),
    citations: (store) => store.allCitations(),
    lists: async (store) => Promise.all((await store.lists()).map(({ id }) => store.list(id))),
    systems: (store) => store.systems(),
    counts: (store) => store.stats(),
  };
  return compare(parts, sqlite, neo4j, async (read, store) => {
    const hash = createHash('sha256');
    const found = await read(store);
    if (typeof found === 'object' && found !== null && Symbol.asyncIterator in found) {
      for await (const batch of found as AsyncIterable<readonly unknown[]>)
        for (const row of batch) hash.update(`${canonicalJson(row)}\n`);
    } else hash.update(canonicalJson(found));
    return hash.digest('hex');
  });
}

async function compareAnswers(sqlite: GraphStore, neo4j: GraphStore, papers: number): Promise<boolean> {
  const [one, other] = [sqlite, neo4j].map((store) => openEngine({ store })) as [Engine, Engine];
  const ids = [0.97, 0.5, 0.1].map((part) => idOf(Math.floor(papers * part)));
  const [young, middle, old] = ids as [string, string, string];
  const ofField = 'Raft';
  const raft = async (engine: Engine) => (await engine.search(ofField, 1))[0]!.id;
  const questions: Readonly<Record<string, (engine: Engine) => Promise<unknown>>> = {
    'load the graph': (engine) => engine.warmUp(),
    ...Object.fromEntries(
      ids.flatMap((id) => [
        [`ancestors of ${id}`, (engine: Engine) => engine.lineage({ ids: [id], direction: 'ancestors', depth: 3 })],
        [`descendants of ${id}`, (engine: Engine) => engine.lineage({ ids: [id], direction: 'descendants', depth: 3 })],
        [`family tree of ${id}`, (engine: Engine) => engine.stemma({ ids: [id], direction: 'ancestors' })],
      ]),
    ),
    'family tree of Raft': async (engine) => engine.stemma({ ids: [await raft(engine)], direction: 'ancestors' }),
    'prerequisites of Raft': async (engine) => engine.prerequisites({ of: (await engine.subjects(ofField))[0] }),
    'a plan for Paxos': async (engine) => engine.plan({ of: (await engine.subjects('Paxos'))[0] }),
    'papers like Raft': async (engine) => engine.similar({ of: (await engine.subjects(ofField))[0] }),
    'how an old paper led to a young one': (engine) => engine.paths({ from: old, to: young }),
    'who cites a paper': (engine) => engine.neighbours(middle, 'citations', { limit: 100 }),
    'a search': (engine) => engine.search('subject 12 paper', 50),
    'the field': (engine) => engine.field(),
    ...Object.fromEntries(
      exportFormats.map((format) => [
        `export as ${format}`,
        async (engine: Engine) => {
          const { papers: found } = await engine.lineage({ ids: [await raft(engine), middle], direction: 'ancestors' });
          return exportSelection(engine, { papers: found.map(({ paper }) => paper.id) }, format);
        },
      ]),
    ),
  };
  const isSame = await compare(questions, one, other, async (ask, engine) =>
    canonicalJson((await ask(engine)) ?? null),
  );
  await Promise.all([one.close(), other.close()]);
  return isSame;
}

/** Prints the time that each takes. @returns whether all results are equal */
async function compare<Part, Place>(
  parts: Readonly<Record<string, Part>>,
  sqlite: Place,
  neo4j: Place,
  resultOf: (part: Part, place: Place) => Promise<string>,
): Promise<boolean> {
  let isSame = true;
  for (const [name, part] of Object.entries(parts)) {
    const timed = async (place: Place) => {
      const started = performance.now();
      const result = await resultOf(part, place);
      return { result, seconds: ((performance.now() - started) / 1000).toFixed(2) };
    };
    const [a, b] = [await timed(sqlite), await timed(neo4j)];
    const verdict = a.result === b.result ? 'same' : 'DIFFERENT';
    if (a.result !== b.result) isSame = false;
    console.log(`${verdict.padEnd(10)} ${name.padEnd(40)} SQLite ${a.seconds} s, Neo4j ${b.seconds} s`);
  }
  return isSame;
}
