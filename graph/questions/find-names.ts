/**
 * Finds the names in a clause. The tagger says which words look like a name, and the graph which runs of them are one.
 * Only an exact name may include words that look like part of the question.
 */

import { clamp } from '../model/clamp.ts';
import { fold } from '../model/folding.ts';
import { grammarWords } from '../model/words.ts';
import type { Lookups } from './lookups.ts';
import type { QuestionModel } from './model/question-model.ts';
import type { Meaning } from './names.ts';
import { foldedText, isQuoted, nameOf, type Word } from './words.ts';

export interface Name {
  /** Words `start` to `end` (exclusive) of the clause. */
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** The likeliest first; none if the graph lacks the name. */
  readonly meanings: readonly Meaning[];
  /** Of a name that the graph lacks, what parts of it mean. */
  readonly part?: readonly Meaning[];
}

interface Candidate {
  readonly start: number;
  readonly end: number;
  readonly score: number;
  readonly match: 'verbatim' | 'exactly' | 'nearly' | 'described';
}

const maxWords = 24;
/** Runs of words that are looked up in one clause, at most. */
const maxLookups = 40;
/** Higher odds count no more: they would outweigh the word between two names. */
const maxOdds = 3;
/** How far below even odds a word may be inside a loose name. Exact names of several words get more. */
const allowance = 1.5;
/** From these log odds, a word is part of a name beyond doubt. */
export const likelyOdds = 2;
/** Up to these, a word is looked up, but stays in the question if the graph lacks it. */
export const doubtfulOdds = 0.3;
const connector = /^(?:and|or|in|on|for|of|to|with|by|from|about|vs|versus|s)$/;
const workWord = /^(?:paper|article|essay|study|(?:text)?book)$/;
/** "Olson's book", "DiMaggio's paper on cognition". */
const description =
  /^(?:\S+ ){1,4}s (?:\S+ ){0,4}(?:paper|article|essay|study|(?:text)?book)(?: (?:on|about)(?: \S+){1,4})?$/;

/**
 * Returns the names in the order of the clause.
 * @param odds for each word, the log odds that it is part of a name
 * @param model tells the words, and pairs of words, that questions have
 */
export async function findNames(
  words: readonly Word[],
  odds: readonly number[],
  lookups: Lookups,
  model: Pick<QuestionModel, 'knows' | 'knowsPair'>,
): Promise<Name[]> {
  const { knows } = model;
  const names: Name[] = [];
  const isFree = (start: number, end = start + 1): boolean =>
    names.every((name) => name.end <= start || name.start >= end);
  for (const [start, word] of words.entries()) {
    const text = nameOf([word]);
    if (isQuoted(word)) names.push({ start, end: start + 1, text, meanings: await lookups.nearly(text) });
  }
  const titles = await titlesIn(words, odds, lookups);
  let budget = maxLookups;
  for (const { start, end, match } of candidatesIn(words, odds, titles)) {
    if (!isFree(start, end) || budget-- <= 0) continue;
    const text = nameOf(words.slice(start, end));
    const found = await lookups[match](text);
    const isPaper =
      workWord.test(words[end]?.folded ?? '') && /^(?:the|that|this|s)$/.test(words[start - 1]?.folded ?? '');
    const meanings = isPaper ? await papersAmong(found, text, match === 'nearly', lookups) : found;
    const [best] = meanings;
    const isPaperName = best?.subject.kind === 'paper' && best.isExact;
    // Nearly every noun is a topic of a large graph, and some title has the words of any two topics.
    const isChance =
      (!isPaperName && names.length > 0 && odds.slice(start, end).every((each) => each <= doubtfulOdds)) ||
      (best?.subject.kind === 'paper' &&
        mayBeTwoTopics(text) &&
        !titles.has(fold(text)) &&
        fold(best.subject.text) !== fold(text));
    if (best !== undefined && !isChance) names.push({ start, end, text, meanings });
  }
  const isFound = names.length > 0;
  // No example has "X distribution", so the word is the rest of the topic before it.
  const continuesTopic = (at: number): boolean =>
    odds[at]! > 0 &&
    !model.knowsPair('X', words[at]!.folded) &&
    names.some(({ end, meanings }) => end === at && meanings[0]?.subject.kind === 'topic');
  const isUnknown = (at: number): boolean =>
    odds[at]! > doubtfulOdds || continuesTopic(at) || (odds[at]! > 0 && !isFound && !knows(words[at]!.folded));
  for (const [from, to] of runsOf(words.length, (at) => isUnknown(at) && isFree(at))) {
    // Beside a known name, such a word belongs to the question: "in" of "Raft in Japan".
    const isBetween = to === from + 1 && !isFree(from - 1) && !isFree(to);
    const isPlain = (at: number): boolean =>
      connector.test(words[at]!.folded) ||
      (knows(words[at]!.folded) && !continuesTopic(at) && (isBetween || odds[at]! < likelyOdds));
    const start = from + Number(!isFree(from - 1) && isPlain(from));
    const end = to - Number(!isFree(to) && isPlain(to - 1));
    if (start < end) names.push({ start, end, text: nameOf(words.slice(start, end)), meanings: [] });
  }
  const joined = joinUnknown(
    names.sort((a, b) => a.start - b.start),
    words,
    (at) => odds[at]! >= likelyOdds || !knows(words[at]!.folded) || continuesTopic(at),
  );
  // A word of grammar may end a term: "land use".
  const whole = async (name: Name): Promise<Name> =>
    name.part !== undefined && (await lookups.isInTitles(name.text))
      ? { ...name, meanings: await lookups.topic(name.text) }
      : name;
  return Promise.all(joined.map(whole));
}

