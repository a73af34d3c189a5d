/**
 * Ranks papers by how well their titles, keywords and abstracts match some words.
 *
 * Source: BM25F (Robertson and Zaragoza, "The Probabilistic Relevance Framework", 2009), with pairs of neighbouring words as further
 * terms (Metzler and Croft, "A Markov Random Field Model for Term Dependencies", 2005).
 */

import { stopWords, topicWords } from '../../model/words.ts';
import { type CitationGraph, isStub, referencesOf } from '../arrays/citation-graph.ts';
import { type PaperWeight, type WeightSums, withSums } from '../arrays/weighted-papers.ts';
import { type FoundTerms, findTerms, type Postings } from './find-terms.ts';
import { spelledOut } from './long-forms.ts';
import type { PaperTexts } from './paper-texts.ts';
import { termOf } from './terms.ts';

export interface WordMatch {
  readonly words: readonly string[];
  readonly found: FoundTerms;
  /** The best papers, best first, each with its share of the best record's score. */
  readonly ranked: readonly PaperWeight[];
  /** For each of them, the share of the words that it has. Rare words count more. */
  readonly coverage: ReadonlyMap<number, number>;
  /** Whether a paper that lacks some of the words may still be on the topic. */
  readonly isNear: (paper: number) => boolean;
  /** The papers with all words in their title, each with the number of its words that narrow the topic. */
  readonly titled: ReadonlyMap<number, number>;
  /** The share of all records that have every word. */
  readonly breadth: number;
}

const k1 = 1.2;
const b = 0.5;
/** A word in the title or the keywords counts as often as this. */
const headWeight = 3;
const pairWeight = 0.5;
const maxWords = 24;
const genreWords = /^(?:survey|review|overview|introduction|comprehensive|systematic|literature)s?$/;
/** Words of a title that do not narrow its topic. */
const generalTerms = new Set(
  [
    ...stopWords,
    ...topicWords(`advances art challenges comprehensive critical current directions evidence future guide
    handbook literature meta past present principles progress recent state systematic trends tutorial update`),
  ].map(termOf),
);
/** A paper with only some words of a name must have this share of them. */
const minCoverage = 0.5;
const maxRanked = 1000;
/** Papers of a word whose references are looked at. */
const sampleSize = 1000;
/** Citations that count as seen before any, so that a handful does not decide for a rare word. */
const assumedCitations = 5;

export function matchWords(graph: CitationGraph, texts: PaperTexts, text: string): WordMatch {
  const { words, acronyms } = spelledOut(texts, wordsToMatch(text));
  const found = findTerms(texts, words, acronyms);
  const corpus = corpusOf(graph, texts);
  const rarityOf = ({ papers }: Postings): number => {
    const count = countRecords(graph, papers);
    return Math.log(1 + (corpus.records - count + 0.5) / (count + 0.5));
  };
  const rarities = found.words.map(rarityOf);
  const weights = found.words.map(({ papers }, at) =>
    rarities.length === 1 ? 1 : Math.sqrt(rarities[at]! * topicality(graph, corpus, papers)),
  );
  const scored = withSums(graph, (scores) => {
    for (const [at, word] of found.words.entries()) addScores(texts, corpus, word, weights[at]!, scores);
    for (const [at, pair] of found.pairs.entries()) {
      addScores(texts, corpus, pair, pairWeight * Math.min(rarityOf(pair), weights[at]! + weights[at + 1]!), scores);
    }
    return scores.heaviest(graph, maxRanked);
  });
  const [, best] = scored.find(([paper]) => !isStub(graph, paper)) ?? scored[0] ?? [0, 1];
  // Any word of a description may be the field's own, but one with an acronym is a fixed term.
  const isName = found.phrase.papers.length > 0;
  const isFixed = acronyms.some(({ first, last }) => last - first + 1 === words.length);
  const halves = isName && !isFixed ? halvesOf(found) : [];
  return withSums(graph, (covered) => {
    const total = rarities.reduce((sum, rarity) => sum + rarity, 0);
    for (const [at, { papers }] of found.words.entries()) {
      for (const paper of papers) covered.add(paper, rarities[at]! / total);
    }
    const complete = covered.papers.filter((paper) => covered.weights[paper]! > 0.999);
    const coverage = new Map(scored.map(([paper]) => [paper, covered.weights[paper]!]));
    return {
      words,
      found,
      ranked: scored.map(([paper, score]) => [paper, Math.min(1, score / best)]),
      coverage,
      isNear: (paper) =>
        !isName || (!isFixed && halves.every((half) => half.has(paper)) && coverage.get(paper)! >= minCoverage),
      titled: new Map(
        common(found.words.map(({ titled }) => titled)).map((paper) => [paper, narrowing(texts, found, paper)]),
      ),
      breadth: countRecords(graph, complete) / corpus.records,
    };
  });
}

