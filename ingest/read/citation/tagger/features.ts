/** Splits a reference into tokens and describes each by hashed features. Any change here needs new weights. */

import { clamp } from '../../../../graph/model/clamp.ts';
import { fnv1a } from '../../../../graph/model/hash.ts';
import { givenNames, titleWords } from '../known-words.ts';
import type { Opening } from '../opening.ts';

export interface Token {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** Runs of letters, runs of digits, and single marks. */
export function tokenize(text: string): Token[] {
  return Array.from(text.matchAll(/[\p{L}\p{M}]+|\d+|\S/gu), ({ 0: token, index }) => ({
    text: token,
    start: index,
    end: index + token.length,
  }));
}

export const featuresPerToken = 61;

function mix(a: number, b: number): number {
  const value = Math.imul(a ^ (a >>> 15), 0x85ebca6b) + b;
  return Math.imul(value ^ (value >>> 13), 0xc2b2ae35);
}

const editorWords = new Set('ed eds editor editors edited hrsg hg hgg dir coord org orgs'.split(' '));
const shapes: readonly (readonly [string, RegExp])[] = [
  ['lower', /^\p{Ll}{4}/u],
  ['short', /^\p{Ll}/u],
  ['initial', /^\p{Lu}$/u],
  ['roman', /^[IVX]+$/],
  ['initials', /^\p{Lu}{2,3}$/u],
  ['capitals', /^\p{Lu}+$/u],
  ['mixed', /^.+\p{Lu}/u],
  ['Long', /^\p{Lu}.{5}/u],
  ['Short', /^\p{Lu}/u],
  ['script', /^\p{L}/u],
];

function shapeOf(token: string): string {
  if (/^\d/.test(token)) return /^(?:1[6-9]|20)\d\d$/.test(token) ? 'year' : `digits${Math.min(token.length, 5)}`;
  if (token.length === 1 && !/\p{L}/u.test(token))
    return /[“”„«»]/.test(token) ? '"' : /[–—‐−]/.test(token) ? '-' : token;
  return shapes.find(([, pattern]) => pattern.test(token))?.[0] ?? 'other';
}

/** What a token is by itself. */
interface Word {
  readonly lower: string;
  readonly shape: string;
  readonly word: number;
  readonly shapeHash: number;
  /** Letters, digits, or the mark itself. */
  readonly kind: number;
  readonly known: number;
  readonly affixes: readonly number[];
}

const words = new Map<string, Word>();
const maxRemembered = 50_000;

function wordOf(token: string): Word {
  const remembered = words.get(token);
  if (remembered !== undefined) return remembered;
  const [lower, shape] = [token.toLowerCase(), shapeOf(token)];
  const isNumber = /^\d/.test(token);
  const word = {
    lower,
    shape,
    word: fnv1a(isNumber ? shape : lower),
    shapeHash: fnv1a(shape),
    kind: isNumber ? 1 : /^\p{L}/u.test(token) ? 0 : fnv1a(shape),
    known: Number(givenNames.has(lower)) + 2 * Number(titleWords.has(lower)),
    affixes: [lower.slice(0, 2), lower.slice(0, 4), lower.slice(-2), lower.slice(-3), lower.slice(-4)].map((part) =>
      isNumber ? 0 : fnv1a(part),
    ),
  };
  if (words.size >= maxRemembered) words.clear();
  words.set(token, word);
  return word;
}

/** The text between two punctuation marks, with the marks that close it. */
interface Piece {
  words: number;
  lowerWords: number;
  numbers: number;
  first: number;
  last: number;
  closing: number;
}

function piecesOf(all: readonly Word[]): { pieces: Piece[]; pieceAt: number[] } {
  const pieces: Piece[] = [];
  const pieceAt = all.map(({ kind, shape, word, shapeHash }, at) => {
    if (at === 0 || (pieces.at(-1)!.closing !== 0 && (kind === 0 || kind === 1)))
      pieces.push({ words: 0, lowerWords: 0, numbers: 0, first: word, last: 0, closing: 0 });
    const piece = pieces.at(-1)!;
    if (kind === 0) piece.words++;
    if (kind === 1) piece.numbers++;
    if (kind === 0 || kind === 1) piece.last = word;
    if (shape === 'lower' || shape === 'short') piece.lowerWords++;
    if (shape.length === 1 && '.,:;()[]"?!/'.includes(shape)) piece.closing = mix(piece.closing, shapeHash);
    return pieces.length - 1;
  });
  return { pieces, pieceAt };
}

const bucket = (count: number) => (count < 4 ? count : count < 6 ? 4 : count < 10 ? 5 : count < 18 ? 6 : 7);

function countsOf(piece: Piece | undefined): number {
  return piece === undefined
    ? -1
    : bucket(piece.words) * 16 + Math.min(piece.lowerWords, 3) * 4 + Math.min(piece.numbers, 2);
}

/**
 * `featuresPerToken` hashes for each token.
 * @param opening the authors that the grammar found
 */
export function featuresOf(tokens: readonly Token[], opening: Opening | null): Int32Array {
  const all = tokens.map(({ text }) => wordOf(text));
  const { pieces, pieceAt } = piecesOf(all);
  const word = (at: number) => all[at]?.word ?? 0;
  const shape = (at: number) => all[at]?.shapeHash ?? 0;
  const known = (at: number) => all[at]?.known ?? 4;
  const spaced = (at: number) => Number(tokens[at]?.start !== tokens[at - 1]?.end);
  const isIn = (at: number) => all[at]!.lower === 'in' && all[at - 1]?.kind !== 0;
  const cues = [
    (at: number) => all[at]!.shape === 'year',
    isIn,
    (at: number) => isIn(at) && all[at + 1]?.shape === ':',
    (at: number) => editorWords.has(all[at]!.lower),
    (at: number) => all[at]!.shape === '"',
    (at: number) => all[at]!.shape === 'lower',
    (at: number) => all[at]!.shape === ':',
  ].map((test) => [all.findIndex((_, at) => test(at)), all.findLastIndex((_, at) => test(at))] as const);
  const features = new Int32Array(all.length * featuresPerToken);
  const body = tokens.findIndex(({ start }, at) => start >= (opening?.end ?? 0) && [0, 1].includes(all[at]!.kind));
  const trust = opening === null ? 0 : 1 + Number(opening.people.evidence >= 2) + 2 * Number(opening.year !== null);
  let [quotes, brackets, sentences] = [0, 0, 0];
  all.forEach((own, at) => {
    let count = 0;
    const add = (a: number, b = 0, c = 0) => {
      features[at * featuresPerToken + count] = mix(mix(mix(++count, a), b), c);
    };
    const { kind, shapeHash } = own;
    const index = pieceAt[at]!;
    const [before, piece, next] = [pieces[index - 1], pieces[index]!, pieces[index + 1]];
    const opens = Number(pieceAt[at - 1] !== index);
    if (own.shape === '"') quotes++;
    if (own.shape === '(' || own.shape === '[') brackets++;
    add(0);
    for (let offset = -2; offset <= 2; offset++) add(word(at + offset), offset === 0 ? 0 : kind);
    add(word(at - 1), own.word);
    add(own.word, word(at + 1));
    add(own.word, shapeHash, opens);
    for (let offset = -3; offset <= 3; offset++) add(shape(at + offset), kind);
    for (let offset = -2; offset <= 1; offset++) add(shape(at + offset), shape(at + offset + 1), kind);
    for (let offset = -3; offset <= 1; offset++)
      add(mix(shape(at + offset), shape(at + offset + 1)), shape(at + offset + 2), kind);
    add(shapeHash, spaced(at), spaced(at + 1));
    for (const affix of own.affixes) add(affix);
    add(known(at), shapeHash);
    add(known(at - 1), known(at + 1), kind);
    add(Math.floor((10 * at) / all.length), kind);
    add(bucket(all.length - at - 1), shapeHash);
    add(bucket(at), shapeHash);
    add(quotes % 2, Math.min(brackets, 1), kind);
    add(Math.min(sentences, 4), kind);
    const seen = cues.map(([first, last]) => Number(first >= 0 && first < at) + 2 * Number(last > at));
    for (const each of seen) add(each, kind);
    add(seen[0]! * 16 + seen[1]! * 4 + seen[3]!, kind, Math.min(sentences, 3));
    add(countsOf(piece), kind);
    add(countsOf(piece), piece.closing, kind);
    add(before?.closing ?? -1, piece.closing, kind);
    add(countsOf(before), kind, opens);
    add(countsOf(next), kind);
    add(countsOf(next), next?.closing ?? -1, mix(piece.closing, kind));
    add(countsOf(pieces[index + 2]), next?.closing ?? -1, kind);
    add(piece.first, Math.min(Math.abs(kind), 2));
    add(piece.last, Math.min(Math.abs(kind), 2));
    add(next?.first ?? 0, Math.min(Math.abs(kind), 2));
    add(next?.last ?? 0, Math.min(Math.abs(kind), 2));
    add(bucket(pieces.length - index - 1), kind);
    add(trust, Math.sign(at - body));
    add(trust, clamp(at - body, -2, 3), shapeHash);
    add(trust, clamp(index - (pieceAt[body] ?? 0), -1, 3), kind);
    if (own.shape === ')' || own.shape === ']') brackets = Math.max(0, brackets - 1);
    if (own.shape === '.' && (tokens[at - 1]?.text.length ?? 0) > 3) sentences++;
  });
  return features;
}
