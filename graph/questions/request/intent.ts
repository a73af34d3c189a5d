/**
 * Scores what a clause asks for, by logistic regression on its words, their order and its cue phrases. The model is fitted to
 * `examples.json` (model-written) when first needed; to teach a phrasing, add an example. X stands for a name, L for a reading list.
 */
import { fold } from '../../model/folding.ts';
import type { Ask } from '../reading.ts';
import { wordsOf } from '../sentence.ts';
import { cuesIn, type Intent } from './cue-phrases.ts';

export interface Scored {
  readonly intent: Ask | 'other';
  readonly probability: number;
}

export interface IntentModel {
  /** Returns all intents, the likeliest first. @param words folded, but for X and L */
  readonly score: (words: readonly string[]) => Scored[];
  /** How often the example questions have the word: all of them, or those of one intent. */
  readonly usage: (folded: string, intent?: Ask) => number;
}

type Examples = Readonly<Record<string, readonly string[]>>;

const rounds = 8;
const learningRate = 0.25;
/** A prime: stepping by it visits every example, in a fixed order that mixes the intents. */
const stride = 7919;

let model: Promise<IntentModel> | undefined;

export function intentModel(): Promise<IntentModel> {
  model ??= import('./examples.json', { with: { type: 'json' } }).then((examples) => train(examples.default));
  return model;
}

function train(examples: Examples): IntentModel {
  const intents = Object.keys(examples) as Intent[];
  const weights = new Map<string, Float64Array>();
  const weightsOf = (feature: string): Float64Array =>
    weights.get(feature) ?? weights.set(feature, new Float64Array(intents.length)).get(feature)!;
  const rows = intents.flatMap((intent, label) =>
    examples[intent]!.map((text) => ({ label, features: featuresOf(wordsOfExample(text)).map(weightsOf) })),
  );
  for (let step = 0; step < rounds * rows.length; step++) {
    const { label, features } = rows[(step * stride) % rows.length]!;
    const errors = probabilities(features, intents.length);
    errors[label]!--;
    const rate = learningRate * (1 - step / (rounds * rows.length));
    for (const own of features) for (let at = 0; at < own.length; at++) own[at]! -= rate * errors[at]!;
  }
  const counts = new Map<string, number>();
  for (const intent of intents.filter((each) => each !== 'other')) {
    for (const stem of examples[intent]!.flatMap(wordsOfExample).map(stemOf)) {
      for (const key of [stem, `${intent} ${stem}`]) counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  }
  const score: IntentModel['score'] = (words) => {
    const features = featuresOf(words).flatMap((feature) => weights.get(feature) ?? []);
    const all = probabilities(features, intents.length);
    return intents
      .map((intent, at) => ({ intent, probability: all[at]! }))
      .sort((a, b) => b.probability - a.probability);
  };
  const usage: IntentModel['usage'] = (folded, intent) =>
    counts.get(intent === undefined ? stemOf(folded) : `${intent} ${stemOf(folded)}`) ?? 0;
  return { score, usage };
}

function wordsOfExample(text: string): string[] {
  return wordsOf(text.replaceAll('"', '')).map((word) => /\b[XL]\b/.exec(word.text)?.[0] ?? fold(word.text));
}

function probabilities(features: readonly Float64Array[], count: number): Float64Array {
  const sums = new Float64Array(count);
  for (const own of features) for (let at = 0; at < count; at++) sums[at]! += own[at]!;
  const max = Math.max(...sums);
  let total = 0;
  for (let at = 0; at < count; at++) total += sums[at] = Math.exp(sums[at]! - max);
  for (let at = 0; at < count; at++) sums[at]! /= total;
  return sums;
}

const pronouns = new Set(['it', 'its', 'them']);
const articles = new Set(['the', 'a', 'an']);
const number = /^(?:\d+|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve)$/;

/** Cues, stems, pairs of neighbours, and the side of the name on which each stem stands: "X builds on" is not "builds on X". */
function featuresOf(words: readonly string[]): string[] {
  const stems = words
    .flatMap((word) => word.split(' '))
    .filter((word) => !articles.has(word))
    .map((word) => (pronouns.has(word) ? 'X' : number.test(word) ? '0' : stemOf(word)));
  const [first, last] = [stems.indexOf('X'), stems.lastIndexOf('X')];
  const features = [...stems, '$'].flatMap((stem, at) => [
    stem,
    `${stems[at - 1] ?? '^'} ${stem}`,
    // Long words count twice, also by their first letters: they carry the meaning.
    ...(stem.length > 4 ? [`${stem.slice(0, 5)}-`] : []),
    ...(at < last ? [`${stem}<`] : []),
    ...(first >= 0 && at > first ? [`>${stem}`] : []),
  ]);
  const cues = cuesIn(words.join(' '));
  // The best cue stands three times, and so gains weight faster than a word.
  const best = [1, 2, 3].map((copy) => `#${copy} ${cues[0]}`);
  return [...new Set([...features, ...cues.map((ask) => `# ${ask}`), ...best])];
}

function stemOf(word: string): string {
  return word.length > 4 ? word.replace(/(?:ing|ed|es|e|s)$/, '') : word;
}
