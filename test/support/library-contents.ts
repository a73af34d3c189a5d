/** Everything that a library and its graph hold, but for times, counters, citation keys and former ids, which depend on the order of arrival. */
import type { Stores } from '../../ingest/library/stores.ts';
import { collect } from './store-fixtures.ts';

export async function contentsOf({ library, graph }: Stores) {
  const papers = await collect(graph.allPapers());
  const isPresent = (alias: string) => library.formerIds.present([alias]).size === 0;
  return {
    papers: papers.map(({ citationKey: _, ...paper }) => paper),
    citations: await collect(graph.allCitations()),
    aliases: await Promise.all(papers.map(async ({ id }) => [id, (await graph.aliasesOf(id)).filter(isPresent)])),
    records: papers.flatMap(({ id }) => library.papers.recordsOf(id)),
    references: papers.flatMap(({ id }) => library.papers.referencesOf(id)),
    lists: library.lists.all().map(({ id }) => library.lists.find(id)!),
    shown: await Promise.all((await graph.lists()).map(({ id }) => graph.list(id))),
  };
}
