/**
 * Reads a request as people write it to an assistant: some sentences that say who is asking, name a list, and ask for a thing or
 * two. Each clause gets its names, then its likeliest intent.
 */
import { takeQualifiers } from '../qualifiers.ts';
import type { ReadOptions } from '../read-question.ts';
import { type Ask, type Qualifiers, qualifiersOf, type Reading } from '../reading.ts';
import { foldedText, type Word } from '../sentence.ts';
import { clausesOf } from './clauses.ts';
import { cuesIn } from './cue-phrases.ts';
import { isEveryday } from './everyday-words.ts';
import { intentModel, type Scored } from './intent.ts';
import { type Lookups, type Mention, mentionsIn } from './mentions.ts';
import { type Clause, isKnown, isWanted, named, ofWholeList, pairOf, subjectOf } from './subjects.ts';

export type Part =
  /** A part that is not sure is a guess, which may be offered but not run. */
  | { readonly reading: Reading; readonly isSure: boolean }
  /** The name that the graph lacks; empty if nothing is named. */
  | { readonly unknown: string };

interface ScoredClause extends Clause {
  readonly scores: readonly Scored[];
}

/** Longer texts are refused; each word costs some look-ups. */
export const maxRequestWords = 200;
/** A shorter single clause is the grammar's, which knows every word of it. */
const minWords = 13;
/** An intent is sure from this probability. */
const sure = 0.65;
const beyondDoubt = 0.97;
const wishToLearn = /\b(?:want|like|need) to (?:\w+ )?(?:understand|learn|read|study|implement)\b/;
const whatFirst = /\b(?:read first|where (?:do|should) i (?:start|begin))$/;
const restricting =
  /(?:^only|\b(?:except|exclud\w+|ignor\w+|avoid|leave out|but not|(?:not|dont) (?:want|interested in|care about))) (?:the |any )?(\w+)/;

export function isLongRequest(text: string): boolean {
  const clauses = clausesOf(text);
  const words = clauses.flatMap((clause) => clause.words);
  const isPersonal = words.some(({ folded }) => /^(?:i|me|my|our|please)$/.test(folded));
  // A pasted title or citation may sound like a question.
  const long = words.filter(({ folded }) => folded.length > 4);
  const isTitle = long.filter((word) => /^\p{Lu}/u.test(word.text)).length > 0.7 * long.length;
  const isAsking = isPersonal || (!isTitle && clauses.some(({ isRequest }) => isRequest));
  return isAsking && (clauses.length > 1 || words.length >= minWords);
}

/** The main question first. Empty if nothing is asked that Stemma answers. */
export async function readRequest(text: string, lookups: Lookups, options: ReadOptions): Promise<Part[]> {
  const clauses = clausesOf(text);
  const { score, usage } = await intentModel();
  const all: ScoredClause[] = [];
  for (const { words, isRequest } of clauses) {
    const mentions = await mentionsIn(words, { ...lookups, usage });
    const masked = maskedWords(words, mentions);
    const scoreOf = (some: readonly Word[]) => score(some.map(({ folded }) => folded));
    const own = scoreOf(masked);
    // "Before I open X, what should I know?" is clear only as a whole.
    const before = all.at(-1);
    const joined =
      isRequest &&
      !isClear(own) &&
      before?.isRequest === false &&
      (!/[.!]$/.test(before.words.at(-1)!.text) || /\b(?:that|it)\b/.test(foldedText(masked)))
        ? scoreOf([...before.masked, ...masked])
        : own;
    all.push({ words, mentions, masked, isRequest, scores: isClear(joined) && isQuestion(joined[0]!) ? joined : own });
  }
  // Instructions that follow "Write an e-mail" are a part of it.
  const isOther = all
    .slice(0, 1 + all.findIndex(({ isRequest }) => isRequest))
    .some(
      ({ isRequest, masked, scores }) =>
        isRequest && !isQuestion(scores[0]!) && cuesIn(foldedText(masked))[0] === 'other',
    );
  const isRestricted =
    isOther || all.some(({ masked }) => !isEveryday(restricting.exec(foldedText(masked))?.[1] ?? 'it'));
  const parts = askingClauses(all).map((clause) => {
    const part = partOf(clause, all, options);
    return isRestricted && 'reading' in part ? { ...part, isSure: false } : part;
  });
  // The systems on each side of a trade-off come with its explanation.
  const [first, second] = parts.map((part) => ('reading' in part ? part.reading : undefined));
  const areSides =
    first?.ask === 'paper' && second?.ask === 'systems' && first.of === second.of && /trade.?off/i.test(text);
  return areSides ? [parts[1]!, parts[0]!, ...parts.slice(2)] : parts;
}

