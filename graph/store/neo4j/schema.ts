/** Constraints, indexes and their version, which is stored on the one `:Stemma` node. */
import { StemmaError } from '../../model/errors.ts';
import type { FormerGraph, UpgradeOptions } from '../former-graph.ts';
import type { GraphOrigin } from '../graph-store.ts';
import type { Asking } from './connection.ts';
import { formerAdditions, formerLabels, formerRows } from './former-rows.ts';
import type { Properties } from './properties.ts';

/** Everything that Stemma writes; other nodes in the database are somebody else's. */
const labels = ['Paper', 'Author', 'Venue', 'Identifier', 'ReadingList', 'Section', 'Line', 'Link', 'System'];
const schemaVersion = 3;

const unique = (label: string, property: string) =>
  `CREATE CONSTRAINT ${label.toLowerCase()}_${property} IF NOT EXISTS FOR (n:${label}) REQUIRE n.${property} IS UNIQUE`;
const index = (label: string, property: string, kind = '') =>
  `CREATE ${kind} INDEX ${label.toLowerCase()}_by_${property} IF NOT EXISTS FOR (n:${label}) ON (n.${property})`;

/** What writing looks things up by. Lists and systems are few enough to be found without. */
const constraints = [
  unique('Stemma', 'name'),
  unique('Paper', 'id'),
  unique('Venue', 'name'),
  unique('Identifier', 'id'),
  index('Author', 'key'),
  index('Link', 'url', 'TEXT'),
];

/** What questions and people look things up by. Made when the papers are there, they cost a quarter of what they cost before. */
const lookUps = [
  index('Paper', 'name'),
  index('Paper', 'title', 'TEXT'),
  index('Paper', 'year'),
  index('Author', 'name'),
  // The text is folded before it is stored; splitting at spaces alone keeps its words exactly as the queries have them.
  `CREATE FULLTEXT INDEX paper_text IF NOT EXISTS FOR (p:Paper) ON EACH [p.searchText]
   OPTIONS { indexConfig: { \`fulltext.analyzer\`: 'whitespace', \`fulltext.eventually_consistent\`: false } }`,
];

/**
 * @throws StemmaError `store-newer`, `not-supported` for an older graph; `store-damaged` when the papers there are not Stemma's
 */
export async function prepareSchema(connection: Asking, upgrade: UpgradeOptions): Promise<void> {
  const [found] = await connection.read(`OPTIONAL MATCH (s:Stemma {name: 'Stemma'})
    RETURN s.schema AS schema, s.imported IS NOT NULL AS imported, EXISTS { (:Meta {id: 'stemma'}) } AS former,
      COLLECT { MATCH (n:${labels.join('|')}) RETURN labels(n)[0] LIMIT 1 }[0] AS foreign`);
  const version: number | null = found?.get('schema') ?? null;
  if (version === schemaVersion) return found?.get('imported') ? finishImport(connection) : undefined;
  const { location } = connection.server;
  if (found?.get('former') && upgrade.migrate !== undefined) {
    if (upgrade.replace !== true) await refuseAdditions(connection);
    await upgrade.migrate(formerGraph(connection));
  } else if (found?.get('former') || version !== null) {
    if (upgrade.replace !== true) throw otherVersion(location, version ?? 1);
    await removeFormer(connection);
  } else if (found?.get('foreign')) {
    throw new StemmaError(
      'store-damaged',
      `${location} holds :${found.get('foreign')} nodes that Stemma did not write.`,
      {
        hint: 'Use an empty database, or another one by STEMMA_NEO4J_DATABASE.',
      },
    );
  }
  await makeIndexes(connection, constraints);
  await connection.write((transaction) =>
    transaction.run(
      `MERGE (s:Stemma {name: 'Stemma'}) ON CREATE SET s.version = 0 SET s.schema = toInteger($schemaVersion)`,
      { schemaVersion },
    ),
  );
}

/** The node of a graph that Neo4j's own importer fills, which makes no indexes. */
export function importedState(origin: GraphOrigin | null): Properties {
  return { name: 'Stemma', schema: schemaVersion, version: 1, imported: true, ...origin };
}

async function finishImport(connection: Asking): Promise<void> {
  await makeIndexes(connection, [...constraints, ...lookUps]);
  await connection.write((transaction) => transaction.run('MATCH (s:Stemma) REMOVE s.imported'));
}

