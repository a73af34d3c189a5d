/** Brings what is held of a graph up to date with the papers that changed, instead of reading all papers again. */
import { buildFromTopology } from '../lineage/build-graph.ts';
import { changedTopology } from '../lineage/changed-topology.ts';
import type { CitationGraph } from '../lineage/citation-graph.ts';
import { rowHolds } from '../lineage/compressed-rows.ts';
import { type PaperNumbers, paperNumbers } from '../lineage/paper-numbers.ts';
import type { Expansion, GraphStore } from '../store/graph-store.ts';
import { changedFacts, type Renumbering } from './changed-facts.ts';
import { collectedFacts, type KnownPapers } from './load-facts.ts';
import { nextTurn } from './next-turn.ts';

export interface HeldGraph {
  readonly graph: CitationGraph;
  readonly version: number;
  readonly numberOf: PaperNumbers;
}

export interface FollowedGraph extends Omit<HeldGraph, 'version'> {
  /** What is known of its papers, from what was known of the former ones. */
  readonly followFacts: (known: KnownPapers) => Promise<KnownPapers>;
}

/** Where more papers changed, and a larger part of all, everything is read as fast. */
const manyChanged = { papers: 1000, part: 1 / 5 } as const;
const all = { limit: 0xffffffff };

/** null: everything has to be read. */
export async function followChanges(store: GraphStore, held: HeldGraph): Promise<FollowedGraph | null> {
  const ids = await store.changedSince(held.version);
  if (ids === null) return null;
  if (ids.length > Math.max(manyChanged.papers, manyChanged.part * held.graph.paperCount)) return null;
  if (ids.length === 0) return { ...held, followFacts: async (known) => known };
  const found = await store.papers(ids);
  // What an alias leads to is not the paper that was named.
  const papers = ids.flatMap((id) => (found.get(id)?.id === id ? [found.get(id)!] : []));
  const there = papers.map(({ id }) => id);
  const { citations: references } = await store.expand(there, 'references', all);
  const { citations } = await store.expand(there, 'citations', all);
  await nextTurn();
  const { topology, stayed } = changedTopology(held.graph, (id) => held.numberOf.get(id), {
    touched: new Set(ids.flatMap((id) => held.numberOf.get(id) ?? [])),
    papers: papers.map(({ id, year, publishedOn, status }) => ({ id, year, publishedOn, stub: status === 'stub' })),
    citations: [...references, ...citations],
  });
  await nextTurn();
  const { graph, order } = buildFromTopology(topology);
  await nextTurn();
  if (await isEditedByHand(store, graph)) return null;
  const numberOf = paperNumbers(graph.ids);
  const followFacts = async (known: KnownPapers): Promise<KnownPapers> => {
    // Those of a paper that was joined with another lead to that one now, though nothing else of the citing papers changed.
    const arrived = citations.filter((citation) => !isHeld(held, citation));
    const ends = [...references, ...arrived].flatMap(({ citing, cited }) => [citing, cited]);
    const fresh = collectedFacts(graph, numberOf, papers, await store.citationsAmong([...new Set(ends)]));
    await nextTurn();
    return changedFacts(known, fresh, {
      former: held.graph,
      graph,
      ...renumbering(held, { order, stayed, changed: ids, numberOf }),
    });
  };
  return { graph, numberOf, followFacts };
}

/** Compares the counts, because `changedSince` does not report edits made in Neo4j Browser. */
async function isEditedByHand(store: GraphStore, { paperCount, citationCount }: CitationGraph): Promise<boolean> {
  if (store.kind !== 'neo4j') return false;
  const { papers, citations } = await store.size();
  return papers !== paperCount || citations !== citationCount;
}

function renumbering(
  held: HeldGraph,
  now: Pick<HeldGraph, 'numberOf'> & {
    readonly order: Uint32Array;
    readonly stayed: Uint32Array;
    readonly changed: readonly string[];
  },
): Pick<Renumbering, 'numberOf' | 'formerOf'> {
  const numberOf = new Int32Array(held.graph.paperCount).fill(-1);
  const formerOf = new Int32Array(now.order.length).fill(-1);
  for (let paper = 0; paper < formerOf.length; paper++) {
    const former = now.stayed[now.order[paper]!];
    if (former === undefined) continue;
    formerOf[paper] = former;
    numberOf[former] = paper;
  }
  for (const id of now.changed) {
    const former = held.numberOf.get(id);
    if (former !== undefined) numberOf[former] = now.numberOf.get(id) ?? -1;
  }
  return { numberOf, formerOf };
}

function isHeld({ graph, numberOf }: HeldGraph, { citing, cited }: Expansion['citations'][number]): boolean {
  const [newer, older] = [numberOf.get(citing), numberOf.get(cited)];
  const rows = { offsets: graph.referenceOffsets, targets: graph.referenceTargets };
  return newer !== undefined && older !== undefined && rowHolds(rows, newer, older);
}