/** The main one first. A statement may ask too ("A plan would be nice"), but only where it leaves no doubt. */
function askingClauses(all: readonly ScoredClause[]): ScoredClause[] {
  const questions = all.filter(({ scores }) => isQuestion(scores[0]!));
  const requests = questions.filter(({ isRequest }) => isRequest);
  const likely = requests.filter(({ scores }) => isClear(scores));
  // A wish introduces a question: "I want to understand X. What should I read first?"
  const isWish = ({ masked, scores }: ScoredClause): boolean =>
    /^(?!(?:and |so )?(?:wh|how|can|could|is|are))(?:.* )?i /.test(foldedText(masked)) &&
    (scores[0]!.probability < 0.85 || wishToLearn.test(foldedText(masked)));
  const clear = likely.filter((clause, at) => at === likely.length - 1 || !isWish(clause));
  const first = clear[0] === undefined ? -1 : all.indexOf(clear[0]);
  const statements = questions.filter(
    (clause) => !clause.isRequest && clause.scores[0]!.probability >= beyondDoubt && all.indexOf(clause) > first,
  );
  if (clear.length === 0 && all.some(({ isRequest }) => isRequest)) return requests;
  // An unclear request before the first clear one may be the main one.
  const vague = requests.filter(
    (clause) =>
      !isClear(clause.scores) &&
      !isWish(clause) &&
      clause.scores[0]!.intent !== clear[0]?.scores[0]?.intent &&
      clause.words.length > 5 &&
      all.indexOf(clause) < first,
  );
  const asking = all.filter((clause) => [...vague, ...clear, ...statements].includes(clause));
  return asking.length > 0 ? asking : requests;
}

function isClear([best]: readonly Scored[]): boolean {
  return best!.probability >= sure;
}

function isQuestion({ intent }: Scored): boolean {
  return intent !== 'other';
}

/** A single common word stays as it is: it is more often a part of the request than a name. */
function maskedWords(words: readonly Word[], mentions: readonly Mention[]): Word[] {
  return words.flatMap((word, at): Word[] => {
    const mention = mentions.find(({ start, end }) => start <= at && at < end);
    if (mention === undefined || mention.certainty === 1 || /^the whole field/.test(mention.name)) return [word];
    return mention.start === at ? [{ text: word.text, folded: mention.isList ? 'L' : 'X' }] : [];
  });
}

function partOf(clause: ScoredClause, all: readonly ScoredClause[], options: ReadOptions): Part {
  const pair = pairOf(clause, all);
  const takesTwo = ({ intent }: Scored): boolean => intent === 'compare' || intent === 'path';
  const possible = clause.scores.filter((each) => isQuestion(each) && (pair.length === 2 || !takesTwo(each)));
  const best = possible[0]!;
  const ask = best.intent as Ask;
  const isLikely =
    best.probability > 0.1 &&
    best.probability >=
      sure *
        clause.scores
          .filter((each) => pair.length === 2 || !takesTwo(each))
          .reduce((sum, each) => sum + each.probability, 0);
  if (takesTwo(best)) {
    const [of, and] = pair as [Mention, Mention];
    const unknown = pair.find(({ meanings }) => meanings.length === 0);
    if (unknown !== undefined) return { unknown: unknown.name };
    return { reading: { ask, of: of.name, and: and.name, qualifiers: {} }, isSure: isLikely };
  }
  const chosen = subjectOf(ask, clause, all);
  const { subject } = chosen;
  const isSure = isLikely && chosen.isSure;
  if (subject === undefined ? !ofWholeList.includes(ask) : subject.meanings.length === 0)
    return { unknown: subject?.name ?? '' };
  if (ask === 'subjects' && (subject?.isList ?? true)) return { reading: { ask, qualifiers: {} }, isSure };
  const of = subject?.name ?? (ask === 'plan' ? 'my list' : 'the whole field');
  if (ask === 'plan' || ask === 'prerequisites')
    return { reading: { ...studyFor(ask, clause, all, subject, options), of }, isSure };
  return { reading: { ask, of, qualifiers: ask === 'paper' ? {} : narrowingIn(clause, ask, options) }, isSure };
}

