/** Measures how well phrases fit some papers, by their titles, keywords and abstracts and by those of the papers that cite them. */

import { fold } from '../../model/folding.ts';
import { addTo, groupBy } from '../../model/group-by.ts';
import { memoize } from '../../model/memoize.ts';
import { stem, topicWords } from '../../model/words.ts';
import { type CitationGraph, citersOf, isStub } from '../arrays/citation-graph.ts';
import { positionsOf } from '../topics/find-terms.ts';
import { longFormOf } from '../topics/long-forms.ts';
import { countRecords, recordCount } from '../topics/match-words.ts';
import type { PaperTexts } from '../topics/paper-texts.ts';
import { termOf } from '../topics/terms.ts';
import type { CandidatePhrase } from './phrase-candidates.ts';

export interface PhraseFit extends Pick<CandidatePhrase, 'spelling' | 'texts'> {
  /** Of the phrase, with its acronyms spelled out where they are known. */
  readonly stems: readonly string[];
  /** How well the phrase fits each paper, from 0 to 1, by group and member. */
  readonly members: readonly Float32Array[];
  /** The mean fit of all papers of the field. */
  readonly inField: number;
  /** 1 for a phrase that names a subject; less for a single word, a chance sequence of words, or a term of the whole field. */
  readonly quality: number;
}

/** How well a phrase fits a paper, by where it appears. */
const fitBy = { title: 1, keyword: 0.7, abstract: 0.4 } as const;
/** What the mean fit of its citers counts for a paper. A work without a record has little else. */
const citersCount = { record: 0.4, stub: 1 } as const;
/** The earliest citers are closest to a paper. */
const maxCiters = 30;
/** A name of a subject is in at least this many titles, and in this share of the papers that mention it. "Surface area" is mentioned in passing. */
const inTitles = { count: 4, share: 0.3 } as const;
/** A phrase that fits the whole field this well counts half as the name of a small part of it. */
const commonInField = 0.15;
/** What a single word, other than an acronym, counts beside a phrase: if it never stands alone, and if it always does. */
const singleWord = { never: 0.1, always: 0.6 } as const;
/** A phrase is a piece of a longer one that has this share of its titles: "series forecasting". */
const minOfLonger = 0.65;

interface Occurrences {
  /** For each wanted paper, the fit of the phrases that it has. */
  readonly ofPaper: ReadonlyMap<number, readonly { phrase: number; fit: number }[]>;
  /** For each phrase, over the whole field. */
  readonly totals: readonly { fit: number; papers: number; titles: number }[];
}

