/**
 * Papers as sparse vectors made of several groups of features, each group a cosine of its own with its own weight; and the pairs
 * of papers that are alike by them.
 */

/** Rows of neighbours with their likeness, each pair in both rows. */
export interface Likenesses {
  readonly offsets: Uint32Array;
  readonly neighbours: Uint32Array;
  readonly weights: Float64Array;
}

/** A paper, by its place, with its likeness to another. */
export interface Neighbour {
  readonly paper: number;
  readonly weight: number;
}

interface Features {
  readonly numbers: number[];
  readonly weights: number[];
}

/** With more papers than this, each keeps its nearest only. */
const allPairsUpTo = 1000;
const nearest = 20;

export class PaperVectors {
  readonly count: number;
  /** By paper: features with weights. Features are numbered over all groups. */
  readonly rows: Features[];
  featureCount = 0;

  constructor(count: number) {
    this.count = count;
    this.rows = Array.from({ length: count }, () => ({ numbers: [], weights: [] }));
  }

  /**
   * Adds a group. A feature weighs by its rarity among the papers, ln((n + 1) / papers that have it), times `discount`.
   * @param share what the cosine of this group counts in the likeness
   * @param group.features all feature numbers are below this
   * @param group.of tells each feature of a paper with its weight; one that comes again adds up
   */
  add(share: number, group: FeatureGroup): void {
    const { summed, features, having } = sumsOf(group, this.count);
    const { discount = () => 1 } = group;
    const rarities = features.map((feature, at) => Math.log((this.count + 1) / having[at]!) * discount(feature));
    summed.forEach(({ numbers, weights }, at) => {
      const length = Math.sqrt(numbers.reduce((sum, number, i) => sum + (weights[i]! * rarities[number]!) ** 2, 0));
      const row = this.rows[at]!;
      numbers.forEach((number, i) => {
        // A feature of one paper alone links it with nobody.
        if (length === 0 || having[number] === 1) return;
        row.numbers.push(this.featureCount + number);
        row.weights.push((Math.sqrt(share) * weights[i]! * rarities[number]!) / length);
      });
    });
    this.featureCount += features.length;
  }
}

/** Sums up the features of each paper. Numbers them as they come, since few of a large graph's features occur at all. */
function sumsOf(group: FeatureGroup, papers: number) {
  /** One more than the number; 0: none yet. */
  const numberOf = new Uint32Array(group.features);
  const [features, having, sums]: [number[], number[], number[]] = [[], [], []];
  const summed = Array.from({ length: papers }, (_, at): Features => {
    const numbers: number[] = [];
    group.of(at, (feature, weight) => {
      if (numberOf[feature] === 0) {
        numberOf[feature] = features.push(feature);
        having.push(0);
        sums.push(0);
      }
      const number = numberOf[feature]! - 1;
      if (sums[number] === 0) numbers.push(number);
      sums[number]! += weight;
    });
    const weights = numbers.map((number) => sums[number]!);
    for (const number of numbers) {
      sums[number] = 0;
      having[number]!++;
    }
    return { numbers, weights };
  });
  return { summed, features, having };
}

export interface FeatureGroup {
  readonly features: number;
  readonly of: (at: number, tell: (feature: number, weight: number) => void) => void;
  readonly discount?: (feature: number) => number;
}

/** All pairs of up to 1,000 papers; of more, each with its 20 nearest. */
export function alikePairs(vectors: PaperVectors): Likenesses {
  return vectors.count <= allPairsUpTo ? allPairs(vectors) : nearestPairs(vectors);
}

/** Papers by feature, with its weight in each. They can be filled in one by one. */
class Holders {
  readonly #starts: Uint32Array;
  readonly #ends: Uint32Array;
  readonly #papers: Uint32Array;
  readonly #weights: Float64Array;

  constructor({ rows, featureCount }: PaperVectors) {
    this.#starts = new Uint32Array(featureCount + 1);
    for (const { numbers } of rows) for (const feature of numbers) this.#starts[feature + 1]!++;
    for (let feature = 0; feature < featureCount; feature++) this.#starts[feature + 1]! += this.#starts[feature]!;
    this.#ends = this.#starts.slice();
    this.#papers = new Uint32Array(this.#starts[featureCount]!);
    this.#weights = new Float64Array(this.#papers.length);
  }

