/** Files for Neo4j's own importer give the graph that the store writes itself, node by node. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Driver } from 'neo4j-driver';
import { expect, inject, it } from 'vitest';
import type { GraphChanges } from '../../graph/store/graph-store.ts';
import { openNeo4jStore } from '../../graph/store/neo4j/neo4j-store.ts';
import { openStore, writeImportFiles } from '../../graph/store/open-store.ts';
import { smallGraph } from '../support/neo4j/small-graph.ts';
import { connect, emptyGraph, type Neo4jAddress, startNeo4j } from '../support/neo4j-server.ts';
import { citation, graphList, listLine, storedPaper } from '../support/store-fixtures.ts';

const odd = storedPaper('doi:10.1/odd', {
  title: 'Quotes "inside", commas,\nand a second line',
  authors: [{ name: 'Ann "O" Nym' }, { name: 'Bo; Berg', orcid: '0000-0001' }, { name: 'L. Lamport' }],
  abstract: '',
  print: { volume: '3', pages: '1–9' },
  notes: { adds: 'nothing', topics: ['a, b', 'c;d'], level: 2, pages: 9, read: ['https://e.org/a?b=1,2'] },
  retracted: true,
});
const link = { url: 'https://e.org/"x"', role: 'pdf', text: 'a, "b"' } as const;
const changes: GraphChanges = {
  ...smallGraph,
  papers: [...smallGraph.papers!, odd],
  citations: [
    ...smallGraph.citations!,
    { ...citation(odd.id, smallGraph.papers![0]!.id), mentions: 3, where: ['design', 'other'], influential: false },
  ],
  lists: [
    ...smallGraph.lists!,
    {
      list: graphList('nested'),
      entries: [
        listLine(1, [odd.id, 'doi:10.1/unknown'], { key: 'above', links: [link, link] }),
        listLine(2, [], { key: 'below', parent: 'above', section: ['A, "B"'] }),
      ],
    },
  ],
  origin: { library: 'test', change: 7 },
};

/** Every node and relationship with its properties, without the server's own ids and the counter and notes of changes. */
async function everything(driver: Driver): Promise<string[]> {
  const { records } = await driver.executeQuery(`
    MATCH (n) RETURN labels(n)[0] AS what, n {.*, version: null, changedPapers: null, changedCounts: null, changedUpTo: null, marks: null} AS own,
      null AS start, null AS end
    UNION ALL MATCH (a)-[r]->(b) RETURN type(r) AS what, r {.*} AS own, a {.*, version: null} AS start, b {.*, version: null} AS end`);
  // The importer leaves out what is empty; it reads the same.
  const isKept = (value: unknown) => !(Array.isArray(value) && value.length === 0);
  const sorted = (key: string, value: unknown) =>
    key !== '' && typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(
          Object.entries(value)
            .filter(([, member]) => isKept(member))
            .sort(),
        )
      : value;
  return records.map((row) => JSON.stringify(row.toObject(), sorted)).sort();
}

async function stored(address: Neo4jAddress): Promise<string[]> {
  const driver = connect(address);
  try {
    return await everything(driver);
  } finally {
    await driver.close();
  }
}

it('an import of the files gives the graph that the store writes itself, with its indexes', {
  timeout: 600_000,
}, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'stemma-import-'));
  const address = inject('neo4j');
  const admin = connect(address);
  await emptyGraph(admin);
  await admin.close();
  const written = await openNeo4jStore(address);
  const file = await openStore(join(folder, 'stemma.db'));
  await written.apply(changes);
  await file.apply(changes);
  const { options, papers, citations } = await writeImportFiles(file, join(folder, 'files'));
  expect({ papers, citations }).toEqual({ papers: 6, citations: 6 });
  const server = await startNeo4j({ importing: options });
  try {
    const imported = await openNeo4jStore(server);
    expect(await stored(server)).toEqual(await stored(address));
    expect(await imported.origin()).toEqual(changes.origin);
    expect(await imported.searchCandidates(['parliament'], { mode: 'all', limit: 5 })).toHaveLength(1);
    await imported.close();
  } finally {
    await server.stop();
    await written.close();
    await file.close();
    await rm(folder, { recursive: true });
  }
});
