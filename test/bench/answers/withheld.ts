/** Measures trees and plans of the bundled field against its model-labelled links of descent, with evidence withheld. */
import { treeQuestion } from '../../../graph/catalog/lineage-questions.ts';
import { readHeldGraph } from '../../../graph/engine/memory/held-graph.ts';
import { toFacts } from '../../../graph/engine/memory/load-facts.ts';
import type { LoadedGraph } from '../../../graph/engine/memory/loaded-graph.ts';
import { stemmaOf } from '../../../graph/engine/queries/stemma.ts';
import { planFor } from '../../../graph/engine/queries/study/plan.ts';
import { timesCited } from '../../../graph/lineage/arrays/citation-graph.ts';
import { descentKinds } from '../../../graph/lineage/facts/citation-strength.ts';
import type { Citation } from '../../../graph/model/citation.ts';
import type { GraphStore } from '../../../graph/store/graph-store.ts';
import { mean } from './figures.ts';
import { knownPapers } from './known-papers.ts';

/** `metadata`: titles, authors and citations. `mentions`: also what a PDF gives. Neither has notes, short names or labels. */
export type Evidence = 'metadata' | 'mentions';

export interface DescentFigures {
  readonly links: number;
  /** Share of links whose newer paper is shown in the older one's tree. */
  readonly inTree: number;
  /** Share of links that are a branch of that tree. */
  readonly asBranch: number;
  /** Share of links whose older paper is in the newer one's plan. */
  readonly inPlan: number;
  /** Mean number of papers before the goal. */
  readonly planSize: number;
}

/** @param labelled the citations with labels, if the store has none itself */
export async function findDescent(
  store: GraphStore,
  evidence: Evidence,
  labelled?: readonly Citation[],
): Promise<DescentFigures> {
  const citations = await all(store.influences());
  const links = (labelled ?? citations).filter(({ how }) => how !== undefined && descentKinds.has(how));
  const loaded = await withheldGraph(store, evidence === 'mentions' ? citations : []);
  const parents = new Map<string, ReadonlyMap<string, string | null>>();
  for (const id of new Set(links.map(({ cited }) => cited))) {
    const tree = await stemmaOf(store, loaded, {
      ...treeQuestion.defaults,
      ids: [id],
      direction: 'descendants',
      open: [],
    });
    parents.set(id, new Map(tree.papers.map(({ paper, parent }) => [paper.id, parent])));
  }
  const plans = new Map<string, string[]>();
  for (const id of new Set(links.map(({ citing }) => citing))) {
    const { stages } = await planFor(store, loaded, { of: { kind: 'paper', text: id, papers: [id] } });
    const ids = stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id));
    plans.set(id, ids);
  }
  const share = (isFound: (link: Citation) => boolean) => links.filter(isFound).length / links.length;
  return {
    links: links.length,
    inTree: share(({ citing, cited }) => parents.get(cited)!.has(citing)),
    asBranch: share(({ citing, cited }) => parents.get(cited)!.get(citing) === cited),
    inPlan: share(({ citing, cited }) => plans.get(citing)!.includes(cited)),
    planSize: mean([...plans.values()].map(({ length }) => length - 1)),
  };
}

async function withheldGraph(store: GraphStore, citations: readonly Citation[]): Promise<LoadedGraph> {
  const { graph, version } = await readHeldGraph(store, await store.version());
  const papers = (await all(store.allPapers())).map(({ notes: _, ...paper }) => ({ ...paper, shortNames: [] }));
  const unlabelled = citations.map(({ how: _, ...citation }) => citation);
  const known = await knownPapers(graph, papers, unlabelled);
  const facts = toFacts(graph, known);
  const citationCount = (paper: number): number => timesCited(graph, paper);
  const names = async () => ({ ...known.names, notes: known.notes, ids: graph.ids, citationCount });
  return { graph, version, citationCount, facts: async () => facts, names, scope: null };
}

async function all<T>(batches: AsyncIterable<readonly T[]>): Promise<T[]> {
  const items: T[] = [];
  for await (const batch of batches) items.push(...batch);
  return items;
}
