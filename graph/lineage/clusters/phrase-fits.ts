/** Measures how well phrases fit some papers, by their titles, keywords and abstracts and by those of the papers that cite them. */

import { topicWords } from '../../model/words.ts';
import { type CitationGraph, citersOf, isStub } from '../arrays/citation-graph.ts';
import { positionsOf } from '../topics/find-terms.ts';
import { recordCount } from '../topics/match-words.ts';
import type { PaperTexts } from '../topics/paper-texts.ts';
import { termOf } from '../topics/terms.ts';
import type { PhraseFits } from './group-phrases.ts';

/** A paper of a group, and what it counts there. */
export type Member = readonly [paper: number, weight: number];

/** How well a phrase fits a paper, by where it appears. */
const fitBy = { title: 1, keyword: 0.7, abstract: 0.4 } as const;
/** What the mean fit of its citers counts for a paper. A work without a record has little else. */
const citersCount = { record: 0.4, stub: 1 } as const;
/** The earliest citers are closest to a paper. */
const maxCiters = 30;
/** The usage of a phrase by the number of titles that have it. Indexers' keywords ("problem solving") are in none. */
const usageByTitles = [0.1, 0.2, 0.6, 0.85, 1] as const;
/** A subject is in the titles of about this share of the papers that mention it. "Surface area" is mentioned in passing. */
const inTitles = { share: 0.4, min: 0.35 } as const;
/** Multiplies the usage of a phrase that several papers give as a keyword. */
const asKeyword = { min: 2, bonus: 1.25 } as const;

interface Occurrences {
  /** For each wanted paper, the fit of the phrases that it has. */
  readonly ofPaper: ReadonlyMap<number, ReadonlyMap<number, number>>;
  /** For each phrase, over the whole field. */
  readonly totals: readonly { fit: number; papers: number; titles: number; keywords: number }[];
}

export function phraseFits(
  graph: CitationGraph,
  texts: PaperTexts,
  groups: readonly (readonly Member[])[],
  phrases: readonly string[],
): PhraseFits {
  const citers = new Map(groups.flat().map(([paper]) => [paper, citersOf(graph, paper).subarray(0, maxCiters)]));
  const wanted = new Set([...citers].flatMap(([paper, own]) => [paper, ...own]));
  const { ofPaper, totals } = findPhrases(graph, texts, phrases, wanted);
  const fits = phrases.map(() => groups.map(({ length }) => new Float32Array(length)));
  groups.forEach((members, group) => {
    members.forEach(([paper], at) => {
      // One citer more than there are, so that a single one does not decide.
      const share = citersCount[isStub(graph, paper) ? 'stub' : 'record'] / (citers.get(paper)!.length + 1);
      for (const citing of citers.get(paper)!) {
        for (const [phrase, fit] of ofPaper.get(citing) ?? []) fits[phrase]![group]![at]! += share * fit;
      }
      for (const [phrase, fit] of ofPaper.get(paper) ?? []) {
        fits[phrase]![group]![at] = fit + (1 - fit) * fits[phrase]![group]![at]!;
      }
    });
  });
  const records = recordCount(graph, texts);
  return {
    weights: groups.map((members) => members.map(([, weight]) => weight)),
    phrases: totals.map((total, at) => ({ members: fits[at]!, inField: total.fit / records, usage: usageOf(total) })),
  };
}

function usageOf({ papers, titles, keywords }: Occurrences['totals'][number]): number {
  const asSubject = Math.min(1, inTitles.min + titles / (papers || 1) / inTitles.share);
  return (usageByTitles[titles] ?? 1) * asSubject * (keywords >= asKeyword.min ? asKeyword.bonus : 1);
}

/** Finds all phrases in one pass over the texts. */
function findPhrases(
  graph: CitationGraph,
  { terms: { offsets, targets }, headLengths }: PaperTexts,
  phrases: readonly string[],
  wanted: ReadonlySet<number>,
): Occurrences {
  const terms = phrases.map((phrase) => topicWords(phrase).map(termOf));
  const startingWith = new Map<number, number[]>();
  terms.forEach(([first], phrase) => {
    if (first !== undefined) startingWith.set(first, [...(startingWith.get(first) ?? []), phrase]);
  });
  const ofPaper = new Map<number, Map<number, number>>();
  const totals = phrases.map(() => ({ fit: 0, papers: 0, titles: 0, keywords: 0 }));
  const lastPaper = new Int32Array(phrases.length).fill(-1);
  let paper = 0;
  for (const at of positionsOf(targets, startingWith.keys())) {
    while (offsets[paper + 1]! <= at) paper++;
    const headEnd = offsets[paper]! + headLengths[paper]!;
    for (const phrase of startingWith.get(targets[at]!) ?? []) {
      const end = at + terms[phrase]!.length;
      if (end > offsets[paper + 1]! || !terms[phrase]!.every((term, word) => targets[at + word] === term)) continue;
      const total = totals[phrase]!;
      if (end <= headEnd && targets[at - 1] === 0 && (end === headEnd || targets[end] === 0)) total.keywords++;
      // The first occurrence in a paper is the best.
      if (lastPaper[phrase] === paper) continue;
      lastPaper[phrase] = paper;
      const place =
        at >= headEnd ? 'abstract' : targets.subarray(offsets[paper]!, at).includes(0) ? 'keyword' : 'title';
      total.papers++;
      if (place === 'title') total.titles++;
      if (!isStub(graph, paper)) total.fit += fitBy[place];
      if (wanted.has(paper)) ofPaper.set(paper, (ofPaper.get(paper) ?? new Map()).set(phrase, fitBy[place]));
    }
  }
  return { ofPaper, totals };
}
