/** A small Neo4j database as JSON, with its constraints and indexes. Drivers must have `disableLosslessIntegers`. */
import { int, isDateTime } from 'neo4j-driver';

const column = async (driver, statement, parameters) =>
  (await driver.executeQuery(statement, parameters)).records.map((row) => row.get(0));
const ownIndexes = "SHOW INDEXES YIELD * WHERE type <> 'LOOKUP' AND owningConstraint IS NULL";

const schemaOf = async (driver) => [
  ...(await column(driver, 'SHOW CONSTRAINTS YIELD createStatement')),
  ...(await column(driver, `${ownIndexes} RETURN createStatement`)),
];

async function removeNodes(driver) {
  while ((await column(driver, 'MATCH (n) WITH n LIMIT 5000 DETACH DELETE n RETURN count(*)'))[0] > 0);
}

export async function resetDatabase(driver) {
  await removeNodes(driver);
  for (const name of await column(driver, 'SHOW CONSTRAINTS YIELD name'))
    await column(driver, `DROP CONSTRAINT ${name}`);
  for (const name of await column(driver, `${ownIndexes} RETURN name`)) await column(driver, `DROP INDEX ${name}`);
}

export async function dumpDatabase(driver) {
  const dump = {
    schema: await schemaOf(driver),
    nodes: await column(driver, 'MATCH (n) RETURN [id(n), labels(n), properties(n)] ORDER BY id(n)'),
    relationships: await column(
      driver,
      'MATCH (a)-[r]->(b) RETURN [id(a), id(b), type(r), properties(r)] ORDER BY id(r)',
    ),
  };
  return JSON.parse(JSON.stringify(dump, (_, value) => (isDateTime(value) ? String(value) : value)));
}

export async function loadDatabase(driver, dump) {
  const { schema, nodes, relationships } = JSON.parse(JSON.stringify(dump), (_, value) =>
    Number.isInteger(value) ? int(value) : value,
  );
  // Keep a schema that is the same: after a change of it, the server plans every statement again.
  if (String(await schemaOf(driver)) === String(schema)) {
    await removeNodes(driver);
  } else {
    await resetDatabase(driver);
    for (const statement of schema) await column(driver, statement);
  }
  const created = await column(
    driver,
    'UNWIND $nodes AS row CREATE (n:$(row[1])) SET n = row[2] RETURN [row[0], elementId(n)]',
    { nodes },
  );
  await column(
    driver,
    `UNWIND $relationships AS row MATCH (a), (b) WHERE elementId(a) = $ids[toString(row[0])] AND elementId(b) = $ids[toString(row[1])]
     CREATE (a)-[r:$(row[2])]->(b) SET r = row[3]`,
    { relationships, ids: Object.fromEntries(created) },
  );
  await column(driver, 'CALL db.awaitIndexes(60)');
}
