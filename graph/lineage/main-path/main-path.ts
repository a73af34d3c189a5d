/**
 * Owns main paths: the chains of citations that carry the most weight (see `search-path-count.ts`), oldest paper first.
 *
 * The global path: Hummon and Doreian (1989), Batagelj (2003). Key routes: J. S. Liu and L. Y. Y. Lu (2012), "An
 * integrated approach for main path analysis", doi:10.1002/asi.21692: begin with the heaviest citations and extend each both ways,
 * so that none of them is missed. Ties within 1e-12 go to the main path, then to the smaller number.
 */
import { waysToNewer, wayToOlder } from './best-continuations.ts';
import { heaviestCitations, type WeightedCitation } from './heaviest-citations.ts';
import { compareScaled, scaledAt } from './scaled-numbers.ts';
import type { SearchPathCounts } from './search-path-count.ts';

/** Finds the path from a foundation to a tip with the largest sum of weights; empty if there is no citation. */
export function globalMainPath(counts: SearchPathCounts): number[] {
  const tip = heaviestTip(counts);
  return tip < 0 ? [] : wayToOlder(counts, counts.first + tip).reverse();
}

function heaviestTip({ isTip, below, arePlain }: SearchPathCounts): number {
  let tip = -1;
  let heaviest = { mantissa: 0, exponent: 0 };
  for (let place = 0; place < isTip.length; place++) {
    if ((arePlain && below.mantissas[2 * place + 1]! <= heaviest.mantissa) || isTip[place] === 0) continue;
    if (compareScaled(scaledAt(below, 2 * place + 1), heaviest) <= 0) continue;
    tip = place;
    heaviest = scaledAt(below, 2 * place + 1);
  }
  return tip;
}

/** Extends each of the k heaviest citations to a foundation and a tip, the heaviest first. Several may give the same path. */
export function keyRoutes(
  counts: SearchPathCounts,
  k: number,
  main = globalMainPath(counts),
): { readonly key: WeightedCitation; readonly papers: readonly number[] }[] {
  const keys = heaviestCitations(counts, k);
  // From a paper on the main path, no way is heavier than the rest of that path.
  const aside = keys.map(({ citing }) => citing).filter((paper) => !main.includes(paper));
  const ways = waysToNewer(counts, aside);
  const upTo = (paper: number) =>
    main.includes(paper) ? main.slice(0, main.indexOf(paper) + 1) : wayToOlder(counts, paper).reverse();
  const from = (paper: number) => ways.get(paper) ?? main.slice(main.indexOf(paper));
  return keys.map((key) => ({ key, papers: [...upTo(key.cited), ...from(key.citing)] }));
}
