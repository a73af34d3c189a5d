/** What to read before a paper, or before a topic (toward older), and why each. */
import type { PrerequisitesAnswer, PrerequisitesQuery, Reasons } from '../../../answers/reading.ts';
import type { CitationGraph } from '../../../lineage/arrays/citation-graph.ts';
import { rowHolds } from '../../../lineage/arrays/compressed-rows.ts';
import { walkRows } from '../../../lineage/arrays/walk-rows.ts';
import { withFoundations } from '../../../lineage/study/paper-foundations.ts';
import { explain, type Why } from '../../../lineage/study/prerequisites-why.ts';
import { beforeTopic } from '../../../lineage/study/topic-choice.ts';
import { distinctBy } from '../../../model/arrays.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import { type LoadedGraph, scopeIfAny } from '../../memory/loaded-graph.ts';
import { onlyPaper, subjectTopic } from '../../names/topic-papers.ts';
import { completenessOf } from '../../papers/completeness.ts';
import { NumberedPapers } from '../../papers/numbered-papers.ts';
import { byYearThenId } from '../../papers/paper-order.ts';
import { relatedPapers, relevance } from '../released/fields.ts';
import { StudyReasons } from './why-study.ts';

/** Papers that stand for a topic in the reasons. */
const typical = 5;

export async function prerequisitesOf(
  store: GraphStore,
  loaded: LoadedGraph,
  query: PrerequisitesQuery,
): Promise<PrerequisitesAnswer> {
  const { graph } = loaded;
  const facts = await loaded.facts([]);
  const topic = await subjectTopic(store, loaded, query.of);
  const goal = onlyPaper(topic);
  const { limit } = query;
  const chosen =
    goal === null
      ? beforeTopic(graph, facts, topic, limit)
      : withFoundations(graph, facts, goal, { limit }).slice(0, limit);
  const roots = [...topic.members]
    .sort((a, b) => b[1] - a[1] || a[0] - b[0])
    .slice(0, typical)
    .map(([paper]) => paper);
  const numbers = chosen.map(({ paper }) => paper);
  const why = explain(graph, roots, numbers);
  const papers = await NumberedPapers.fetch(store, loaded, [
    ...roots,
    ...why.flatMap(papersOf),
    ...chosen.flatMap(({ paper, insteadOf }) => [paper, ...(insteadOf === undefined ? [] : [insteadOf])]),
  ]);
  const says = await StudyReasons.load(store, papers, facts, { goal, chosen, topic });
  const support = supportAmong(graph, numbers);
  const related = relatedPapers(graph, roots, numbers, query.relatedLimit);
  const beside = await NumberedPapers.fetch(store, loaded, related);
  const scores = chosen.map(({ worth }) => worth).sort((a, b) => b - a);
  return {
    query: { ...query, ids: papers.ids(roots) },
    basis: goal === null ? 'topic' : 'references',
    roots: roots.map((number) => papers.paper(number)),
    prerequisites: chosen.map(({ paper, insteadOf }, at) => ({
      paper: papers.paper(paper),
      says: says.of(paper),
      ...(insteadOf === undefined ? {} : { insteadOf: papers.id(insteadOf) }),
      relevance: relevance(graph, roots, paper),
      final: scores[at]!,
      support: { citing: support.get(paper)!, among: numbers.length - 1 },
      why: withIds(why[at]!, papers),
    })),
    related: related
      .map((paper) => ({ paper: beside.paper(paper), relevance: relevance(graph, roots, paper) }))
      .sort((a, b) => b.relevance - a.relevance),
    papers: distinctBy([...papers.all(), ...beside.all()], ({ id }) => id).sort(byYearThenId),
    completeness: completenessOf(papers.all()),
    ...scopeIfAny(loaded),
  };
}

function supportAmong(graph: CitationGraph, papers: readonly number[]): Map<number, number> {
  const rows = walkRows(graph, 'citations', 'lineage');
  return new Map(
    papers.map((paper) => [paper, papers.filter((citing) => citing > paper && rowHolds(rows, paper, citing)).length]),
  );
}

function papersOf({ path, citedByReferences, coCitation }: Why): number[] {
  return [...path, ...citedByReferences.examples, ...coCitation.examples];
}

function withIds({ path, citedByReferences, coCitation, ...rest }: Why, papers: NumberedPapers): Reasons {
  return {
    ...rest,
    path: papers.ids(path),
    citedByReferences: { ...citedByReferences, examples: papers.ids(citedByReferences.examples) },
    coCitation: { ...coCitation, examples: papers.ids(coCitation.examples) },
  };
}