/** As in the grammar: what to read first is a plan for somebody who says what they know, or how much time they have. */
function studyFor(
  ask: 'plan' | 'prerequisites',
  clause: Clause,
  all: readonly ScoredClause[],
  subject: Mention | undefined,
  options: ReadOptions,
): Pick<Reading, 'ask' | 'qualifiers'> {
  const qualifiers = { ...timeIn([clause, ...all], options), ...papersForPlan(clause, all, subject) };
  const isFirst =
    ask === 'prerequisites' ||
    (subject?.isList === false && qualifiers.weeks === undefined && whatFirst.test(foldedText(clause.masked)));
  const isMain = askingClauses(all)[0] === clause;
  const isPersonal = isMain && (qualifiers.hours !== undefined || qualifiers.known !== undefined);
  return isFirst && !isPersonal && subject?.isList === false
    ? { ask: 'prerequisites', qualifiers: narrowingIn(clause, 'prerequisites', options) }
    : { ask: 'plan', qualifiers };
}

function narrowingIn({ masked }: Clause, ask: Ask, { thisYear }: ReadOptions): Qualifiers {
  const { qualifiers } = takeQualifiers(masked, thisYear, { by: false });
  const names = (['from', 'to', 'depth', 'limit'] as const).filter(
    (name) => name in qualifiers && qualifiersOf[ask].includes(name),
  );
  return Object.fromEntries(names.map((name) => [name, qualifiers[name]]));
}

/** Weeks and hours, each from the first clause that states it. */
function timeIn(clauses: readonly Clause[], { thisYear }: ReadOptions): Pick<Qualifiers, 'weeks' | 'hours'> {
  const stated = clauses
    .filter(
      ({ masked }) =>
        !/\b(?:ago|(?:last|past|first|second|next) (?:\w+ )?(?:semester|weekend))\b/.test(foldedText(masked)),
    )
    .map(({ masked }) => takeQualifiers(masked, thisYear, { by: false }).qualifiers);
  const [weeks, hours] = (['weeks', 'hours'] as const).map((name) => stated.find((each) => name in each)?.[name]);
  return { ...(weeks === undefined ? {} : { weeks }), ...(hours === undefined ? {} : { hours }) };
}

/** The papers that the reader knows, and the others that are named outside another question. */
function papersForPlan(
  asking: Clause,
  all: readonly ScoredClause[],
  subject: Mention | undefined,
): Pick<Qualifiers, 'known' | 'include'> {
  const [known, include] = [new Set<string>(), new Set<string>()];
  for (const clause of all) {
    const [best] = clause.scores;
    const asksOther = clause !== asking && clause.isRequest && best!.intent !== 'plan' && best!.probability > 0.8;
    for (const mention of named(clause)) {
      const isPaper =
        mention.certainty > 1 && mention.meanings[0]!.isExact && mention.meanings[0]!.subject.kind === 'paper';
      if (!isPaper || mention.name === subject?.name) continue;
      if (isKnown(clause, mention)) known.add(mention.name);
      else if (!asksOther && (clause === asking || isWanted(clause, mention))) include.add(mention.name);
    }
  }
  return {
    ...(known.size === 0 ? {} : { known: [...known] }),
    ...(include.size === 0 ? {} : { include: [...include] }),
  };
}
