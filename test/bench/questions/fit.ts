/** Fits the model that reads questions to its examples. The same examples give the same bytes. */

import { grammarWords } from '../../../graph/model/words.ts';
import {
  intentFeatures,
  roleFeatures,
  rootOf,
  type Vocabulary,
  wordFeatures,
} from '../../../graph/questions/model/features.ts';
import { hashOf, type ModelHeader, roles, softmax, weightStep } from '../../../graph/questions/model/question-model.ts';
import { type Word, wordsOf } from '../../../graph/questions/words.ts';
import { randomNumbers } from '../data/copying-model.ts';
import { type Example, pick, type Random, readExamples, readNames, shuffled } from './examples.ts';

interface Row {
  readonly features: readonly string[];
  readonly label: number;
}

const commonWords = 330;
const compoundShare = 0.5;
/** Words that follow or precede a name without being part of it. */
const besideNames =
  /^(?:papers?|articles?|works?|research|literature|publications|please|thanks|first|next|here|now|today|only|bibtex|quickly|properly|overall|myself)$/;
/** Stands for any word that no example has. */
const unknownWord = 'zzz';
/** Each step ignores this share of the features, so that no single one decides. */
const dropout = 0.2;
/** A feature whose weights are all smaller is left out of the file. */
const minWeight = 0.1;

export function fitModel(): Buffer {
  const random = randomNumbers(1);
  const examples = readExamples();
  const intents = [...new Set(examples.map(({ intent }) => intent))];
  const counts = wordCounts(examples);
  const common = [...counts.keys()].slice(0, commonWords);
  const rare = [...counts.keys()].slice(commonWords).filter((word) => /^[a-z]{4,}$/.test(word));
  const compounding = [...counts.keys()]
    .slice(0, 2 * commonWords)
    .filter((word) => /^[a-z]{3,}(?<!ed|able)$/.test(word) && !grammarWords.has(word) && !besideNames.test(word));
  const asking = examples.filter(({ intent }) => !['other', 'context', 'restriction'].includes(intent));
  const words = [...new Set([...wordCounts(asking).keys()].flatMap((word) => [word, ...word.split(' ')]))];
  const [commonSet, roots, names] = [new Set(common), new Set(words.map(rootOf)), readNames()];
  const vocabulary: Vocabulary = {
    isCommon: (word) => commonSet.has(word),
    knows: (word) => word.split(' ').every((part) => roots.has(rootOf(part))),
  };
  const frameOf = ({ words }: Example): string[] => words.map(({ folded }) => folded);
  const wordRows = examples.flatMap((example) => {
    const own = randomNumbers(example.seed);
    // Short sentences are few, and the commonest in use.
    const copies = example.words.length <= 4 ? 2 : Number(own() < 0.5);
    return Array.from({ length: copies }, () => {
      const name = (isSetOff: boolean): string =>
        isSetOff && own() < compoundShare ? compoundName(names[1]!, compounding, own) : madeUpName(names, rare, own);
      const { words, isName } = withNames(example, name, own);
      // Now and then a rare word of the question is hidden too: an unknown word need not be a name.
      const isShown = (word: string): boolean =>
        /^L$|\d/.test(word) || commonSet.has(word) || (counts.has(word) && own() > 0.03);
      const shown = words.map((word) => (isShown(word.folded) ? word : { ...word, folded: unknownWord }));
      return wordFeatures(shown, vocabulary).map((features, at) => ({
        features: features.filter((feature) => !feature.includes(unknownWord)),
        label: Number(isName[at]),
      }));
    }).flat();
  });
  const roleRows = examples.flatMap((example) =>
    roleFeatures(frameOf(example)).map((features, at) => ({ features, label: roles.indexOf(example.roles[at]!) })),
  );
  const intentRows = examples.map((example) => ({
    features: intentFeatures(frameOf(example), example.qualifiers),
    label: intents.indexOf(example.intent),
  }));
  const tables = [
    regress(wordRows, { labels: 2, rate: 2.5, rounds: 5 }, random),
    regress(roleRows, { labels: roles.length, rate: 5, rounds: 8 }, random),
    regress(intentRows, { labels: intents.length, rate: 7, rounds: 10 }, random),
  ] as const;
  const header: ModelHeader = { intents, sizes: [tables[0].size, tables[1].size, tables[2].size], common, words };
  const json = Buffer.from(JSON.stringify(header));
  return Buffer.concat([uint32s([json.length]), json, ...tables.map(({ bytes }) => bytes)]);
}

