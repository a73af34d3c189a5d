/** Brings what is held of a graph up to date with the papers that changed, instead of reading all papers again. */

import { type CitationGraph, citersOf } from '../../lineage/arrays/citation-graph.ts';
import { rowHolds } from '../../lineage/arrays/compressed-rows.ts';
import { type BuiltGraph, buildSteps } from '../../lineage/loading/build-graph.ts';
import { changedTopology } from '../../lineage/loading/changed-topology.ts';
import type { Expansion, GraphStore } from '../../store/graph-store.ts';
import { changedFacts, type Renumbering } from './changed-facts.ts';
import type { HeldGraph } from './held-graph.ts';
import { collectedFacts } from './load-facts.ts';
import { inTurns, nextTurn } from './next-turn.ts';

/** Where more papers changed, and a larger part of all, everything is read as fast. */
const manyChanged = { papers: 1000, part: 1 / 5 } as const;
const all = { limit: 0xffffffff };

/** Returns null if the whole store has to be read. @param version of the store now */
export async function followChanges(store: GraphStore, held: HeldGraph, version: number): Promise<HeldGraph | null> {
  const former = held.graph;
  const ids = await store.changedSince(held.version);
  if (ids === null || ids.length > Math.max(manyChanged.papers, manyChanged.part * former.paperCount)) return null;
  const mark = await store.markOf(version);
  if (ids.length === 0) return { ...held, version, mark };
  const found = await store.papers(ids);
  // What an alias leads to is not the paper that was named.
  const papers = ids.flatMap((id) => (found.get(id)?.id === id ? [found.get(id)!] : []));
  const there = papers.map(({ id }) => id);
  const { citations: references } = await store.expand(there, 'references', all);
  const { citations } = await store.expand(there, 'citations', all);
  await nextTurn();
  const { topology, stayed } = changedTopology(former, {
    touched: new Set(ids.flatMap((id) => former.ids.numberOf(id) ?? [])),
    papers: papers.map(({ id, year, publishedOn, status }) => ({ id, year, publishedOn, stub: status === 'stub' })),
    citations: [...references, ...citations],
  });
  await nextTurn();
  const built = await inTurns(buildSteps(topology));
  // When two papers are merged, citations move to the other one although the citing papers did not change.
  const gone = ids.flatMap((id) => (found.get(id)?.id === id ? [] : (former.ids.numberOf(id) ?? [])));
  const citedGone = new Set(
    gone.flatMap((paper) => Array.from(citersOf(former, paper), (citing) => former.ids.at(citing))),
  );
  const arrived = citations.filter((citation) => citedGone.has(citation.citing) || !isHeld(former, citation));
  const ends = [...references, ...arrived].flatMap(({ citing, cited }) => [citing, cited]);
  await nextTurn();
  const fresh = collectedFacts(built.graph, papers, await store.citationsAmong([...new Set(ends)]));
  await nextTurn();
  const known = await inTurns(changedFacts(held.known, fresh, renumbering(former, built, stayed, ids)));
  return { ...held, graph: built.graph, known, version, mark };
}

function renumbering(
  former: CitationGraph,
  { graph, order }: BuiltGraph,
  stayed: Uint32Array,
  changed: readonly string[],
): Renumbering {
  const numberOf = new Int32Array(former.paperCount).fill(-1);
  const formerOf = new Int32Array(order.length).fill(-1);
  for (let paper = 0; paper < order.length; paper++) {
    if (order[paper]! >= stayed.length) continue;
    formerOf[paper] = stayed[order[paper]!]!;
    numberOf[formerOf[paper]!] = paper;
  }
  for (const id of changed) {
    const before = former.ids.numberOf(id);
    if (before !== undefined) numberOf[before] = graph.ids.numberOf(id) ?? -1;
  }
  return { former, graph, numberOf, formerOf };
}

function isHeld(graph: CitationGraph, { citing, cited }: Expansion['citations'][number]): boolean {
  const [newer, older] = [graph.ids.numberOf(citing), graph.ids.numberOf(cited)];
  const rows = { offsets: graph.referenceOffsets, targets: graph.referenceTargets };
  return newer !== undefined && older !== undefined && rowHolds(rows, newer, older);
}
