/**
 * Constraints, indexes and their version, which stands on the one `:Stemma` node. A graph can be filled again from its library at
 * any time, so one of another version is refused, not rewritten.
 */
import { StemmaError } from '../../model/errors.ts';
import type { GraphOrigin } from '../graph-store.ts';
import type { Asking } from './connection.ts';
import type { Properties } from './properties.ts';

/** Everything that Stemma writes; other nodes in the database are somebody else's. */
const labels = ['Paper', 'Author', 'Venue', 'Identifier', 'ReadingList', 'Section', 'Line', 'Link', 'System'];
const schemaVersion = 3;

/** Further labels of the first version, which kept the library's evidence in the graph. */
const formerLabels = ['Record', 'Reference', 'Alias', 'Entry', 'Job', 'Decision', 'Meta'];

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
 * @param replace whether a graph of another version goes, so that this one can be filled from the library
 * @throws StemmaError `store-newer`, `not-supported` for an older graph; `store-damaged` when the papers there are not Stemma's
 */
export async function prepareSchema(connection: Asking, replace: boolean): Promise<void> {
  const [found] = await connection.read(`OPTIONAL MATCH (s:Stemma {name: 'Stemma'})
    RETURN s.schema AS schema, s.imported IS NOT NULL AS imported, EXISTS { (:Meta {id: 'stemma'}) } AS former, EXISTS { (:Paper) } AS papers`);
  const version: number | null = found?.get('schema') ?? null;
  if (version === schemaVersion) return found?.get('imported') ? finishImport(connection) : undefined;
  const former: boolean = found?.get('former') || version !== null;
  const { location } = connection.server;
  if (former && !replace) throw otherVersion(location, version ?? 1);
  if (!former && found?.get('papers')) {
    throw new StemmaError('store-damaged', `${location} holds :Paper nodes that Stemma did not write.`, {
      hint: 'Use an empty database, or another one by STEMMA_NEO4J_DATABASE.',
    });
  }
  if (former) await removeFormer(connection);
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

async function removeFormer(connection: Asking): Promise<void> {
  const ours = [...formerLabels, ...labels, 'Stemma'];
  await removeNodes(connection, ours);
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
