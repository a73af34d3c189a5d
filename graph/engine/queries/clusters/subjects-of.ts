/** Which subjects one subject falls into: a topic, a section of a list, an author's work, or what lies around a paper. */
import type { Cluster, ClustersAnswer, ClustersQuery } from '../../../answers/clusters.ts';
import type { Subject } from '../../../answers/study.ts';
import { type CitationGraph, isStub } from '../../../lineage/arrays/citation-graph.ts';
import { rowOf, walkRows } from '../../../lineage/arrays/walk-rows.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import { subjectPapers } from '../../names/topic-papers.ts';
import { completenessOf } from '../../papers/completeness.ts';
import { NumberedPapers } from '../../papers/numbered-papers.ts';
import { type SubjectPart, subjectParts, withPapers } from './subject-parts.ts';

const maxPapers = 2000;
const keyPapers = 3;

export async function subjectsOf(
  store: GraphStore,
  loaded: LoadedGraph,
  query: ClustersQuery & { readonly of: Subject },
): Promise<ClustersAnswer> {
  const { graph } = loaded;
  const facts = await loaded.facts([]);
  const members = [...(await subjectPapers(store, loaded, query.of)).keys()];
  const papers = (members.length === 1 ? around(graph, facts, members[0]!) : members).slice(0, maxPapers);
  const fetched = await NumberedPapers.fetch(store, loaded, papers);
  const found = await subjectParts(store, loaded, facts, papers, query);
  const parts = found.parts.length > 1 ? found.parts : [undivided(loaded, query.of, papers)];
  const shown = parts.filter(({ papers: own }) => own.length >= query.smallest || parts.length === 1);
  const below = await Promise.all(shown.map((part) => subjectParts(store, loaded, facts, part.papers)));
  return {
    query,
    quality: found.quality,
    seed: found.seed,
    agreement: found.agreement,
    clusters: shown.map(
      (part, number): Cluster => ({
        number,
        size: part.papers.length,
        recorded: part.papers.filter((paper) => !isStub(graph, paper)).length,
        terms: part.terms,
        parts: withPapers(below[number]!, fetched),
        keyPapers: part.keyPapers.map((paper) => fetched.paper(paper)),
        members: fetched.ids(
          [...part.papers].sort((a, b) => Number(isStub(graph, a)) - Number(isStub(graph, b)) || a - b),
        ),
        between: fetched.ids(part.between),
      }),
    ),
    notShown: {
      clusters: parts.length - shown.length,
      papers: papers.length - shown.reduce((sum, { papers: own }) => sum + own.length, 0),
    },
    completeness: completenessOf(fetched.all()),
  };
}

/** The paper, what it builds on and what builds on it. */
function around(graph: CitationGraph, { isReadable }: PaperFacts, paper: number): number[] {
  const [older, newer] = (['references', 'citations'] as const).map((way) => rowOf(walkRows(graph, way, 'all'), paper));
  return [paper, ...new Set([...older!, ...newer!])].filter((each) => each === paper || isReadable[each] === 1);
}

function undivided({ citationCount }: LoadedGraph, { text }: Subject, papers: readonly number[]): SubjectPart {
  const ranked = [...papers].sort((a, b) => citationCount(b) - citationCount(a) || a - b);
  return { terms: [text], papers, keyPapers: ranked.slice(0, keyPapers), between: [] };
}