/** Those that are there already stay. */
export function makeLookUps(connection: Asking): Promise<void> {
  return makeIndexes(connection, lookUps);
}

export async function dropLookUps(connection: Asking): Promise<void> {
  for (const statement of lookUps) {
    const name = /INDEX (\w+)/.exec(statement)![1];
    await connection.write((transaction) => transaction.run(`DROP INDEX ${name} IF EXISTS`));
  }
}

async function makeIndexes(connection: Asking, statements: readonly string[]): Promise<void> {
  for (const statement of statements) await connection.write((transaction) => transaction.run(statement));
  await connection.read('CALL db.awaitIndexes(300)');
}

function otherVersion(location: string, version: number): StemmaError {
  if (version > schemaVersion) {
    return new StemmaError('store-newer', `${location} was written by a newer Stemma (schema ${version}).`, {
      hint: `This one knows schema ${schemaVersion}; update it.`,
    });
  }
  return new StemmaError('not-supported', `${location} holds a graph of an earlier Stemma (schema ${version}).`, {
    hint: `It may be the only copy of its lists, and was left unchanged. To delete it: stemma copy ${location} --replace`,
  });
}

async function refuseAdditions(connection: Asking): Promise<void> {
  const additions = await formerAdditions(connection);
  if (additions.length === 0) return;
  const { location } = connection.server;
  throw new StemmaError(
    'not-supported',
    `${location} holds a graph of Stemma 0.1 with additions that a migration would delete: ${additions.join(', ')}.`,
    {
      hint: `Nothing was changed. Export what you need of them, then migrate the rest: stemma copy ${location} --replace`,
    },
  );
}

function formerGraph(connection: Asking): FormerGraph {
  const { location } = connection.server;
  const meta = "MATCH (m:Meta {id: 'stemma'})";
  return {
    location,
    state: async () => {
      const [row] = await connection.read(`${meta} RETURN coalesce(m.version, 0), m.savedIn`);
      return row === undefined ? null : { version: row.get(0), savedIn: row.get(1) };
    },
    rows: () => formerRows(connection),
    remove: async (saved) => {
      // The first SET takes the writers' lock. The higher schema makes version 0.1 refuse a half-removed graph.
      const mark = `${meta} SET m.turn = true REMOVE m.turn WITH m WHERE coalesce(m.version, 0) = $version
        SET m.savedIn = $savedIn, m.schema = ${schemaVersion} RETURN m`;
      const { records } = await connection.write((transaction) => transaction.run(mark, { ...saved }));
      if (records.length > 0) return removeFormer(connection);
      throw new StemmaError(
        'store-busy',
        `The graph at ${location} changed during the migration, and was not removed.`,
        {
          hint: 'Stop the old Stemma that writes to it, then try again.',
        },
      );
    },
  };
}

/** The node with the schema version goes last, so that an interrupted removal is resumed. */
async function removeFormer(connection: Asking): Promise<void> {
  const ours = [...formerLabels, 'Meta', 'Stemma'];
  await removeNodes(connection, formerLabels);
  // An index that belongs to a constraint goes with it.
  for (const [listed, kind] of [
    ['CONSTRAINTS', 'CONSTRAINT'],
    ['INDEXES', 'INDEX'],
  ]) {
    for (const row of await connection.read(`SHOW ${listed} YIELD name, labelsOrTypes`)) {
      const of: readonly string[] = row.get('labelsOrTypes') ?? [];
      if (!of.some((label) => ours.includes(label))) continue;
      await connection.write((transaction) => transaction.run(`DROP ${kind} \`${row.get('name')}\` IF EXISTS`));
    }
  }
  await removeNodes(connection, ['Stemma', "Meta {id: 'stemma'}"]);
}

/** Nodes of Stemma, in transactions of their own: the server's memory does not hold the removal of a large graph. */
export async function removeNodes(connection: Asking, of: readonly string[] = labels): Promise<void> {
  for (const label of of) {
    const statement = `MATCH (n:${label}) WITH n LIMIT 5000 DETACH DELETE n RETURN count(*) AS removed`;
    for (let removed = 1; removed > 0; ) {
      const { records } = await connection.write((transaction) => transaction.run(statement));
      removed = records[0]!.get('removed');
    }
  }
}
