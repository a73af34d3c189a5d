/** The systems that come with Stemma, their papers under the ids that they have in this graph. */

import { papersWithWords, type WordIndex } from '../../lineage/facts/title-words.ts';
import { tally } from '../../model/group-by.ts';
import type { System } from '../../model/system.ts';
import { distinctWords } from '../../model/words.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { nextTurn } from '../memory/next-turn.ts';
import { paperTitled } from './search.ts';

/**
 * Links to papers that the graph does not have stay as they are: by title.
 * @param index of the whole graph; spares the search for titles that no paper can have
 */
export async function knownSystems(
  store: GraphStore,
  systems: readonly System[],
  index?: WordIndex,
): Promise<System[]> {
  const ids = new Set(systems.map(({ id }) => id));
  const named = new Set(
    systems.flatMap(({ paper, from, partition }) =>
      [paper ?? [], from.map(({ to }) => to), partition?.of ?? []].flat(),
    ),
  );
  const papers = [...named].filter((name) => !ids.has(name));
  const isLacking = (title: string) =>
    index !== undefined && distinctWords(title).length > 0 && papersWithWords(index, title).length === 0;
  const found = new Map(await store.resolve(papers));
  for (const title of papers) {
    if (found.has(title) || isLacking(title)) continue;
    await nextTurn();
    const paper = await paperTitled(store, title);
    if (paper !== undefined) found.set(title, paper.id);
  }
  const idOf = (name: string): string => found.get(name) ?? name;
  return systems.map((system) => ({
    ...system,
    ...(system.paper === undefined ? {} : { paper: idOf(system.paper) }),
    ...(system.partition === undefined ? {} : { partition: { ...system.partition, of: idOf(system.partition.of) } }),
    from: system.from.map((link) => ({ ...link, to: idOf(link.to) })),
  }));
}

/** How many systems were built on each paper, or on the system that it describes, by id. */
export function systemsByPaper(systems: readonly System[]): ReadonlyMap<string, number> {
  const described = new Map(systems.flatMap(({ id, paper }) => (paper === undefined ? [] : [[id, paper] as const])));
  return tally(systems.flatMap(({ from }) => [...new Set(from.map(({ to }) => described.get(to) ?? to))]));
}
