/**
 * Rebuilds the weights of the reference tagger: `npm run train:tagger -- ANYSTYLE_CHECKOUT GROBID_CHECKOUT`.
 * Maximizes the likelihood by AdaGrad, with feature dropout, and averages the last epochs. The seed is fixed.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { featuresPerToken } from '../../../ingest/read/citation/tagger/features.ts';
import { labelCount, mayFollow, transitionCount, weightStep } from '../../../ingest/read/citation/tagger/model.ts';
import { type Example, readExamples } from './examples.ts';

const epochs = 4;
const averagedEpochs = 2;
const rate = 0.1;
const dropout = 0.15;
/** Smaller weights are not stored. */
const minWeight = 0.07;

let seed = 1;
/** Xorshift, from 0 to 1. */
function random(): number {
  seed ^= seed << 13;
  seed ^= seed >>> 17;
  seed ^= seed << 5;
  return (seed >>> 0) / 2 ** 32;
}

/** Replaces each hash by the offset of its weights, or by -1 if only one reference has it. Returns the hashes in that order. */
function indexFeatures(examples: readonly Example[]): number[] {
  const firstSeen = new Map<number, number>();
  const offsets = new Map<number, number>();
  for (const { features, reference } of examples) {
    for (const feature of features) {
      if (offsets.has(feature)) continue;
      const first = firstSeen.get(feature);
      if (first === undefined) firstSeen.set(feature, reference);
      else if (first !== reference) offsets.set(feature, transitionCount + offsets.size * labelCount);
    }
  }
  for (const { features } of examples) features.set(features.map((feature) => offsets.get(feature) ?? -1));
  return [...offsets.keys()];
}

/** The exponentials of each token's label scores. */
function potentials(weights: Float32Array, features: Int32Array, scale: number): Float64Array {
  const scores = new Float64Array((features.length / featuresPerToken) * labelCount);
  for (let at = 0; at < features.length; at++) {
    const [offset, row] = [features[at]!, Math.floor(at / featuresPerToken) * labelCount];
    for (let label = 0; offset >= 0 && label < labelCount; label++) scores[row + label]! += weights[offset + label]!;
  }
  return scores.map((score) => Math.exp(score * scale));
}

/** Forward-backward: the expected counts of labels by token, and of transitions. */
function expectations(nodes: Float64Array, edges: Float64Array): { labels: Float64Array; transitions: Float64Array } {
  const forward = new Float64Array(nodes.length);
  const sums: number[] = [];
  for (let row = 0; row < nodes.length; row += labelCount) {
    let sum = 0;
    for (let to = 0; to < labelCount; to++) {
      let into = row === 0 ? edges[labelCount * labelCount + to]! : 0;
      for (let from = 0; row > 0 && from < labelCount; from++)
        into += forward[row - labelCount + from]! * edges[from * labelCount + to]!;
      forward[row + to] = into * nodes[row + to]!;
      sum += forward[row + to]!;
    }
    for (let to = 0; to < labelCount; to++) forward[row + to]! /= sum;
    sums.push(sum);
  }
  const backward = new Float64Array(nodes.length).fill(1, -labelCount);
  const transitions = new Float64Array(transitionCount);
  for (let row = nodes.length - labelCount; row > 0; row -= labelCount) {
    for (let to = 0; to < labelCount; to++) {
      const ahead = (nodes[row + to]! * backward[row + to]!) / sums[row / labelCount]!;
      for (let from = 0; from < labelCount; from++) {
        const path = edges[from * labelCount + to]! * ahead;
        backward[row - labelCount + from]! += path;
        transitions[from * labelCount + to]! += forward[row - labelCount + from]! * path;
      }
    }
  }
  const labels = forward.map((value, at) => value * backward[at]!);
  transitions.set(labels.subarray(0, labelCount), labelCount * labelCount);
  return { labels, transitions };
}

function learn(weights: Float32Array, squares: Float32Array, example: Example): void {
  const step = (at: number, gradient: number) => {
    squares[at]! += gradient * gradient;
    weights[at]! -= (rate * gradient) / Math.sqrt(squares[at]!);
  };
  const features = example.features.map((offset) => (random() < dropout ? -1 : offset));
  const edges = new Float64Array(transitionCount).map((_, at) =>
    mayFollow(Math.floor(at / labelCount), at % labelCount) ? Math.exp(weights[at]!) : 0,
  );
  const { labels, transitions } = expectations(potentials(weights, features, 1 / (1 - dropout)), edges);
  example.labels.forEach((label, token) => {
    labels[token * labelCount + label]!--;
    transitions[(example.labels[token - 1] ?? labelCount) * labelCount + label]!--;
  });
  transitions.forEach((gradient, at) => {
    step(at, gradient);
  });
  for (let at = 0; at < labels.length; at++) {
    if (Math.abs(labels[at]!) < 0.005) continue;
    const first = Math.floor(at / labelCount) * featuresPerToken;
    for (const offset of features.subarray(first, first + featuresPerToken))
      if (offset >= 0) step(offset + (at % labelCount), labels[at]!);
  }
}

function train(examples: readonly Example[], size: number): Float32Array {
  const [weights, squares, average] = [
    new Float32Array(size),
    new Float32Array(size).fill(0.1),
    new Float32Array(size),
  ];
  for (let epoch = 1; epoch <= epochs; epoch++) {
    const shuffled = examples.map((example) => ({ example, place: random() })).sort((a, b) => a.place - b.place);
    for (const { example } of shuffled) learn(weights, squares, example);
    if (epoch > epochs - averagedEpochs)
      for (let at = 0; at < size; at++) average[at]! += weights[at]! / averagedEpochs;
    console.log(`Epoch ${epoch} of ${epochs}`);
  }
  return average;
}

/** In the layout that `parseModel` reads. */
function toFile(weights: Float32Array, hashes: readonly number[]): Buffer {
  const toByte = (weight: number) => Math.max(-127, Math.min(127, Math.round(weight / weightStep)));
  const bytes = Array.from(weights.subarray(0, transitionCount), toByte);
  hashes.forEach((hash, index) => {
    const start = transitionCount + index * labelCount;
    const pairs = [...weights.subarray(start, start + labelCount)].flatMap((weight, label) =>
      Math.abs(weight) < minWeight ? [] : [label, toByte(weight)],
    );
    if (pairs.length > 0) bytes.push(hash, hash >> 8, hash >> 16, hash >> 24, pairs.length / 2, ...pairs);
  });
  return Buffer.from(bytes);
}

const [anystyle, grobid] = process.argv.slice(2);
if (anystyle === undefined || grobid === undefined) throw new Error('Give the checkouts of AnyStyle and GROBID.');
const heldOut = new Set(readFileSync('data/reference-tagger/held-out.txt', 'utf8').split('\n'));
const examples = readExamples(anystyle, grobid, heldOut);
const hashes = indexFeatures(examples);
const file = toFile(train(examples, transitionCount + hashes.length * labelCount), hashes);
writeFileSync('data/reference-tagger/weights.bin', file);
console.log(
  `${examples.at(-1)!.reference + 1} references, ${examples.length} examples, ${hashes.length} features, ${file.length} bytes`,
);
