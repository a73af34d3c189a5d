/**
 * Divides a family tree into its lines of work. Names come first, as in Lingo (Osiński and Weiss, 2005): a theme is the papers
 * that a name fits. A name marks a line of work if its papers are also close by citations, which those of "risk factors" are not.
 * `npm run bench:themes` measures a change.
 */
import { groupBy } from '../../model/group-by.ts';
import { isAlike, minLift } from '../clusters/group-phrases.ts';
import type { Neighbour } from '../clusters/paper-vectors.ts';
import type { PhraseFit } from '../clusters/phrase-fits.ts';

export const themeCount = { min: 3, max: 12 } as const;
/** A theme has at least this many papers, and this share of the tree. */
const minSize = { papers: 3, share: 0.015 } as const;
/** A name covers a paper if its fit there and at the paper's neighbours adds up to this: a keyword does, a mention in the abstract needs more. */
const minFit = 0.5;
/** What a further theme must add for each of its papers. */
const minGain = 0.05;
/** A paper that no name covers joins the theme that has this share of its neighbours. */
const minNeighbours = 0.4;

/** For each paper, its nearest ones. */
type Neighbours = readonly (readonly Neighbour[])[];

interface Candidate {
  readonly name: PhraseFit;
  /** How much better than by chance the name fits the neighbours of its papers, as a share of how well it fits those. */
  readonly cohesion: number;
  /** The places of the papers that it covers. */
  readonly covered: readonly number[];
  /** By place: how much the name says of a paper. */
  readonly values: readonly number[];
}

/**
 * Adds the name that says most beyond those chosen so far, until none adds enough. A paper goes to the name that says most of it,
 * so a narrow name can take papers from a broad one.
 * @param names measured on one group: the papers of the tree
 * @param log receives the best candidates for each theme
 * @returns the places of each theme's papers
 */
export function chooseThemes(
  names: readonly PhraseFit[],
  neighbours: Neighbours,
  log?: (text: string) => void,
): Map<PhraseFit, number[]> {
  const minPapers = Math.max(minSize.papers, minSize.share * neighbours.length);
  const owners = neighbours.map((): Candidate | undefined => undefined);
  const gainOf = (candidate: Candidate) => {
    const offer = { candidate, papers: [] as number[], gain: 0 };
    for (const at of candidate.covered) {
      const gain = candidate.values[at]! - (owners[at]?.values[at] ?? 0);
      if (gain <= 0) continue;
      offer.papers.push(at);
      offer.gain += gain;
    }
    return offer;
  };
  let open = names.map((name) => candidateOf(name, neighbours));
  const chosen: Candidate[] = [];
  while (chosen.length < themeCount.max) {
    const offers = open
      .map(gainOf)
      .filter(({ papers, gain }) => papers.length >= minPapers && gain >= minGain * papers.length)
      // An acronym and its long form have the same gain; the long form comes first.
      .sort((a, b) => b.gain - a.gain || b.candidate.name.spelling.length - a.candidate.name.spelling.length);
    if (offers[0] === undefined) break;
    log?.(`theme ${chosen.length + 1}:${offers.slice(0, 5).map(explain).join('')}`);
    const { candidate, papers } = offers[0];
    chosen.push(candidate);
    for (const at of papers) owners[at] = candidate;
    open = offers.map((offer) => offer.candidate).filter(({ name }) => !isAlike(name, candidate.name));
  }
  const kept = chosen.filter((theme) => owners.filter((owner) => owner === theme).length >= minPapers);
  const cores = kept.map((theme) => Float32Array.from(owners, (owner) => Number(owner === theme)));
  const themeOf = (at: number): Candidate | undefined =>
    kept.find((theme) => theme === owners[at]) ??
    kept[cores.findIndex((core) => meanAround(neighbours[at]!, core) >= minNeighbours)];
  const places = groupBy(owners.keys(), themeOf);
  return new Map(kept.map((theme) => [theme.name, places.get(theme)!]));
}

function candidateOf(name: PhraseFit, neighbours: Neighbours): Candidate {
  const fits = name.members[0]!;
  const around = neighbours.map((own) => meanAround(own, fits));
  const chance = Math.max(name.inField, fits.reduce((sum, fit) => sum + fit) / fits.length);
  const cohesion =
    fits.reduce((sum, fit, at) => sum + fit * (around[at]! - minLift * chance), 0) /
    fits.reduce((sum, fit) => sum + fit * fit, 0);
  const covered = around.map((_, at) => at).filter((at) => fits[at]! + around[at]! >= minFit);
  return { name, cohesion, covered, values: around.map((near, at) => name.quality * cohesion * (fits[at]! + near)) };
}

/** The mean of a value over a paper's neighbours, weighted by their similarity. */
function meanAround(neighbours: readonly Neighbour[], values: Float32Array): number {
  let sum = 0;
  let weights = 0;
  for (const { paper, weight } of neighbours) {
    sum += weight * values[paper]!;
    weights += weight;
  }
  return sum && sum / weights;
}

function explain({ candidate: { name, cohesion }, gain }: { candidate: Candidate; gain: number }): string {
  return `\n  gain ${gain.toFixed(2)}  cohesion ${cohesion.toFixed(2)}  quality ${name.quality.toFixed(2)}  ${name.spelling}`;
}
