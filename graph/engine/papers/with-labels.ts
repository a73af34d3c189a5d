/** Adds `label` to the papers of an answer whose usual label other papers of the graph share. */
import type { Paper } from '../../answers/paper.ts';
import { labelOf } from '../../model/paper-label.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { type LabelIndex, uniqueLabels } from '../names/unique-labels.ts';

/** Adds none on a scope, which does not know the other papers. */
export async function withLabels<P extends Paper>(loaded: LoadedGraph, papers: readonly P[]): Promise<readonly P[]> {
  if (loaded.scope !== null) return papers;
  const numbers = papers.map(({ id }) => loaded.graph.ids.numberOf(id) ?? -1);
  const plain = new Map(papers.map((paper, at) => [numbers[at]!, labelOf(paper)]));
  plain.delete(-1);
  const labels = uniqueLabels(await labelIndex(loaded), plain);
  return papers.map((paper, at) => {
    const label = labels.get(numbers[at]!);
    return label === plain.get(numbers[at]!) ? paper : { ...paper, label };
  });
}

export async function labelIndex({ graph, facts, names }: LoadedGraph): Promise<LabelIndex> {
  const { labels, bylines, topics } = await facts([]);
  return { graph, labels, bylines, topics, shortNames: (await names()).shortNames };
}
