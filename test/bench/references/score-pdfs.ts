/** Scores `stemma read --json` on PDFs against the `gold.jsonl` in their folder, or against other right answers. */
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { distance } from 'fastest-levenshtein';
import { folded, readJsonLines } from './score-strings.ts';

interface Reference {
  readonly title?: string | null;
  readonly raw?: string;
  readonly year?: number | null;
  readonly mentions?: number | null;
  /** The gold has the first surname, the reading all names. */
  readonly firstAuthor?: string;
  readonly authors?: readonly string[];
}

export interface Paper {
  readonly file: string;
  readonly title: string;
  readonly references: readonly Reference[];
}

/** `titles` and `citedTitles`, those of the references, are shares; `references` and `mentions` are F1. */
export type PdfScore = Record<'files' | 'titles' | 'citedTitles' | 'references' | 'mentions', number>;

/** @param step takes every so many files */
export function scorePdfs(folder: string, step = 1, goldFile = resolve(folder, 'gold.jsonl')): PdfScore {
  const gold = readJsonLines<Paper>(goldFile).filter((_, at) => at % step === 0);
  const command = [resolve('dist/cli/main.js'), 'read', '--json', ...gold.map(({ file }) => file)];
  const output = execFileSync(process.execPath, command, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 28 });
  return scorePapers(
    gold,
    output
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Paper),
  );
}

export function scorePapers(gold: readonly Paper[], read: readonly Paper[]): PdfScore {
  const sums = { titles: 0, titled: 0, titledPaired: 0, paired: 0, references: 0, sharedMentions: 0, mentions: 0 };
  for (const paper of gold) {
    const { title, references = [] } = read.find(({ file }) => file === paper.file) ?? {};
    const pairs = pairUp(paper.references, references);
    sums.titles += Number(isAlike(paper.title, title, 0.9));
    sums.paired += pairs.size;
    const titled = paper.references.filter((reference) => reference.title);
    sums.titled += titled.length;
    sums.titledPaired += titled.filter((reference) => pairs.has(reference)).length;
    sums.references += paper.references.length + references.length;
    if (paper.references.every(({ mentions }) => mentions === undefined)) continue;
    for (const [right, found] of pairs) sums.sharedMentions += Math.min(right.mentions ?? 0, found.mentions ?? 0);
    for (const { mentions } of [...paper.references, ...references]) sums.mentions += mentions ?? 0;
  }
  return {
    files: gold.length,
    titles: sums.titles / gold.length,
    citedTitles: sums.titledPaired / sums.titled,
    references: (2 * sums.paired) / sums.references,
    mentions: (2 * sums.sharedMentions) / sums.mentions,
  };
}

/** In this order. A reference without a title is known by its first author and year, or by its text. */
const rules: readonly ((right: Reference, found: Reference) => boolean)[] = [
  (right, found) => isAlike(right.title, found.title, 1),
  (right, found) => isAlike(right.title, found.title, 0.9),
  ({ title, firstAuthor, year }, found) =>
    !title && !!firstAuthor && year === found.year && folded(found.authors?.[0]).includes(folded(firstAuthor)),
  (right, found) => !right.title && isAlike(right.raw, found.raw, 0.8),
];

/** One to one. */
function pairUp(gold: readonly Reference[], read: readonly Reference[]): Map<Reference, Reference> {
  const pairs = new Map<Reference, Reference>();
  const free = [...read];
  for (const isSame of rules) {
    for (const right of gold.filter((each) => !pairs.has(each))) {
      const at = free.findIndex((found) => isSame(right, found));
      if (at >= 0) pairs.set(right, free.splice(at, 1)[0]!);
    }
  }
  return pairs;
}

/** @param min similarity: one minus the edit distance as a share of the longer text */
function isAlike(one: string | null | undefined, other: string | null | undefined, min: number): boolean {
  const [a, b] = [folded(one), folded(other)];
  if (a === '' || a === b) return a !== '';
  return min < 1 && 1 - distance(a, b) / Math.max(a.length, b.length) >= min;
}