  add(paper: number, { numbers, weights }: Features): void {
    for (let i = 0; i < numbers.length; i++) {
      const end = this.#ends[numbers[i]!]!++;
      this.#papers[end] = paper;
      this.#weights[end] = weights[i]!;
    }
  }

  /** Adds to `sums` how much each paper that is in shares with these features. */
  addShared({ numbers, weights }: Features, sums: Float64Array): void {
    const [papers, held] = [this.#papers, this.#weights];
    for (let i = 0; i < numbers.length; i++) {
      const weight = weights[i]!;
      const end = this.#ends[numbers[i]!]!;
      for (let at = this.#starts[numbers[i]!]!; at < end; at++) sums[papers[at]!]! += weight * held[at]!;
    }
  }
}

function allPairs(vectors: PaperVectors): Likenesses {
  const { count, rows } = vectors;
  const holders = new Holders(vectors);
  const table = new Float64Array(count * count);
  // Only those before are in: each pair is looked at once.
  rows.forEach((features, at) => {
    const row = table.subarray(at * count, (at + 1) * count);
    holders.addShared(features, row);
    holders.add(at, features);
    for (let other = 0; other < at; other++) table[other * count + at] = row[other]!;
  });
  const offsets = new Uint32Array(count + 1);
  for (let place = 0; place < table.length; place++) {
    if (table[place] !== 0) offsets[Math.floor(place / count) + 1]!++;
  }
  for (let at = 0; at < count; at++) offsets[at + 1]! += offsets[at]!;
  const neighbours = new Uint32Array(offsets[count]!);
  const weights = new Float64Array(neighbours.length);
  let end = 0;
  for (let place = 0; place < table.length; place++) {
    if (table[place] === 0) continue;
    neighbours[end] = place % count;
    weights[end++] = table[place]!;
  }
  return { offsets, neighbours, weights };
}

function nearestPairs(vectors: PaperVectors): Likenesses {
  const links = vectors.rows.map(() => new Map<number, number>());
  nearestPapers(vectors, nearest).forEach((own, at) => {
    for (const { paper, weight } of own) {
      links[at]!.set(paper, weight);
      links[paper]!.set(at, weight);
    }
  });
  return toRows(links);
}

/** Returns for each paper those most like it, the nearest first. */
export function nearestPapers(vectors: PaperVectors, limit: number): Neighbour[][] {
  const holders = new Holders(vectors);
  vectors.rows.forEach((features, at) => void holders.add(at, features));
  const sums = new Float64Array(vectors.count);
  return vectors.rows.map((features, at) => {
    holders.addShared(features, sums.fill(0));
    sums[at] = 0;
    return nearestIn(sums, limit).map((paper) => ({ paper, weight: sums[paper]! }));
  });
}

function nearestIn(sums: Float64Array, limit: number): number[] {
  const best: number[] = [];
  for (let at = 0; at < sums.length; at++) {
    if (sums[at]! <= (best.length < limit ? 0 : sums[best[limit - 1]!]!)) continue;
    best.splice(best.findLastIndex((other) => sums[other]! >= sums[at]!) + 1, 0, at);
    if (best.length > limit) best.pop();
  }
  return best;
}

function toRows(links: readonly ReadonlyMap<number, number>[]): Likenesses {
  const offsets = new Uint32Array(links.length + 1);
  links.forEach(({ size }, at) => {
    offsets[at + 1] = offsets[at]! + size;
  });
  const neighbours = new Uint32Array(offsets.at(-1)!);
  const weights = new Float64Array(neighbours.length);
  links.forEach((row, at) => {
    [...row]
      .sort(([a], [b]) => a - b)
      .forEach(([other, weight], i) => {
        neighbours[offsets[at]! + i] = other;
        weights[offsets[at]! + i] = weight;
      });
  });
  return { offsets, neighbours, weights };
}
