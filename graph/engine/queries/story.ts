/** How a subject developed: about a dozen papers, oldest first, and why each follows from an earlier one. */
import type { Story } from '../../answers/story.ts';
import type { Subject } from '../../answers/study.ts';
import { type CitationGraph, unknownYear } from '../../lineage/arrays/citation-graph.ts';
import { rowOf, walkRows } from '../../lineage/arrays/walk-rows.ts';
import { Descent } from '../../lineage/descent/descent.ts';
import { type PaperFacts, renown } from '../../lineage/facts/paper-facts.ts';
import { storyLine } from '../../lineage/main-path/story-line.ts';
import { topicCitations } from '../../lineage/study/topic-choice.ts';
import { addCount } from '../../model/group-by.ts';
import { labelsOf } from '../../model/paper-label.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, scopeIfAny } from '../memory/loaded-graph.ts';
import { subjectTopic } from '../names/topic-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { listedPapers } from '../papers/listed-papers.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';
import { measuredReason, stepInWords } from '../papers/why-descent.ts';

export interface StoryQuery {
  readonly of: Subject;
  /** Papers at most. */
  readonly limit: number;
  /** The first and last year of its papers. */
  readonly from?: number;
  readonly to?: number;
}

/** The story of a subject with fewer papers also draws on their references and citing papers. */
const minPapers = 10;
/** Multiplies the citation count of a listed paper, or of a concept's source. */
const landmarkBonus = 2;
/** Multiplies citation counts for each decade, because newer papers had less time to be cited. */
const growth = 1.3;
/** Below 1, so that one much-cited paper does not outweigh a whole chain. */
const citationExponent = 0.7;
const maxNeighbours = 200;
/** So many better papers by the same author halve a paper's worth. */
const sameAuthor = 3;

/** @param landmarks ids of papers to prefer beside the listed ones */
export async function storyOf(
  store: GraphStore,
  loaded: LoadedGraph,
  { of, limit, from = -Infinity, to = Infinity }: StoryQuery,
  landmarks: readonly string[],
): Promise<Story> {
  const { graph } = loaded;
  const facts = await loaded.facts([]);
  const topic = await subjectTopic(store, loaded, of);
  const isSmall = topic.isCurated && topic.members.size < minPapers && of.concept !== true;
  const around = isSmall ? { ...topic, members: withNeighbours(graph, facts, topic.members) } : topic;
  const members = topicCitations(graph, facts, around, (paper) => renown(graph, facts, paper));
  const listed = await listedPapers(store, loaded);
  const isLandmark = (paper: number): boolean =>
    (topic.isCurated && listed.has(paper)) || landmarks.includes(graph.ids.at(paper));
  const worth = new Map(
    [...members]
      .filter(
        ([paper]) => graph.years[paper] !== unknownYear && graph.years[paper]! >= from && graph.years[paper]! <= to,
      )
      .map(([paper, { weight, citations }]) => {
        const cited = (1 + citations) * growth ** ((graph.years[paper]! - 2000) / 10);
        return [paper, Math.sqrt(weight) * (cited * (isLandmark(paper) ? landmarkBonus : 1)) ** citationExponent];
      }),
  );
  const {
    papers: order,
    main,
    links,
  } = storyLine(graph, facts, topic.isCurated ? worth : byManyHands(facts, worth), limit);
  const fetched = await NumberedPapers.fetch(store, loaded, order);
  const papers = order.map((paper) => fetched.paper(paper));
  const labels = labelsOf(papers);
  const citations = await store.citationsAmong(fetched.ids(order));
  const steps = links.flatMap(({ citing, cited, score }) => {
    const citation = citations.find((each) => each.citing === fetched.id(citing) && each.cited === fetched.id(cited));
    if (citation === undefined) return [];
    const step = stepInWords(citation, labels);
    // The sentence states the mentions already.
    const measured = measuredReason(graph, facts, [citing, cited], { ...score, mentions: 0 });
    return [step.takes !== null || measured === 'cites it' ? step : { ...step, evidence: measured }];
  });
  return {
    of,
    papers,
    main: fetched.ids(main),
    steps,
    among: worth.size,
    completeness: completenessOf(papers),
    ...scopeIfAny(loaded),
  };
}

/** Lowers the worth of a paper for each better one by one of its authors. Else a group's citations of itself make the story. */
function byManyHands({ authors }: PaperFacts, worth: ReadonlyMap<number, number>): Map<number, number> {
  const written = new Map<number, number>();
  const ranked = [...worth].sort((a, b) => b[1] - a[1] || a[0] - b[0]);
  return new Map(
    ranked.map(([paper, own]) => {
      const names = [...authors.targets.subarray(authors.offsets[paper], authors.offsets[paper + 1])];
      const better = Math.max(0, ...names.map((author) => written.get(author) ?? 0));
      for (const author of names) addCount(written, author, 1);
      return [paper, own / (1 + better / sameAuthor)];
    }),
  );
}

/** Adds older and newer papers, weighted by how surely the one comes from the other. */
function withNeighbours(
  graph: CitationGraph,
  facts: PaperFacts,
  own: ReadonlyMap<number, number>,
): Map<number, number> {
  const members = new Map<number, number>();
  const add = (paper: number, citing: number, cited: number): void => {
    const { certainty } = new Descent(graph, facts, citing).from(cited);
    members.set(paper, Math.max(members.get(paper) ?? 0, certainty / 2));
  };
  const bestKnown = (paper: number, direction: 'references' | 'citations'): number[] =>
    [...rowOf(walkRows(graph, direction, 'lineage'), paper)]
      .sort((a, b) => renown(graph, facts, b) - renown(graph, facts, a))
      .slice(0, maxNeighbours);
  for (const paper of own.keys()) {
    for (const older of bestKnown(paper, 'references')) add(older, paper, older);
    for (const newer of bestKnown(paper, 'citations')) add(newer, newer, paper);
  }
  // The subject's own papers outweigh better known neighbours.
  for (const paper of own.keys()) members.set(paper, 4);
  return members;
}
