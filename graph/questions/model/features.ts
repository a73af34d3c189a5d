/**
 * What the three classifiers see of a clause. Training uses the same functions: after a change here, run `npm run train:questions`.
 * A *frame* is a clause as folded words, with `X` for each name and `L` for a reading list.
 */
import type { Qualifiers } from '../qualifiers.ts';
import type { Word } from '../words.ts';

/** Returns the first letters of a word without its ending, which its other forms share. */
export function rootOf(word: string): string {
  return word.length > 3 ? word.replace(/(?:ing|ed|ies|es|ly|[esy])$/, '').slice(0, 7) : word;
}

export interface Vocabulary {
  /** Whether many examples have the folded word. */
  readonly isCommon: (word: string) => boolean;
  /** Whether some example of a question has it, in any form. */
  readonly knows: (word: string) => boolean;
}

/**
 * Features for deciding whether each word is part of a name. Most use only the common words around it, so that they carry
 * over to names and adjectives that no example has.
 */
export function wordFeatures(words: readonly Word[], { isCommon, knows }: Vocabulary): string[][] {
  const forms = words.map(({ folded }) => {
    if (/^(?:1[6-9]|20)\d\d[a-z]?$/.test(folded)) return 'YEAR';
    if (/\d{4} \d{3}|^10 \d{4}|^https? /.test(folded)) return 'ID';
    const last = folded.slice(folded.lastIndexOf(' ') + 1);
    return folded === 'L' || isCommon(folded) ? folded : isCommon(last) ? `?${last}` : '?';
  });
  const isCased = words.some(({ text }) => /^\p{Ll}/u.test(text));
  const shapes = words.map(({ text }, at) => (isCased ? shapeOf(text, at) : ''));
  const stops = words.map(({ text }) => /[,;:.?!)]$/.exec(text)?.[0].replace(/[;.?!)]/, ',') ?? '');
  const form = (at: number): string => forms[at] ?? (at < 0 ? '^' : '$');
  const root = (at: number): string => rootOf(words[at]?.folded ?? '');
  /** The two nearest common words on one side. */
  const anchors = (from: number, step: number): string[] => {
    let at = from + step;
    while (form(at) === '?' || form(at) === 'YEAR') at += step;
    return [form(at), `${form(at)} ${form(at + step)}`];
  };
  return words.map(({ folded }, at) => {
    if (forms[at] === 'ID') return ['ID'];
    const [before, after] = [anchors(at, -1), anchors(at, 1)];
    const [a, b, own, c, d] = [-2, -1, 0, 1, 2].map((offset) => form(at + offset));
    const sort = own !== '?' ? 'common' : folded.includes(' ') ? 'compound' : knows(folded) ? 'rare' : 'new';
    return [
      ...['', `${b} _`, `_ ${c}`, `${b} _ ${c}`, `${a} ${b} _ ${c}`].map((around) => `${sort} ${around}`),
      ...[`0 ${own}`, `-1 ${b}`, `+1 ${c}`, `-2 ${a}`, `+2 ${d}`, `-0 ${b} ${own}`, `0+ ${own} ${c}`],
      ...[`--0 ${a} ${b} ${own}`, `-0+ ${b} ${own} ${c}`, `0++ ${own} ${c} ${d}`],
      ...before.map((each) => `< ${each} ${own}`),
      ...after.map((each) => `> ${own} ${each}`),
      `<> ${before[0]} ${own} ${after[0]}`,
      `shape ${shapes[at]} ${own === '?'}`,
      `shapes ${shapes[at - 1]} ${shapes[at]} ${shapes[at + 1]}`,
      `stops ${stops[at - 1]} ${at === words.length - 1 ? '' : stops[at]} ${own}`,
      `word ${rootOf(folded.slice(folded.lastIndexOf(' ') + 1))}`,
      `whole ${folded}`,
      `word- ${root(at - 1)}`,
      `word+ ${root(at + 1)}`,
      `word-0 ${root(at - 1)} ${root(at)}`,
      `word0+ ${root(at)} ${root(at + 1)}`,
    ];
  });
}

function shapeOf(text: string, at: number): string {
  if (/^\W*\p{L}.*(?:\p{Lu}|\d)|\d.*\p{L}/u.test(text)) return 'code';
  return at > 0 && /^\W*\p{Lu}./u.test(text) ? 'capital' : 'plain';
}

const articles = new Set(['the', 'a', 'an']);
const pronouns = new Set(['it', 'its', 'them']);

/** Splits words with hyphens, drops articles, and makes all numbers one word. */
export function partsOf(frame: readonly string[]): string[] {
  return frame
    .flatMap((word) => word.split(' '))
    .filter((word) => !articles.has(word))
    .map((word) => (/^\d+$/.test(word) ? '0' : word));
}

/** Features for deciding what a clause asks. They include each word's side of the name: "X builds on" is not "builds on X". */
export function intentFeatures(frame: readonly string[], qualifiers: Qualifiers): string[] {
  const isNamed = frame.includes('X');
  const words = partsOf(frame).map((word) => (!isNamed && pronouns.has(word) ? 'X' : word));
  const roots = words.map(rootOf);
  const [first, last] = [words.indexOf('X'), words.lastIndexOf('X')];
  const features = [...roots, '$'].flatMap((root, at) => [
    root,
    `${roots[at - 1] ?? '^'} ${root}`,
    `${words[at - 2] ?? '^'} ${words[at - 1] ?? '^'} ${words[at] ?? '$'}`,
    `${roots[at - 2] ?? '^'} _ ${root}`,
    // Long words count twice, because they carry the meaning.
    ...(root.length > 3 ? [`${root.slice(0, 5)}-`] : []),
    ...(at < last ? [`${words[at]}<`, `${root}<<`] : []),
    ...(first >= 0 && at > first ? [`>${words[at]}`, `>>${root}`] : []),
  ]);
  // The words right before the name decide between "key papers on X" and "key papers that build on X".
  const nearest = first < 0 ? [] : [2, 3].map((length) => `@ ${roots.slice(Math.max(0, first - length), first)}`);
  const stated = Object.keys(qualifiers).filter((name) => ['weeks', 'hours', 'export', 'limit'].includes(name));
  const names = `# ${Math.min(3, words.filter((word) => word === 'X').length)}`;
  return [
    ...new Set([
      ...features,
      ...nearest,
      ...nearest.map((each) => `@${each}`),
      ...stated.map((name) => `# ${name}`),
      names,
    ]),
  ];
}

/** Features for deciding the role of each name of a frame. */
export function roleFeatures(frame: readonly string[]): string[][] {
  const roots = partsOf(frame).map(rootOf);
  const places = roots.flatMap((root, at) => (root === 'X' ? [at] : []));
  const run = (from: number, to: number): string =>
    Array.from({ length: to - from }, (_, step) => roots[from + step] ?? '#').join(' ');
  return places.map((at, index) => {
    const place = `${Math.min(index, 2)}${index === places.length - 1 ? '$' : ''}`;
    const near = [1, 2, 3].flatMap((length) => [`< ${run(at - length, at)}`, `> ${run(at + 1, at + 1 + length)}`]);
    return [
      ...new Set([
        place,
        ...[...near, `<> ${run(at - 1, at + 2)}`].flatMap((feature) => [feature, `${place} ${feature}`]),
        ...roots.slice(Math.max(0, at - 7), at).map((root) => `<< ${root}`),
        ...roots.map((root, other) => `${place} ${other < at ? '<' : '>'}* ${root}`),
      ]),
    ];
  });
}
