/** Brings what is held of a graph up to date with the papers that changed, instead of reading all papers again. */

import { type CitationGraph, citersOf } from '../../lineage/arrays/citation-graph.ts';
import { rowHolds } from '../../lineage/arrays/compressed-rows.ts';
import { CitationStrength } from '../../lineage/facts/citation-strength.ts';
import { changeGraph } from '../../lineage/loading/change-graph.ts';
import type { Expansion, GraphStore } from '../../store/graph-store.ts';
import { changedFacts } from './changed-facts.ts';
import type { HeldGraph } from './held-graph.ts';
import { addStrengths, describePapers } from './load-facts.ts';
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
  const change = {
    touched: new Set(ids.flatMap((id) => former.ids.numberOf(id) ?? [])),
    papers: papers.map(({ id, year, publishedOn, status }) => ({ id, year, publishedOn, stub: status === 'stub' })),
    citations: [...references, ...citations],
  };
  const { graph, renumbering } = await inTurns(changeGraph(former, change));
  // When two papers are merged, citations move to the other one although the citing papers did not change.
  const gone = ids.flatMap((id) => (found.get(id)?.id === id ? [] : (former.ids.numberOf(id) ?? [])));
  const citedGone = new Set(
    gone.flatMap((paper) => Array.from(citersOf(former, paper), (citing) => former.ids.at(citing))),
  );
  const arrived = citations.filter((citation) => citedGone.has(citation.citing) || !isHeld(former, citation));
  const ends = [...references, ...arrived].flatMap(({ citing, cited }) => [citing, cited]);
  const strength = new CitationStrength(graph);
  addStrengths(strength, graph, await store.citationsAmong([...new Set(ends)]));
  const changed = new Map([...change.touched].map((paper) => [paper, graph.ids.numberOf(former.ids.at(paper)) ?? -1]));
  const numberOf = (paper: number) =>
    renumbering.numberOf[paper]! < 0 ? changed.get(paper)! : renumbering.numberOf[paper]!;
  strength.addFrom(new CitationStrength(former, held.known.strength), renumbering.numberOf, numberOf);
  await nextTurn();
  const fresh = describePapers(renumbering.fresh.map((paper) => found.get(graph.ids.at(paper))!));
  const described = await inTurns(changedFacts(held.known, fresh, renumbering));
  return { ...held, graph, known: { ...described, strength: strength.arrays }, version, mark };
}

/** Whether no paper of these arrays was removed from the store or merged since. False when the store cannot tell. */
export async function hasAllPapers(
  store: GraphStore,
  { graph, version }: Pick<HeldGraph, 'graph' | 'version'>,
): Promise<boolean> {
  if ((await store.version()) === version) return true;
  const held = (await store.changedSince(version))?.filter((id) => graph.ids.numberOf(id) !== undefined);
  if (held === undefined) return false;
  const now = await store.resolve(held);
  return held.every((id) => now.get(id) === id);
}

function isHeld(graph: CitationGraph, { citing, cited }: Expansion['citations'][number]): boolean {
  const [newer, older] = [graph.ids.numberOf(citing), graph.ids.numberOf(cited)];
  const rows = { offsets: graph.referenceOffsets, targets: graph.referenceTargets };
  return newer !== undefined && older !== undefined && rowHolds(rows, newer, older);
}
