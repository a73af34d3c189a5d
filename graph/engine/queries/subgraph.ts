/** The graph between some papers: they and every citation among them. */
import type { Subgraph } from '../../answers/paper.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { findPapers } from '../names/find-papers.ts';
import { byYearThenId } from '../papers/paper-order.ts';
import { toPaper } from '../papers/to-paper.ts';

/** @throws StemmaError `not-found` naming the ids that no paper has */
export async function subgraphOf(store: GraphStore, ids: readonly string[]): Promise<Subgraph> {
  const papers = await findPapers(store, ids);
  return {
    papers: papers.map((paper) => toPaper(paper, paper.counts)).sort(byYearThenId),
    citations: await store.citationsAmong(papers.map(({ id }) => id)),
  };
}