/** Leaves out pieces of longer phrases. */
export function phraseFits(
  graph: CitationGraph,
  texts: PaperTexts,
  groups: readonly (readonly number[])[],
  candidates: readonly CandidatePhrase[],
): PhraseFit[] {
  const phrases = candidates.map(({ spelling }) => spelling);
  const citers = new Map(groups.flat().map((paper) => [paper, citersOf(graph, paper).subarray(0, maxCiters)]));
  const wanted = new Set([...citers].flatMap(([paper, own]) => [paper, ...own]));
  const longForm = longFormsIn(texts);
  const spelledOut = phrases.map((phrase) => phrase.replace(/[\p{L}\d]+/gu, (word) => longForm(word)));
  const stems = spelledOut.map((phrase) => topicWords(phrase).map(stem));
  // An acronym and its long form each fit wherever the other does.
  const synonyms = groupBy(phrases.keys(), (at) => stems[at]!.join(''));
  const forms = stems.map(
    (own, at) => new Set([spelledOut[at]!, ...synonyms.get(own.join(''))!.map((other) => phrases[other]!)]),
  );
  const { ofPaper, totals } = findPhrases(graph, texts, forms, wanted);
  const fits = phrases.map(() => groups.map(({ length }) => new Float32Array(length)));
  groups.forEach((members, group) => {
    members.forEach((paper, at) => {
      // One citer more than there are, so that a single one does not decide.
      const share = citersCount[isStub(graph, paper) ? 'stub' : 'record'] / (citers.get(paper)!.length + 1);
      for (const citing of citers.get(paper)!) {
        for (const { phrase, fit } of ofPaper.get(citing) ?? []) fits[phrase]![group]![at]! += share * fit;
      }
      for (const { phrase, fit } of ofPaper.get(paper) ?? []) {
        fits[phrase]![group]![at] = fit + (1 - fit) * fits[phrase]![group]![at]!;
      }
    });
  });
  const records = recordCount(graph, texts);
  const outside = Math.max(0, 1 - countRecords(graph, groups.flat()) / records);
  const keys = stems.map((own) => ` ${own.join(' ')} `);
  return candidates.flatMap(({ spelling, alone, texts }, at) => {
    const { fit, papers, titles } = totals[at]!;
    const isLonger = (key: string, other: number): boolean =>
      totals[other]!.titles > minOfLonger * titles && key !== keys[at] && key.includes(keys[at]!);
    if (keys.some(isLonger)) return [];
    const inField = fit / records;
    const usage = Math.min(1, titles / inTitles.count) * Math.min(1, titles / (papers || 1) / inTitles.share);
    const form =
      stems[at]!.length > 1 || /\p{Lu}/u.test(spelling)
        ? 1
        : (1 - alone) * singleWord.never + alone * singleWord.always;
    const quality = (form * usage) / (1 + (outside * inField) / commonInField);
    return { spelling, texts, stems: stems[at]!, members: fits[at]!, inField, quality };
  });
}

const longForms = new WeakMap<PaperTexts, (word: string) => string>();

/** Spells out an acronym and leaves other words alone. Each look-up passes over all texts, so the results are kept. */
function longFormsIn(texts: PaperTexts): (word: string) => string {
  const spellOut = (word: string) => (/\p{Lu}{2}/u.test(word) && longFormOf(texts, fold(word))?.join(' ')) || word;
  if (!longForms.has(texts)) longForms.set(texts, memoize(spellOut));
  return longForms.get(texts)!;
}

/** Finds all phrases, each in any of its forms, in one pass over the texts. */
function findPhrases(
  graph: CitationGraph,
  { terms: { offsets, targets }, headLengths }: PaperTexts,
  phrases: readonly ReadonlySet<string>[],
  wanted: ReadonlySet<number>,
): Occurrences {
  const sought = phrases.flatMap((forms, phrase) =>
    [...forms].map((form) => ({ phrase, words: topicWords(form).map(termOf) })),
  );
  const startingWith = groupBy(sought, ({ words }) => words[0] ?? -1);
  const ofPaper = new Map<number, { phrase: number; fit: number }[]>();
  const totals = phrases.map(() => ({ fit: 0, papers: 0, titles: 0 }));
  const lastPaper = new Int32Array(phrases.length).fill(-1);
  const note = (phrase: number, paper: number, at: number): void => {
    const isHead = at < offsets[paper]! + headLengths[paper]!;
    const fit = !isHead
      ? fitBy.abstract
      : targets.subarray(offsets[paper]!, at).includes(0)
        ? fitBy.keyword
        : fitBy.title;
    const total = totals[phrase]!;
    lastPaper[phrase] = paper;
    total.papers++;
    if (fit === fitBy.title) total.titles++;
    if (!isStub(graph, paper)) total.fit += fit;
    if (wanted.has(paper)) addTo(ofPaper, paper, { phrase, fit });
  };
  let paper = 0;
  positionsOf(targets, startingWith.keys()).forEach((at) => {
    while (offsets[paper + 1]! <= at) paper++;
    for (const { phrase, words } of startingWith.get(targets[at]!) ?? []) {
      let same = 1;
      while (same < words.length && targets[at + same] === words[same]) same++;
      // The first occurrence in a paper is the best.
      if (same === words.length && at + same <= offsets[paper + 1]! && lastPaper[phrase] !== paper)
        note(phrase, paper, at);
    }
  });
  return { ofPaper, totals };
}
