/** Describes clusters by the phrases of their titles and by their key papers. */
import { type CitationGraph, paperFlags } from '../arrays/citation-graph.ts';
import { identity } from '../arrays/compressed-rows.ts';
import { compareByAge } from '../arrays/ranked-papers.ts';
import { titlePhrases } from './title-phrases.ts';

export interface ClusterLabel {
  /** Best first, at most five, in lower case except for acronyms. */
  readonly terms: readonly string[];
  /** The three papers most cited from within the cluster. */
  readonly papers: readonly number[];
}

export interface LabelOptions {
  /** Whether the texts are titles alone (default) or have abstracts. */
  readonly titlesOnly?: boolean;
  readonly terms?: number;
  readonly papers?: number;
  /** The only papers that count; all by default. Others need no cluster. */
  readonly among?: readonly number[];
}

const minTitles = 3;

/** One label per cluster. `texts[paper]` is its title, with or without abstract; null where unknown. */
export function clusterLabels(
  graph: CitationGraph,
  clusterOf: ArrayLike<number>,
  clusterCount: number,
  texts: readonly (string | null)[],
  options: LabelOptions = {},
): ClusterLabel[] {
  const among = options.among ?? [...identity(graph.paperCount)];
  const groups = Array.from({ length: clusterCount }, (): string[] => []);
  for (const paper of among) if (texts[paper]) groups[clusterOf[paper]!]!.push(texts[paper]);
  const terms = titlePhrases(groups, {
    limit: options.terms ?? 5,
    minTitles,
    phraseWeight: options.titlesOnly === false ? 1 : 2,
  });
  return keyPapers(graph, clusterOf, clusterCount, among, options.papers ?? 3).map((papers, cluster) => ({
    terms: terms[cluster]!,
    papers,
  }));
}

/** For each cluster the papers most cited from within it, then by age. */
function keyPapers(
  graph: CitationGraph,
  clusterOf: ArrayLike<number>,
  clusterCount: number,
  among: readonly number[],
  limit: number,
): number[][] {
  const { citationOffsets, citationSources } = graph;
  const within = new Map<number, number>();
  const members = Array.from({ length: clusterCount }, (): number[] => []);
  for (const paper of among) {
    let count = 0;
    for (let e = citationOffsets[paper]!; e < citationOffsets[paper + 1]!; e++) {
      if (clusterOf[citationSources[e]!] === clusterOf[paper]) count++;
    }
    within.set(paper, count);
    members[clusterOf[paper]!]!.push(paper);
  }
  const isStub = (paper: number) => graph.flags[paper]! & paperFlags.stub;
  return members.map((papers) =>
    papers
      .sort((a, b) => isStub(a) - isStub(b) || within.get(b)! - within.get(a)! || compareByAge(graph, a, b))
      .slice(0, limit),
  );
}
