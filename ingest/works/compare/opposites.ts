/**
 * Titles that differ in one word and mean the opposite, or are about the other work: "synchronous" and "asynchronous",
 * "lower" and "upper", "Comments on …". Spelling alone takes them for misprints.
 */

const pairs: readonly (readonly [string, string])[] = [
  ['lower', 'upper'],
  ['local', 'global'],
  ['read', 'write'],
  ['with', 'without'],
  ['over', 'under'],
  ['input', 'output'],
  ['internal', 'external'],
  ['horizontal', 'vertical'],
  ['centralized', 'decentralized'],
  ['hard', 'soft'],
  ['offline', 'online'],
  ['before', 'after'],
  ['sender', 'receiver'],
  ['client', 'server'],
  ['row', 'column'],
  ['odd', 'even'],
  ['forward', 'backward'],
  ['best', 'worst'],
  ['weak', 'strong'],
];
const opposites = new Map(pairs.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]));
const negations = ['a', 'im', 'in', 'ir', 'non', 'un', 'de', 'dis', 'semi', 'anti', 'inter', 'intra'];

/** Words by which a title says that it is about another work, not that work. */
const aboutAnother = new Set(
  'comment comments commentary reply replies response rejoinder rebuttal erratum errata corrigendum corrigenda correction corrections retraction revisited addendum review'.split(
    ' ',
  ),
);

/** One normalized title has a word whose opposite stands in the other in its place. */
export function meanOpposites(a: string, b: string): boolean {
  const [onlyA, onlyB] = [wordsMissingIn(a, b), wordsMissingIn(b, a)];
  // "Vitamin C" and "Vitamin D". Scans confuse "i" and "l".
  if ([onlyA, onlyB].every((words) => /^[b-hj-km-z]$/.test(words.join(' ')))) return true;
  return onlyA.some((word) => onlyB.some((other) => areOpposites(word, other)));
}

/** Exactly one of two normalized titles says that it comments on, corrects or revisits a work. */
export function isAboutTheOther(a: string, b: string): boolean {
  return saysItIsAboutAnother(a) !== saysItIsAboutAnother(b);
}

/** @param normalized a title, or words beside one */
export function saysItIsAboutAnother(normalized: string): boolean {
  return normalized.split(' ').some((word) => aboutAnother.has(word));
}

function areOpposites(a: string, b: string): boolean {
  if (opposites.get(withoutS(a)) === withoutS(b)) return true;
  const [shorter, longer] = a.length <= b.length ? [a, b] : [b, a];
  return shorter.length >= 4 && longer.endsWith(shorter) && negations.includes(longer.slice(0, -shorter.length));
}

function withoutS(word: string): string {
  return word.endsWith('s') ? word.slice(0, -1) : word;
}

function wordsMissingIn(a: string, b: string): string[] {
  const there = b.split(' ');
  return a.split(' ').filter((word) => !there.includes(word));
}
