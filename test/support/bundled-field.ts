/**
 * A store with the papers of the bundled bibliographies, what two or more of them cite, a few topics and a list: names as
 * they are in a real graph, without the work of an ingest.
 */
import { fold } from '../../graph/index.ts';
import { identifierKeys } from '../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../graph/model/paper.ts';
import type { GraphStore } from '../../graph/store/graph-store.ts';
import { bundledPapers } from '../unit/data/bundled-files.ts';
import { citation, graphList, listLine, storedPaper } from './store-fixtures.ts';
import { temporaryStoreForAll } from './temporary-store.ts';

const topics: Readonly<Record<string, readonly string[]>> = {
  consensus: [
    'part-time-parliament-1998',
    'raft-2014',
    'paxos-made-simple-2001',
    'flp-1985',
    'viewstamped-replication-1988',
  ],
  'Byzantine faults': ['byzantine-generals-1982', 'pbft-1999', 'hotstuff-2019'],
  'stream processing': ['millwheel', 'flink', 'dataflow-model'],
  transactions: ['spanner', 'calvin', 'percolator'],
  'gossip and membership': ['epidemic-1987', 'swim-2002'],
  CRDTs: ['crdts-2011', 'json-crdt-2017'],
};

export async function bundledField(): Promise<GraphStore> {
  const full = bundledPapers.map(toStored);
  const byTitle = new Map(full.map((paper) => [fold(paper.title), paper.id]));
  const stubs = new Map<string, StoredPaper & { citedBy: number }>();
  for (const { references } of bundledPapers) {
    for (const { title, authors = [], year = null } of references) {
      const key = fold(title ?? '');
      if (key === '' || byTitle.has(key)) continue;
      const stub = stubs.get(key) ?? {
        ...storedPaper(`stub:${key.replaceAll(' ', '-')}`, {
          title: title!,
          year,
          authors: authors.map((name) => ({ name })),
          status: 'stub',
        }),
        citedBy: 0,
      };
      stubs.set(key, { ...stub, citedBy: stub.citedBy + 1 });
    }
  }
  const cited = [...stubs].filter(([, { citedBy }]) => citedBy > 1);
  for (const [key, { id }] of cited) byTitle.set(key, id);
  const citations = bundledPapers.flatMap(({ references }, at) => {
    const ids = new Set(references.flatMap(({ title }) => byTitle.get(fold(title ?? '')) ?? []));
    return [...ids].filter((id) => id !== full[at]!.id).map((id) => citation(full[at]!.id, id));
  });
  const store = await temporaryStoreForAll();
  const list = { ...graphList('distributed-systems'), title: 'Distributed systems' };
  const entries = full.slice(0, 20).map(({ id }, at) => listLine(at + 1, [id], { section: ['Papers'] }));
  const papers = [...full, ...cited.map(([, { citedBy: _, ...stub }]) => stub)];
  await store.apply({ papers, citations, lists: [{ list, entries }] });
  return store;
}

function toStored({
  key,
  title,
  authors,
  year,
  identifiers = {},
  shortNames = [],
}: (typeof bundledPapers)[number]): StoredPaper {
  const [id = `title:${key}`] = identifierKeys(identifiers);
  const ownTopics = Object.entries(topics).flatMap(([topic, keys]) => (keys.includes(key) ? [topic] : []));
  return storedPaper(id, {
    title,
    shortNames,
    year: year ?? null,
    authors: authors.map((name) => ({ name })),
    identifiers,
    ...(ownTopics.length === 0 ? {} : { notes: { topics: ownTopics } }),
  });
}

/** A list that names some papers of the bundled collection: a thousand references to merge and more, without the time that all take. */
export function listOfBundled(papers: number): string {
  const lines = bundledPapers.slice(-papers).map(({ title }) => `- ${title}`);
  return `# Bundled\n\n## Papers\n${lines.join('\n')}\n`;
}
