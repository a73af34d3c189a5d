/** Orders the branches of a family tree, the same way in every drawing of it. */
import type { Citation } from '../model/citation.ts';
import { clamp } from '../model/clamp.ts';

const listedWeight = 3;
const minStrength = 0.05;
/** From this nearness on, a citation without evidence counts in full. */
const fullNearness = 0.25;

type Link = Pick<Citation, 'citing' | 'cited'>;

interface TreeAnswer {
  readonly papers: readonly {
    readonly paper: { readonly id: string };
    readonly parent: string | null;
    readonly nearness: number | null;
  }[];
  readonly citations: readonly Pick<Citation, 'citing' | 'cited' | 'how' | 'mentions'>[];
}

interface WeighedPaper {
  readonly paper: { readonly id: string; readonly counts: { readonly citations: number; readonly worldwide?: number } };
  readonly parent: string | null;
  readonly listed?: boolean;
  readonly relevance?: number;
}

/**
 * Adds to each citation of a tree how surely it is a descent, up to 1: by what the citing paper says of it, or else by the
 * references and citing papers that a paper shares with its parent.
 */
export function withStrengths<T extends TreeAnswer>({
  papers,
  citations,
}: T): (T['citations'][number] & { strength: number })[] {
  const nearnessOf = byLink(papers.map(({ paper, parent, nearness }) => [paper.id, parent, nearness ?? 0]));
  return citations.map((citation) => {
    const { how, mentions } = citation;
    const stated =
      how === undefined ? mentions !== undefined && mentions > 1 : !['background', 'compares'].includes(how);
    const near = how === undefined ? (nearnessOf(citation.citing, citation.cited) ?? 0) / fullNearness : 0;
    return { ...citation, strength: stated ? 1 : clamp(near, minStrength, 1) };
  });
}

/**
 * Weighs each paper by its citations, times the strength of every citation between it and the root. Citations in the graph
 * count most: worldwide, a laboratory manual outweighs every paper of the field.
 * @param citations a strength of 0 is unknown
 */
export function paperWeights(
  papers: readonly WeighedPaper[],
  citations: readonly (Link & { readonly strength: number })[],
): ReadonlyMap<string, number> {
  const strengthOf = byLink(citations.map(({ citing, cited, strength }) => [citing, cited, strength]));
  const parents = new Map(papers.map(({ paper, parent }) => [paper.id, parent]));
  return new Map(
    papers.map(({ paper: { id, counts }, listed, relevance = 1 }) => {
      let weight =
        relevance *
        (1 + counts.citations) *
        Math.log2(2 + (counts.worldwide ?? counts.citations)) *
        (listed ? listedWeight : 1);
      for (let at = id, parent = parents.get(at); typeof parent === 'string'; at = parent, parent = parents.get(at)) {
        weight *= strengthOf(at, parent) || 1;
      }
      return [id, weight];
    }),
  );
}

/** Looks a value up by two ids in either order. */
function byLink(values: readonly (readonly [string, string | null, number])[]) {
  const known = new Map(values.map(([a, b, value]) => [`${a} ${b}`, value]));
  return (a: string, b: string): number | undefined => known.get(`${a} ${b}`) ?? known.get(`${b} ${a}`);
}

/**
 * Ranks each paper's branch among its siblings, the highest first. Large branches are discounted, because they would push a
 * well-known paper with few heirs far down.
 */
export function branchRanks(
  papers: readonly { readonly id: string; readonly parent: string | null; readonly weight?: number | undefined }[],
): ReadonlyMap<string, number> {
  const branches = new Map(papers.map(({ id, parent }) => [id, { parent, weight: 0, size: 0 }]));
  // A fixed order keeps the rounding of the sums independent of the input's order.
  for (const { id, weight = 1 } of [...papers].sort((a, b) => (a.id < b.id ? -1 : 1))) {
    for (let at = branches.get(id); at !== undefined; at = at.parent === null ? undefined : branches.get(at.parent)) {
      at.weight += weight;
      at.size++;
    }
  }
  return new Map([...branches].map(([id, { weight, size }]) => [id, weight / size ** 0.75]));
}
