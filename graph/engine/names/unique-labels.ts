/**
 * Makes the labels of papers unique in the whole graph, so that a printed label can be typed back: "Spanner 2017", "Lee 2011b".
 * Only hashes of the names are held in memory. A collision adds a needless suffix and does no other harm.
 */
import { type CitationGraph, paperFlags, timesCited, unknownYear } from '../../lineage/arrays/citation-graph.ts';
import { findName } from '../../lineage/facts/name-index.ts';
import type { PaperFacts } from '../../lineage/facts/paper-facts.ts';
import { fold } from '../../model/folding.ts';
import { nameHash } from '../memory/name-hash.ts';
import type { PaperNames } from '../memory/paper-names.ts';

export interface LabelIndex extends Pick<PaperFacts, 'labels' | 'bylines' | 'topics'>, Pick<PaperNames, 'shortNames'> {
  readonly graph: CitationGraph;
}

const ranks = { named: 0, recorded: 1, stub: 2 } as const;

/** Takes the plain label of each paper and returns the unique one. */
export function uniqueLabels(index: LabelIndex, plain: ReadonlyMap<number, string>): Map<number, string> {
  const groups = namesakes(
    index,
    [...plain.keys()].map((paper) => index.labels[paper]!),
  );
  return new Map(
    [...plain].map(([paper, label]) => {
      const group = groups.get(index.labels[paper]!)!;
      if (ownerOf(index, group) === paper && !needsYear(index, paper, label)) return [paper, label];
      const { years } = index.graph;
      const ofYear = group.filter((other) => years[other] === years[paper]);
      const letters = toLetters(ofYear.indexOf(paper));
      if (years[paper] === unknownYear) return [paper, `${label} n.d.${ofYear.length > 1 ? `-${letters}` : ''}`];
      if (label.endsWith(` ${years[paper]}`)) return [paper, label + letters];
      return [paper, `${label} ${years[paper]}${ofYear.length > 1 ? letters : ''}`];
    }),
  );
}

/** Whether the label alone would be read as something else: a topic, another paper's short name, or some words of a title. */
function needsYear(index: LabelIndex, paper: number, label: string): boolean {
  const year = index.graph.years[paper];
  const rank = rankOf(index, paper);
  if (rank === ranks.named || label.endsWith(` ${year}`)) return false;
  const isTaken = [index.topics, index.shortNames].some((names) => findName(names, label).length > 0);
  return isTaken || rank === ranks.stub || label.endsWith('…');
}

/** Finds the paper that a label means. `name` is the folded label without its suffix; the caller checks it against the paper. */
export function findLabel(index: LabelIndex, text: string): { paper: number; name: string } | undefined {
  const whole = fold(text);
  const [, base, year, letters] = /^(.+) (?:(\d{1,4})|n d ?)([a-z]{0,4})$/.exec(whole) ?? [];
  const shorter = base === undefined ? [] : letters === '' ? [base] : [`${base} ${year}`, base];
  const groups = namesakes(index, [whole, ...shorter].map(nameHash));
  const owner = ownerOf(index, groups.get(nameHash(whole))!);
  if (owner !== undefined) return { paper: owner, name: whole };
  for (const name of shorter) {
    const ofYear = groups
      .get(nameHash(name))!
      .filter((paper) => index.graph.years[paper] === Number(year ?? unknownYear));
    const paper = ofYear.find((_, at) => (letters === '' ? ofYear.length === 1 : toLetters(at) === letters));
    if (paper !== undefined) return { paper, name };
  }
  return undefined;
}

/** Groups the papers that have each hash as label or byline: by rank, then in order of publication. */
function namesakes(index: LabelIndex, hashes: readonly number[]): Map<number, number[]> {
  const { labels, bylines } = index;
  const groups = new Map(hashes.map((hash): [number, number[]] => [hash, []]));
  // Testing the low bits first spares nearly all papers a look-up.
  const isWanted = new Uint8Array(0x10000);
  for (const hash of hashes) isWanted[hash & 0xffff] = 1;
  for (let paper = 0; paper < labels.length; paper++) {
    const label = labels[paper]!;
    const byline = bylines[paper]!;
    if (isWanted[label & 0xffff]) groups.get(label)?.push(paper);
    if (isWanted[byline & 0xffff] && byline !== label) groups.get(byline)?.push(paper);
  }
  for (const group of groups.values()) group.sort((a, b) => rankOf(index, a) - rankOf(index, b));
  return groups;
}

/** Returns the paper that keeps the plain label: of one author and year the far most cited, else the only one of the best rank. */
function ownerOf(index: LabelIndex, group: readonly number[]): number | undefined {
  const { graph, bylines } = index;
  const [first, second] = group;
  if (second === undefined) return first;
  const [most, next] = group.toSorted((a, b) => timesCited(graph, b) - timesCited(graph, a)) as [number, number];
  const isByline = group.every((paper) => bylines[paper] === bylines[most]);
  if (isByline && isFarMore(timesCited(graph, most), timesCited(graph, next))) return most;
  return rankOf(index, first!) < rankOf(index, second) ? first : undefined;
}

/** Whether a work is cited so much more than its namesake that people mean it. */
export function isFarMore(citations: number, others: number): boolean {
  return citations >= 3 * others + 5;
}

function rankOf({ graph, shortNames: { ofPaper } }: LabelIndex, paper: number): number {
  if (ofPaper.offsets[paper + 1]! > ofPaper.offsets[paper]!) return ranks.named;
  return graph.flags[paper]! & paperFlags.stub ? ranks.stub : ranks.recorded;
}

/** a to z, then aa, ab and so on. */
function toLetters(place: number): string {
  return (place < 26 ? '' : toLetters(Math.floor(place / 26) - 1)) + String.fromCharCode(97 + (place % 26));
}
