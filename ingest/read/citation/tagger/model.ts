/** A linear-chain conditional random field over the tokens of a reference: its labels, its file, and Viterbi decoding. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Opening } from '../opening.ts';
import { featuresOf, featuresPerToken, type Token, tokenize } from './features.ts';

export const fields = ['author', 'editor', 'title', 'container', 'date', 'volume', 'page', 'imprint', 'note'] as const;
export type Field = (typeof fields)[number];

/** Label 0 precedes all fields. Field `f` has label `2f + 1`; what follows it up to the next field has `2f + 2`. */
export const labelCount = 2 * fields.length + 1;

/** @param from `labelCount` at the first token */
export function mayFollow(from: number, to: number): boolean {
  if (to === 0) return from === 0 || from === labelCount;
  return to % 2 === 1 || from === to || from === to - 1;
}

/** Weights are stored as bytes, in steps of this size. */
export const weightStep = 1 / 32;
export const transitionCount = (labelCount + 1) * labelCount;

interface Model {
  /** By `to * (labelCount + 1) + from`; minus infinity where a label cannot follow another. */
  readonly transitions: Float64Array;
  /** A hash table with linear probing: pairs of a feature's hash and the offset of its weights, 0 in a free slot. */
  readonly table: Int32Array;
  /** At each offset the number of weights, then pairs of label and weight. */
  readonly weights: Int8Array;
}

const slots = 2 ** 19;

/** The slot of a feature, or the free one where it would be. */
function slotOf(table: Int32Array, feature: number): number {
  let slot = (feature >>> 13) * 2;
  while (table[slot + 1] !== 0 && table[slot] !== feature) slot = (slot + 2) % table.length;
  return slot;
}

/** The file holds the transitions, then for each feature its hash (4 bytes, little-endian) and its weights. */
function parseModel(file: Buffer): Model {
  const weights = new Int8Array(file.buffer, file.byteOffset, file.length);
  const table = new Int32Array(2 * slots);
  for (let at = transitionCount; at < file.length; at += 5 + 2 * weights[at + 4]!) {
    const feature = file.readInt32LE(at);
    const slot = slotOf(table, feature);
    table[slot] = feature;
    table[slot + 1] = at + 4;
  }
  const transitions = Float64Array.from({ length: transitionCount }, (_, at) => {
    const [to, from] = [Math.floor(at / (labelCount + 1)), at % (labelCount + 1)];
    return mayFollow(from, to) ? weights[from * labelCount + to]! : -Infinity;
  });
  return { transitions, table, weights };
}

let loaded: Model | undefined;

export interface Span {
  readonly field: Field;
  readonly start: number;
  readonly end: number;
}

/** The fields of a reference, in the order of the text. The weights are loaded on the first call. */
export function tag(text: string, opening: Opening | null): Span[] {
  loaded ??= parseModel(readFileSync(createRequire(import.meta.url).resolve('#reference-tagger')));
  const tokens = tokenize(text);
  return spansOf(tokens, bestLabels(loaded, featuresOf(tokens, opening)));
}

function bestLabels({ transitions, table, weights }: Model, features: Int32Array): number[] {
  const length = features.length / featuresPerToken;
  const scores = new Float64Array(length * labelCount);
  const previous = new Uint8Array(length * labelCount);
  for (let token = 0; token < length; token++) {
    const row = token * labelCount;
    for (let to = 0; to < labelCount; to++) {
      const into = to * (labelCount + 1);
      let best = token === 0 ? transitions[into + labelCount]! : -Infinity;
      for (let from = 0; token > 0 && from < labelCount; from++) {
        const score = scores[row - labelCount + from]! + transitions[into + from]!;
        if (score <= best) continue;
        best = score;
        previous[row + to] = from;
      }
      scores[row + to] = best;
    }
    for (let feature = token * featuresPerToken; feature < (token + 1) * featuresPerToken; feature++) {
      const offset = table[slotOf(table, features[feature]!) + 1]!;
      const end = offset === 0 ? 0 : offset + 2 * weights[offset]!;
      for (let at = offset + 1; at < end; at += 2) scores[row + weights[at]!]! += weights[at + 1]!;
    }
  }
  const last = scores.subarray((length - 1) * labelCount);
  const labels = [last.indexOf(Math.max(...last))];
  for (let token = length - 1; token > 0; token--) labels.push(previous[token * labelCount + labels.at(-1)!]!);
  return labels.reverse();
}

function spansOf(tokens: readonly Token[], labels: readonly number[]): Span[] {
  const spans: Span[] = [];
  tokens.forEach(({ start, end }, at) => {
    const label = labels[at]!;
    if (label % 2 === 0) return;
    spans.push({ field: fields[(label - 1) / 2]!, start: label === labels[at - 1] ? spans.pop()!.start : start, end });
  });
  return spans;
}
