/** Papers that are cited together with this one, or those of a topic, and that cite the same; neither older nor newer by rule. */
import type { SimilarAnswer } from '../../answers/reading.ts';
import type { Subject } from '../../answers/study.ts';
import { similarPapers } from '../../lineage/similarity/similar-papers.ts';
import { similarToSeveral } from '../../lineage/similarity/similar-to-several.ts';
import { topicSeeds } from '../../lineage/topics/topic-seeds.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, scopeIfAny } from '../memory/loaded-graph.ts';
import { subjectTopic } from '../names/topic-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';

export async function similarTo(
  store: GraphStore,
  loaded: LoadedGraph,
  { of, limit, except = [] }: { readonly of: Subject; readonly limit: number; readonly except?: readonly string[] },
): Promise<SimilarAnswer> {
  const { graph } = loaded;
  const topic = await subjectTopic(store, loaded, of);
  const members = topic.isCurated
    ? [...topic.members].sort((a, b) => b[1] - a[1] || a[0] - b[0])
    : topicSeeds(graph, topic);
  const root = members[0]![0];
  const leftOut = new Set(except.map((id) => graph.ids.numberOf(id)));
  const ranked =
    members.length === 1
      ? similarPapers(graph, root, { limit: limit + leftOut.size })
      : similarToSeveral(graph, (await loaded.facts([])).contents, members, limit + leftOut.size);
  const found = ranked.filter(({ paper }) => !leftOut.has(paper)).slice(0, limit);
  const papers = await NumberedPapers.fetch(store, loaded, [root, ...found.map(({ paper }) => paper)]);
  const all = papers.all();
  return {
    of,
    root: papers.paper(root),
    papers: found.map(({ paper, ...rest }) => ({ paper: papers.paper(paper), ...rest })),
    citations: await store.citationsAmong(all.map((paper) => paper.id)),
    completeness: completenessOf(all),
    ...scopeIfAny(loaded),
  };
}
