/**
 * Owns main paths: the chains of citations that carry the most weight (see `search-path-count.ts`), oldest paper first.
 *
 * The global path: Hummon and Doreian (1989), Batagelj (2003). Key routes: J. S. Liu and L. Y. Y. Lu (2012), "An
 * integrated approach for main path analysis", doi:10.1002/asi.21692: begin with the heaviest citations and extend each both ways,
 * so that none of them is missed. Ties within 1e-12 go to the smaller citing, then the smaller cited number.
 */
import { noPaper, towardNewer, towardOlder } from './best-continuations.ts';
import { heaviestCitations, type WeightedCitation } from './heaviest-citations.ts';
import type { LineageDag } from './lineage-dag.ts';
import { add, compareScaled, type ScaledNumber, scaledAt } from './scaled-numbers.ts';
import { type SearchPathCounts, searchPathWeight } from './search-path-count.ts';

export interface MainPath {
  /** Oldest first, each cited by the next; numbers of the dag. Empty when the dag has no citation. */
  readonly papers: readonly number[];
  /** Sum over its citations. */
  readonly weight: ScaledNumber;
}

/** The path from a foundation to a tip with the largest sum of weights. */
export function globalMainPath(
  dag: LineageDag,
  counts: SearchPathCounts,
  { next, sums } = towardOlder(dag, counts),
): MainPath {
  let tip = -1;
  for (let u = 0; u < dag.paperCount; u++) {
    if (counts.isTip[u] === 0 || next[u] === noPaper) continue;
    if (tip < 0 || compareScaled(scaledAt(sums, u), scaledAt(sums, tip)) > 0) tip = u;
  }
  return weighed(counts, tip < 0 ? [] : follow(next, tip).reverse());
}

/**
 * The k heaviest citations, each extended to a foundation and a tip, in the order of their weight. Several may give the
 * same path.
 */
export function keyRoutes(
  dag: LineageDag,
  counts: SearchPathCounts,
  k: number,
  older = towardOlder(dag, counts),
): { readonly key: WeightedCitation; readonly path: MainPath }[] {
  const keys = heaviestCitations(dag, counts, k);
  if (keys.length === 0) return [];
  const newer = towardNewer(dag, counts, Math.min(...keys.map(({ citing }) => citing)));
  return keys.map((key) => ({
    key,
    path: weighed(counts, [...follow(older.next, key.cited).reverse(), ...follow(newer.next, key.citing)]),
  }));
}

function follow(next: Int32Array, from: number): number[] {
  const papers = [from];
  for (let u = next[from]!; u !== noPaper; u = next[u]!) papers.push(u);
  return papers;
}

function weighed(counts: SearchPathCounts, papers: readonly number[]): MainPath {
  let weight: ScaledNumber = { mantissa: 0, exponent: 0 };
  for (let i = 1; i < papers.length; i++) weight = add(weight, searchPathWeight(counts, papers[i]!, papers[i - 1]!));
  return { papers, weight };
}
