/** The one sentence that is shown for a paper, and where it comes from. */
import type { StoredPaper } from './paper.ts';

export const summarySources = ['model', 'abstract', 's2'] as const;
export type SummarySource = (typeof summarySources)[number];

/** How each origin is named beside its sentence. */
export const summaryOrigins: Readonly<Record<SummarySource, string>> = {
  model: 'written by a language model',
  abstract: 'from the abstract',
  s2: 'TLDR by Semantic Scholar',
};

/** A stored sentence if there is one, else one from the abstract. A sentence from the user's own file has no source. */
export function summaryOf({ notes = {}, abstract }: Pick<StoredPaper, 'notes' | 'abstract'>): {
  adds?: string;
  addsSource?: SummarySource;
} {
  if (notes.adds !== undefined) {
    const stored = notes.addsSource === 'Semantic Scholar' ? 's2' : notes.addsSource;
    const addsSource = summarySources.find((source) => source === stored);
    return { adds: notes.adds, ...(addsSource === undefined ? {} : { addsSource }) };
  }
  const adds = keySentence(abstract ?? '');
  return adds === undefined ? {} : { adds, addsSource: 'abstract' };
}

/** The sentence with its origin in brackets, for plain text. */
export function summaryInWords({ adds, addsSource }: ReturnType<typeof summaryOf>): string | undefined {
  return adds === undefined || addsSource === undefined ? adds : `${adds} (${summaryOrigins[addsSource]})`;
}

/** The same for one of several papers: `modelNote` marks the model-written sentences of an answer once. */
export function summaryInList(paper: ReturnType<typeof summaryOf>): string | undefined {
  return paper.addsSource === 'model' ? paper.adds : summaryInWords(paper);
}

/** One line if a model wrote the sentence of any of the papers, else none. */
export function modelNote(papers: readonly ReturnType<typeof summaryOf>[]): string[] {
  return papers.some(({ addsSource }) => addsSource === 'model') ? [`Summaries are ${summaryOrigins.model}.`] : [];
}

const maxAbstractLength = 4_000;
/** Databases drop the space before a heading: "… care.Relevance statement". */
const sentenceEnd =
  /(?<=[.!?])(?<!\b(?:al|e\.g|i\.e|vs|cf|Fig|spp?|[A-Z])\.)(?:\s+(?=[\p{Lu}"“])|(?<=\p{Ll}{3}\.)(?=\p{Lu}\p{Ll}{2}))/u;
const heading =
  /^(?:abstract|summary|background|objectives?|aims?|purpose|motivation|methods?|results?|findings|conclusions?)\b[:.]?\s+/i;
/** Publishers' pages put these where the abstract should be. */
const boilerplate = /©|\b(?:copyright|all rights reserved|cookies|no abstract|download pdf|sign in)\b|https?:/i;
/** Best first: a claim, a statement of the subject, a conclusion, anything that the authors did. */
const cues = [
  /\bwe (?:\w+ ){0,2}(?:show|present|propose|introduce|report|describe|demonstrate|develop|prove|engineer|design|review)(?:e?d)?\b/i,
  /\b(?:this|the present) (?:paper|article|study|work|review|chapter|book)\b|^here\b|\b(?:is|are) (?:presented|proposed|described)\b/i,
  /^conclusions?\b|\bwe (?:find|found)\b|\b(?:our|these) (?:results|findings|data)\b/i,
  /\bwe\b/i,
];

/** The sentence of an abstract that says what the paper contributes, else its first; never a part of a sentence. */
export function keySentence(abstract: string): string | undefined {
  const sentences = sentencesOf(abstract);
  const cue = cues.find((pattern) => sentences.some((text) => pattern.test(text)));
  const chosen = sentences.find((text) => cue?.test(text) ?? true);
  return chosen === undefined ? undefined : withoutHeading(chosen);
}

/** The sentences of an abstract that can be quoted. */
export function wholeSentences(abstract: string): string[] {
  return sentencesOf(abstract).map(withoutHeading);
}

function sentencesOf(abstract: string): string[] {
  return abstract
    .slice(0, maxAbstractLength)
    .split(sentenceEnd)
    .filter((text) => text.length >= 40 && text.length <= 350 && /[^.][.!?]$/.test(text) && !boilerplate.test(text));
}

function withoutHeading(sentence: string): string {
  // "Results show that …" starts with the word of a heading, but goes on in lower case.
  const bare = sentence.replace(heading, '');
  return /^\p{Lu}/u.test(bare) ? bare : sentence;
}