/** Returns the words outside names with the number of lines that have them, the most frequent first. */
function wordCounts(examples: readonly Example[]): Map<string, number> {
  const counts = new Map<string, number>();
  const seen = new Set<string>();
  for (const { words, line } of examples) {
    for (const { folded } of words) {
      if (folded === 'X' || folded === 'L' || seen.has(`${line} ${folded}`)) continue;
      seen.add(`${line} ${folded}`);
      counts.set(folded, (counts.get(folded) ?? 0) + 1);
    }
  }
  return new Map([...counts].sort((a, b) => b[1] - a[1]));
}

/** Some names get a word that no example has, or one that examples use for something else. */
function madeUpName(names: readonly (readonly string[])[], rare: readonly string[], random: Random): string {
  const name = pick(names[pick([0, 0, 0, 0, 1, 1, 2, 2, 3, 4], random)]!, random);
  const varied = name.replace(/\b[a-z]{4,}\b/g, (word) => {
    const chance = random();
    return chance < 0.15 ? unknownWord : chance < 0.27 ? pick(rare, random) : word;
  });
  return random() < 0.3 ? varied.toLowerCase() : varied;
}

/** Joins a word of questions and another one, as in "key exchange" and "protected areas". */
function compoundName(singles: readonly string[], compounding: readonly string[], random: Random): string {
  const other = random() < 0.6 ? unknownWord : pick(singles, random);
  return shuffled([pick(compounding, random), other], random).join(' ');
}

/** @param name is told whether the name stands between a preposition and the end, where nothing else does */
function withNames(
  { words }: Example,
  name: (isSetOff: boolean) => string,
  random: Random,
): { words: Word[]; isName: boolean[] } {
  const isSetOff = (at: number): boolean =>
    at === words.length - 1 && /^(?:about|on|of|for|to|in|into|with)$/.test(words[at - 1]?.folded ?? '');
  const isLowerCase = random() < 0.15;
  const parts = words.flatMap((word, at) =>
    word.folded === 'X'
      ? wordsOf(word.text.replace('X', name(isSetOff(at)))).map((each) => [each, true] as const)
      : [[word, false] as const],
  );
  return {
    words: parts.map(([word]) => (isLowerCase ? { ...word, text: word.text.toLowerCase() } : word)),
    isName: parts.map(([, isName]) => isName),
  };
}

interface Schedule {
  readonly labels: number;
  /** Divided by the number of a row's features, so that short sentences are learnt as fast as long ones. */
  readonly rate: number;
  readonly rounds: number;
}

/** Logistic regression by stochastic gradient descent. Returns its table as the model's file has it. */
function regress(rows: readonly Row[], { labels, rate, rounds }: Schedule, random: Random) {
  const offsets = new Map<number, number>();
  const offsetOf = (hash: number): number => offsets.get(hash) ?? offsets.set(hash, offsets.size * labels).get(hash)!;
  const prepared = rows.map(({ features, label }) => ({
    label,
    all: features.map((each) => offsetOf(hashOf(each) | 0)),
  }));
  const weights = new Float64Array(offsets.size * labels);
  const scores = new Float64Array(labels);
  let left = rounds * rows.length;
  for (let round = 0; round < rounds; round++) {
    for (const { label, all } of shuffled(prepared, random)) {
      const used = all.filter(() => random() >= dropout);
      scores.fill(0);
      for (const offset of used) for (let at = 0; at < labels; at++) scores[at]! += weights[offset + at]!;
      const errors = softmax(scores);
      errors[label]!--;
      const step = (rate * (left-- / (rounds * rows.length))) / (all.length + 5);
      for (let at = 0; at < labels; at++) {
        if (Math.abs(errors[at]!) > 0.002) for (const offset of used) weights[offset + at]! -= step * errors[at]!;
      }
    }
  }
  const kept = [...offsets]
    .map(([hash, offset]) => [hash >>> 0, weights.subarray(offset, offset + labels)] as const)
    .filter(([, own]) => own.some((weight) => Math.abs(weight) >= minWeight))
    .sort((a, b) => a[0] - b[0]);
  const stored = (weight: number): number => Math.round((weight * (1 - dropout)) / weightStep);
  const table = Int8Array.from(
    kept.flatMap(([, own]) => [...own].map((each) => Math.max(-127, Math.min(127, stored(each))))),
  );
  return { size: kept.length, bytes: Buffer.concat([uint32s(kept.map(([hash]) => hash)), Buffer.from(table.buffer)]) };
}

function uint32s(numbers: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * numbers.length);
  for (const [at, number] of numbers.entries()) bytes.writeUInt32LE(number, 4 * at);
  return bytes;
}