/** Returns every paper whose title, keywords and abstract have all words of a text, ascending. */
export function papersWithAllWords(texts: PaperTexts, text: string): number[] {
  const { words, acronyms } = spelledOut(texts, wordsToMatch(text));
  return common(findTerms(texts, words, acronyms).words.map(({ papers }) => papers));
}

/**
 * Cuts a name where its words are least often neighbours, and returns the papers that have a word of each half. A paper on
 * "multimodal learning" is near "multimodal | machine learning", and one on "machine learning" is not.
 */
function halvesOf({ words, pairs }: FoundTerms): Set<number>[] {
  const bonds = pairs.map(
    ({ papers }, at) => papers.length / (1 + Math.min(words[at]!.papers.length, words[at + 1]!.papers.length)),
  );
  const cut = 1 + bonds.indexOf(Math.min(...bonds));
  return [words.slice(0, cut), words.slice(cut)].map((half) => new Set(half.flatMap(({ papers }) => papers)));
}

function narrowing(
  { terms: { offsets, targets }, headLengths }: PaperTexts,
  { terms }: FoundTerms,
  paper: number,
): number {
  const head = [...targets.subarray(offsets[paper], offsets[paper]! + headLengths[paper]!), 0];
  return head.slice(0, head.indexOf(0)).filter((term) => !terms.has(term) && !generalTerms.has(term)).length;
}

function common([first = [], ...others]: readonly number[][]): number[] {
  return others.reduce((left, papers) => {
    const having = new Set(papers);
    return left.filter((paper) => having.has(paper));
  }, first);
}

/** "A survey of optimal transport" is about optimal transport, but "systematic reviews" is a topic of its own. */
function wordsToMatch(text: string): string[] {
  const words = topicWords(text).slice(0, maxWords);
  const own = words.filter((word) => !genreWords.test(word));
  return own.length > 1 ? own : words;
}

export function countRecords(graph: CitationGraph, papers: ArrayLike<number>): number {
  let count = 0;
  for (let at = 0; at < papers.length; at++) if (!isStub(graph, papers[at]!)) count++;
  return count;
}

/** Returns the number of papers with a record, at least 1. */
export function recordCount(graph: CitationGraph, texts: PaperTexts): number {
  return corpusOf(graph, texts).records;
}

/** Statistics of the papers with a record. Stubs would make every word look rare and every abstract long. */
interface Corpus {
  readonly records: number;
  readonly meanHead: number;
  readonly meanAbstract: number;
}

const corpora = new WeakMap<PaperTexts, Corpus>();

function corpusOf(graph: CitationGraph, texts: PaperTexts): Corpus {
  const known = corpora.get(texts);
  if (known !== undefined) return known;
  let [records, headTerms, abstracts, abstractTerms] = [0, 0, 0, 0];
  for (let paper = 0; paper < graph.paperCount; paper++) {
    if (isStub(graph, paper)) continue;
    records++;
    headTerms += texts.headLengths[paper]!;
    if (abstractLength(texts, paper) > 0) abstracts++;
    abstractTerms += abstractLength(texts, paper);
  }
  const mean = (sum: number, count: number): number => (sum + 1) / (count + 1);
  const corpus = {
    records: Math.max(1, records),
    meanHead: mean(headTerms, records),
    meanAbstract: mean(abstractTerms, abstracts),
  };
  corpora.set(texts, corpus);
  return corpus;
}

function abstractLength({ terms: { offsets }, headLengths }: PaperTexts, paper: number): number {
  return offsets[paper + 1]! - offsets[paper]! - headLengths[paper]!;
}

function addScores(texts: PaperTexts, corpus: Corpus, postings: Postings, weight: number, scores: WeightSums): void {
  const { papers, inHead, inAbstract } = postings;
  for (let at = 0; at < papers.length; at++) {
    const paper = papers[at]!;
    const count =
      (headWeight * inHead[at]!) / (1 - b + (b * texts.headLengths[paper]!) / corpus.meanHead) +
      inAbstract[at]! / (1 - b + (b * abstractLength(texts, paper)) / corpus.meanAbstract);
    scores.add(paper, (weight * count) / (count + k1));
  }
}

/**
 * Measures how much more often than chance the papers with a word cite each other. Papers on "distillation" do and papers that speak
 * of "challenges" do not, so the second word says little of a topic, however rare it is.
 */
function topicality(graph: CitationGraph, { records }: Corpus, having: readonly number[]): number {
  const usual = Math.max(1, countRecords(graph, having)) / records;
  const has = new Uint8Array(graph.paperCount);
  for (const paper of having) has[paper] = 1;
  let [cited, same] = [0, 0];
  for (let at = 0; at < having.length; at += Math.ceil(having.length / sampleSize)) {
    for (const other of referencesOf(graph, having[at]!)) {
      if (isStub(graph, other)) continue;
      cited++;
      same += has[other]!;
    }
  }
  return Math.log(1 + (same / usual + assumedCitations) / (cited + assumedCitations));
}
