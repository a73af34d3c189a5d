/**
 * The trained model that reads questions: three logistic regressions and their vocabulary, as `data/question-reader/weights.bin`
 * stores them. The file has the length of a JSON header (4 bytes), the header, and then for each classifier its sorted feature
 * hashes (4 bytes each) and one row of weights (1 byte each) per feature. Numbers are little-endian.
 */

import { fnv1a } from '../../model/hash.ts';
import type { Intent } from '../intents.ts';
import type { Qualifiers } from '../qualifiers.ts';
import { isMisspelt } from '../spelling.ts';
import type { Word } from '../words.ts';
import { intentFeatures, partsOf, roleFeatures, rootOf, type Vocabulary, wordFeatures } from './features.ts';

/** What a name is to the question. An `aside` only says who is asking; `not` is to be left out of the answer. */
export const roles = ['subject', 'known', 'include', 'about', 'by', 'aside', 'not'] as const;
export type Role = (typeof roles)[number];

export interface ModelHeader {
  readonly intents: readonly Intent[];
  /** The number of features of the classifiers for words, roles and intents. */
  readonly sizes: readonly [number, number, number];
  /** The words that many examples have, the most frequent first. */
  readonly common: readonly string[];
  /** All words of the examples that Stemma answers, in the same order. */
  readonly words: readonly string[];
}

export const weightStep = 1 / 20;
/** Typing errors are corrected in this many of the most frequent words. */
const speltWords = 1000;

export function hashOf(feature: string): number {
  return fnv1a(feature) >>> 0;
}

/** Turns scores into probabilities, in place. */
export function softmax(scores: Float64Array): Float64Array {
  let [max, total] = [-Infinity, 0];
  for (const score of scores) max = Math.max(max, score);
  for (let at = 0; at < scores.length; at++) total += scores[at] = Math.exp(scores[at]! - max);
  for (let at = 0; at < scores.length; at++) scores[at]! /= total;
  return scores;
}

type Classifier = (features: readonly string[]) => Float64Array;

export class QuestionModel implements Vocabulary {
  readonly #intents: readonly Intent[];
  readonly #common: ReadonlySet<string>;
  readonly #words: readonly string[];
  readonly #roots: ReadonlySet<string>;
  readonly #classifiers: { readonly [Name in 'words' | 'roles' | 'intents']: Classifier };

  constructor(file: Uint8Array) {
    const view = new DataView(file.buffer, file.byteOffset, file.length);
    let offset = 4 + view.getUint32(0, true);
    const { intents, sizes, common, words }: ModelHeader = JSON.parse(
      new TextDecoder().decode(file.subarray(4, offset)),
    );
    const next = (size: number, labels: number): Classifier => {
      const start = offset;
      offset += size * (4 + labels);
      return classifierAt(view, start, size, labels);
    };
    this.#intents = intents;
    this.#common = new Set(common);
    this.#words = words;
    this.#roots = new Set(words.map(rootOf));
    this.#classifiers = {
      words: next(sizes[0], 2),
      roles: next(sizes[1], roles.length),
      intents: next(sizes[2], intents.length),
    };
  }

  /** Returns for each word the log odds that it is part of a name. */
  nameOdds(words: readonly Word[]): number[] {
    return wordFeatures(words, this).map((features) => {
      const [outside, inside] = this.#classifiers.words(features);
      return inside! - outside!;
    });
  }

  /** Returns for each name of the frame the probability of each role. */
  rolesIn(frame: readonly string[]): Record<Role, number>[] {
    return roleFeatures(frame).map((features) => {
      const probabilities = softmax(this.#classifiers.roles(features));
      return Object.fromEntries(roles.map((role, at) => [role, probabilities[at]!])) as Record<Role, number>;
    });
  }

  /** Returns all intents with their probabilities, the likeliest first. */
  intentsOf(frame: readonly string[], qualifiers: Qualifiers): [Intent, number][] {
    if (frame.join() === 'X' && qualifiers.weeks === undefined && qualifiers.hours === undefined) return [['about', 1]];
    const probabilities = softmax(this.#classifiers.intents(intentFeatures(frame, qualifiers)));
    return this.#intents
      .map((intent, at): [Intent, number] => [intent, probabilities[at]!])
      .sort((a, b) => b[1] - a[1]);
  }

  readonly isCommon = (folded: string): boolean => this.#common.has(folded);

  readonly knows = (folded: string): boolean => folded.split(' ').every((part) => this.#roots.has(rootOf(part)));

  /** Whether an example of a question has this very word. */
  has(folded: string): boolean {
    return this.#words.includes(folded);
  }

  /** Whether examples have one word of a frame right before the other. */
  knowsPair(first: string, second: string): boolean {
    const pair = [partsOf([first]).at(-1), partsOf([second])[0]].map((word) => word && rootOf(word));
    // Articles are no part of a frame.
    if (pair.includes(undefined)) return true;
    return this.#classifiers.intents([pair.join(' ')]).some((weight) => weight !== 0);
  }

  /** Returns the frequent word that an unknown word is a misspelling of. */
  corrected(folded: string): string | undefined {
    if (folded.length < 3 || this.has(folded)) return undefined;
    return this.#words
      .slice(0, speltWords)
      .find((word) => word[0] === folded[0] && !word.includes(' ') && isMisspelt(folded, word));
  }
}

function classifierAt(view: DataView, start: number, size: number, labels: number): Classifier {
  const rowOf = (hash: number): number => {
    let [low, high] = [0, size];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (view.getUint32(start + 4 * middle, true) < hash) low = middle + 1;
      else high = middle;
    }
    return low < size && view.getUint32(start + 4 * low, true) === hash ? low : -1;
  };
  return (features) => {
    const scores = new Float64Array(labels);
    for (const row of features.map((feature) => rowOf(hashOf(feature))).filter((row) => row >= 0)) {
      const at = start + 4 * size + row * labels;
      for (let label = 0; label < labels; label++) scores[label]! += weightStep * view.getInt8(at + label);
    }
    return scores;
  };
}
