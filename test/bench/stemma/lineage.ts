/** Measures what only lineage asks: main paths, criticality, essential citations. */

import type { CitationGraph } from '../../../graph/lineage/arrays/citation-graph.ts';
import { type LineageDag, lineageAmong, lineageDag } from '../../../graph/lineage/arrays/lineage-dag.ts';
import { rowLength, rowOf } from '../../../graph/lineage/arrays/walk-rows.ts';
import { buildGraph } from '../../../graph/lineage/loading/build-graph.ts';
import { criticalPapers } from '../../../graph/lineage/main-path/criticality.ts';
import { heaviestCitations } from '../../../graph/lineage/main-path/heaviest-citations.ts';
import { keyRoutes } from '../../../graph/lineage/main-path/main-path.ts';
import { tieTolerance } from '../../../graph/lineage/main-path/scaled-numbers.ts';
import { transitiveReduction } from '../../../graph/lineage/paths/transitive-reduction.ts';
import { traverse } from '../../../graph/lineage/paths/traversal.ts';
import { countsOf } from '../../support/search-paths.ts';
import type { Recorder } from './recorder.ts';

const rankedCitations = 1000;
const papersShown = 2000;

export function measureLineage(recorder: Recorder): void {
  const { graph, questions } = recorder;
  const dag = lineageDag(graph);
  recorder.measure('main-paths', () => {
    const counts = countsOf(dag, 'spc');
    criticalPapers(counts);
    return keyRoutes(counts, 10).length;
  });
  recorder.measure('search-path-counts', () => void countsOf(dag, 'spc'));
  if (recorder.wants('exact-ranking')) recorder.figure('rankedUnlikeExact', citationsRankedUnlikeExact(dag));
  recorder.measure('reduction', () => countOnes(transitiveReduction(dag)));
  // The widest walk there is: from the oldest papers that have citations at all, over every citation that they lead to.
  recorder.measure('full-scan', () => traverse(graph, oldestFoundations(dag), 'descendants').papers.length);
  if (recorder.wants('reduction')) recorder.figure('reducedByStrictDates', reducedByStrictDates(graph));
  const shown = traverse(graph, questions.hubs.slice(0, 1), 'descendants').papers.slice(0, papersShown);
  const display = lineageAmong(graph, shown);
  recorder.measure('display-reduction', () => countOnes(transitiveReduction(display)));
}

/** Essential citations of the graph in which no paper cites one of its own day: what the published count is of. */
function reducedByStrictDates(graph: CitationGraph): number {
  const { paperCount, referenceOffsets, referenceTargets, times, years, ids } = graph;
  const rows = Array.from({ length: paperCount }, (_, u) => ({
    handle: u,
    id: ids.at(u),
    year: years[u]!,
    publishedOn: new Date(times[u]! * 86_400_000).toISOString().slice(0, 10),
    stub: false,
    references: Array.from(referenceTargets.subarray(referenceOffsets[u]!, referenceOffsets[u + 1]!)).filter(
      (cited) => times[cited]! < times[u]!,
    ),
  }));
  return countOnes(transitiveReduction(lineageDag(buildGraph(rows).graph)));
}

function countOnes(marks: Uint8Array): number {
  let ones = 0;
  for (let i = 0; i < marks.length; i++) ones += marks[i]!;
  return ones;
}

/** All papers that cite nothing: a walk from them looks at each citation of lineage once. */
function oldestFoundations({ references }: LineageDag): number[] {
  const foundations: number[] = [];
  for (let u = 0; u < references.rowCount; u++) if (rowLength(references, u) === 0) foundations.push(u);
  return foundations;
}

/** How many of the heaviest citations stand where exact integers put a heavier or lighter one; what differs by rounding is equal. */
function citationsRankedUnlikeExact(dag: LineageDag): number {
  const { arriving, leaving } = exactCounts(dag);
  const weigh = (citing: number, cited: number): bigint => arriving[cited]! * leaving[citing]!;
  const ours = heaviestCitations(countsOf(dag, 'spc'), rankedCitations);
  const exact: bigint[] = [];
  for (let citing = 0; citing < dag.paperCount; citing++) {
    for (const cited of rowOf(dag.references, citing)) exact.push(weigh(citing, cited));
  }
  exact.sort((a, b) => (a > b ? -1 : a < b ? 1 : 0));
  return ours.filter(({ citing, cited }, i) => {
    const difference = weigh(citing, cited) - exact[i]!;
    return (difference < 0n ? -difference : difference) * BigInt(1 / tieTolerance) > exact[i]!;
  }).length;
}

function exactCounts({ paperCount, references }: LineageDag): { arriving: bigint[]; leaving: bigint[] } {
  const arriving = new Array<bigint>(paperCount).fill(1n);
  const leaving = new Array<bigint>(paperCount).fill(0n);
  for (let u = 0; u < paperCount; u++)
    arriving[u] = rowOf(references, u).reduce((sum, v) => sum + arriving[v]!, 0n) || 1n;
  for (let u = paperCount - 1; u >= 0; u--) {
    leaving[u] ||= 1n;
    for (const v of rowOf(references, u)) leaving[v]! += leaving[u]!;
  }
  return { arriving, leaving };
}
