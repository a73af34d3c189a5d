/** Orders the branches of a family tree, the same way in every drawing of it. */
import type { Citation } from '../model/citation.ts';

const listedWeight = 3;
const passingStrength = 0.1;

interface Counted {
  readonly counts: { readonly citations: number; readonly worldwide?: number };
}

/** Returns 1, or less for a citation that is known to be in passing. */
export function branchStrength({ how, mentions }: Pick<Citation, 'how' | 'mentions'>): number {
  const isPassing =
    how === undefined ? mentions !== undefined && mentions < 2 : ['background', 'compares'].includes(how);
  return isPassing ? passingStrength : 1;
}

/**
 * Citations in the graph count most: worldwide, a laboratory manual outweighs every paper of the field.
 * @param strength of the citation between the paper and its parent
 */
export function paperWeight(
  { counts: { citations, worldwide = citations } }: Counted,
  isListed: boolean,
  strength = 1,
): number {
  return (1 + citations) * Math.log2(2 + worldwide) * (isListed ? listedWeight : 1) * strength;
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