/**
 * Joins an unknown name with the names right beside it: the graph lacks "marine biology", though it has "biology".
 * Topics side by side are one unknown name too: "optimal transport".
 */
function joinUnknown(names: readonly Name[], words: readonly Word[], isNameWord: (at: number) => boolean): Name[] {
  const isTopic = ({ start, meanings }: Name): boolean =>
    meanings[0]?.subject.kind === 'topic' && isNameWord(start) && !isQuoted(words[start]!);
  const groups: Name[][] = [];
  for (const name of names) {
    const isBeside = groups.at(-1)?.at(-1)?.end === name.start && !/[,;:]$/.test(words[name.start - 1]!.text);
    if (isBeside) groups.at(-1)!.push(name);
    else groups.push([name]);
  }
  return groups.flatMap((group) => {
    const areKnown = group.every(({ meanings }) => meanings.length > 0) && !group.every(isTopic);
    if (group.length === 1 || areKnown) return group;
    const [start, end] = [group[0]!.start, group.at(-1)!.end];
    const [longest] = group.filter(({ meanings }) => meanings.length > 0).sort((a, b) => b.text.length - a.text.length);
    return { start, end, text: nameOf(words.slice(start, end)), meanings: [], part: longest?.meanings ?? [] };
  });
}

/** "The X paper" means a paper, if one has that name or these words. */
async function papersAmong(
  found: readonly Meaning[],
  text: string,
  isLoose: boolean,
  lookups: Lookups,
): Promise<readonly Meaning[]> {
  const papers = found.filter(({ subject }) => subject.kind === 'paper');
  const meant = papers.length > 0 || !(isLoose || found.length > 0) ? papers : await lookups.paperOn(text);
  return meant.length > 0 ? meant : found;
}

/** Returns the folded titles, with and without subtitle, that have the words of a likely name. */
async function titlesIn(words: readonly Word[], odds: readonly number[], lookups: Lookups): Promise<Set<string>> {
  const runs = runsOf(words.length, (at) => odds[at]! > 0 && !isQuoted(words[at]!));
  const found = await Promise.all(runs.map((run) => lookups.names.titles?.(nameOf(words.slice(...run))) ?? []));
  return new Set(found.flat().flatMap((title) => [fold(title), fold(title.split(/[:?]/)[0]!)]));
}

/** Returns the runs of words that may be a name, the one that explains most of the likely words first. */
function candidatesIn(words: readonly Word[], odds: readonly number[], titles: ReadonlySet<string>): Candidate[] {
  const candidates: Candidate[] = [];
  for (let start = 0; start < words.length; start++) {
    for (let end = start + 1; end <= Math.min(words.length, start + maxWords); end++) {
      const own = odds.slice(start, end);
      const part = words.slice(start, end);
      if (
        own[0]! > 0 &&
        description.test(foldedText(part)) &&
        (own.at(-1)! > 0 || workWord.test(part.at(-1)!.folded))
      ) {
        candidates.push({ start, end, score: maxOdds * own.length, match: 'described' });
      }
      // A whole title is stronger evidence with each of its words.
      const isTitle = own.length > 2 && titles.has(foldedText(part).replaceAll(' s ', 's '));
      const allowed = allowance + (isTitle ? 2 * own.length - 3 : own.length > 1 ? 2 : 0);
      const score = own.reduce((sum, each) => sum + Math.min(each + allowed, clamp(each, 0.2, maxOdds)), 0);
      const edge = Math.min(own[0]!, own.at(-1)!);
      // "Paxos vs Raft" is the name of a paper too, and the comparison is meant.
      const isPair = own.length < 6 && part.some(({ folded }) => folded === 'vs' || folded === 'versus');
      if (score <= 0 || edge + allowed <= 0 || isPair || part.at(-1)!.text === "'s") continue;
      const isPhrase = part.slice(0, -1).every(({ text }) => !/[,;?]$/.test(text) || text.startsWith('al.'));
      // Look-ups ignore the words of grammar, so "of deep learning" would pass for a name.
      if (!isTitle && [part[0]!, part.at(-1)!].some(isGrammar)) continue;
      const isLoose = isPhrase && edge > 0 && Math.min(...own) > -allowance;
      candidates.push({ start, end, score, match: isLoose ? 'nearly' : edge > -1 ? 'exactly' : 'verbatim' });
    }
  }
  return candidates.sort((a, b) => b.score - a.score);
}

function mayBeTwoTopics(text: string): boolean {
  return /^(?:[\p{Ll}-]+ ){1,3}(?:and|or|to)(?: [\p{Ll}-]+){1,3}$/u.test(text);
}

export function joinsTwo({ folded }: Word): boolean {
  return folded === 'and' || folded === 'or' || folded === 'to';
}

function isGrammar({ text, folded }: Word): boolean {
  return grammarWords.has(folded) && !/^\p{Lu}{2}/u.test(text);
}

export function runsOf(length: number, has: (at: number) => boolean): [start: number, end: number][] {
  const runs: [number, number][] = [];
  for (let at = 0; at < length; at++) {
    if (!has(at)) continue;
    if (runs.at(-1)?.[1] === at) runs.at(-1)![1]++;
    else runs.push([at, at + 1]);
  }
  return runs;
}
