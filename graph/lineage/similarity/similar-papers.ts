/**
 * Similar papers: half how often later papers cite both, half how much both cite the same. Co-citation alone is blind to
 * new papers, which nobody has cited yet; coupling alone to those whose references are unknown.
 *
 * Sources: Small, "Co-citation in the scientific literature", 1973; Kessler, "Bibliographic coupling between scientific papers",
 * 1963. Each count is normalized to Salton's cosine.
 */
import { type CitationGraph, citersOf, referenceCount, referencesOf, timesCited } from '../arrays/citation-graph.ts';
import { commonCount } from '../arrays/sorted-numbers.ts';
import { type WeightSums, withSums } from '../arrays/weighted-papers.ts';

export interface SimilarPaper {
  readonly paper: number;
  /** 0 … 1: the mean of the two cosines. */
  readonly score: number;
  /** Papers that cite both. */
  readonly coCitations: number;
  /** Papers that both cite. */
  readonly sharedReferences: number;
}

/** Fewer papers in common than this say nothing. */
const smallestOverlap = 2;
/** A survey that cites this many papers co-cites everything with everything. */
const surveyReferences = 500;
/** More than any count of co-citations. */
const couplingUnit = 2 ** 30;

/**
 * The papers most similar to `paper`, best first. Papers with more than 500 references are not counted as citing both,
 * unless no other paper cites this one.
 */
export function similarPapers(graph: CitationGraph, paper: number, { limit = 20 } = {}): SimilarPaper[] {
  const ordinary = citersOf(graph, paper).filter((citing) => referenceCount(graph, citing) <= surveyReferences);
  const citers = ordinary.length > 0 ? ordinary : citersOf(graph, paper);
  const best = withSums(graph, (scores) => {
    // Pack both counts into one number, so that one array is enough.
    addCoCitations(graph, citers, scores);
    addCouplings(graph, paper, scores, couplingUnit);
    countsToScores(graph, paper, scores);
    return scores.heaviest(graph, limit);
  });
  return best.map(([other, score]) => ({
    paper: other,
    score,
    coCitations: commonCount(citers, citersOf(graph, other)),
    sharedReferences: commonCount(referencesOf(graph, paper), referencesOf(graph, other)),
  }));
}

function countsToScores(graph: CitationGraph, paper: number, { papers, weights }: WeightSums): void {
  for (let i = 0; i < papers.length; i++) {
    const other = papers[i]!;
    const shared = Math.floor(weights[other]! / couplingUnit);
    const together = weights[other]! - shared * couplingUnit;
    weights[other] =
      other === paper || together + shared < smallestOverlap ? 0 : scoreOf(graph, paper, other, together, shared);
  }
}

/** Counts for each paper how many of `citers` cite it. */
export function addCoCitations(graph: CitationGraph, citers: Uint32Array, sums: WeightSums): void {
  for (let i = 0; i < citers.length; i++) sums.addRow(graph.referenceOffsets, graph.referenceTargets, citers[i]!, 1);
}

/** Adds `unit` to each paper for each reference that it shares with `paper`. */
export function addCouplings(graph: CitationGraph, paper: number, sums: WeightSums, unit: number): void {
  for (const cited of referencesOf(graph, paper))
    sums.addRow(graph.citationOffsets, graph.citationSources, cited, unit);
}

/** The score of two papers as `similarPapers` counts it, surveys included; symmetric. */
export function similarity(graph: CitationGraph, a: number, b: number): number {
  const together = commonCount(citersOf(graph, a), citersOf(graph, b));
  return scoreOf(graph, a, b, together, commonCount(referencesOf(graph, a), referencesOf(graph, b)));
}

function scoreOf(graph: CitationGraph, a: number, b: number, together: number, shared: number): number {
  const coCitation = together === 0 ? 0 : together / Math.sqrt(timesCited(graph, a) * timesCited(graph, b));
  const coupling = shared === 0 ? 0 : shared / Math.sqrt(referenceCount(graph, a) * referenceCount(graph, b));
  return coCitation / 2 + coupling / 2;
}
