/**
 * From a text to one typed question. The grammar offers readings, the names decide: a reading holds only if every name in it
 * means something, so no word of the question itself is passed over.
 */
import type { Question, SubjectKind } from '../answers/question.ts';
import type { Subject } from '../answers/study.ts';
import { fold } from '../model/folding.ts';
import { shorten } from '../model/shorten.ts';
import { buildQuestion, type Resolved } from './build-question.ts';
import { type Lookup, type Meaning, type Names, nameVariants } from './names.ts';
import { nearestQuestions } from './nearest-questions.ts';
import { readFreely } from './read-freely.ts';
import { type ReadOptions, readQuestion } from './read-question.ts';
import type { Ask, Reading } from './reading.ts';
import type { Lookups } from './request/mentions.ts';
import { isLongRequest, maxRequestWords, readRequest } from './request/read-request.ts';
import { isKnownWord, isQuoted, wordsOf } from './sentence.ts';
import { correctSpelling } from './spelling.ts';
import { reversing } from './vocabulary.ts';

export type Understanding =
  /** `also`: what else the text might mean, less likely. `next`: what else it asks for. */
  | {
      readonly is: 'understood';
      readonly question: Question;
      readonly also: readonly Question[];
      readonly next?: readonly Question[];
    }
  /** Names with several meanings that are as likely; the likeliest first. */
  | { readonly is: 'several'; readonly choices: readonly Question[] }
  | { readonly is: 'not-understood'; readonly why: string; readonly nearest: readonly Question[] };

const mostChoices = 6;
/** Between the weights of the meaning taken and of others worth naming. */
const nearlyAsLikely = 1;
/** Ways to read one text whose names are looked up thoroughly. */
const mostLookups = 40;

export async function understand(text: string, names: Names, options: ReadOptions): Promise<Understanding> {
  const quick = remembered(async (name) => {
    const meanings = await names.named(name);
    // Many lists have a section "Papers".
    return isAllGrammar(name)
      ? meanings.filter(({ subject, isList }) => subject.kind !== 'section' || isList)
      : meanings;
  });
  // Each word of "learning algorithms" occurs in questions. In quotes, it is a name all the same.
  const inQuotes = new Set(
    wordsOf(text)
      .filter(isQuoted)
      .map((word) => word.text),
  );
  const thorough = remembered((name) =>
    isAllGrammar(name) && !inQuotes.has(name) ? quick(name) : names.meanings(name),
  );
  const exactly = remembered(async (name) =>
    (await (isAllGrammar(name) ? quick(name) : names.meanings(name, 'exact'))).filter(({ isExact }) => isExact),
  );
  const nearly: Lookup = async (name) => (reversing.test(fold(name)) ? exactly(name) : thorough(name));
  const asTyped: Lookup = async (name) =>
    (await nearly(name)).filter(({ isExact, isFromWords }) => isExact || isFromWords);
  const readings = readQuestion(text, options);
  // A title may look like a question. "Paxos vs Raft" is the name of a paper too, and the comparison is meant.
  const titles = (await exactly(text.trim())).map(
    ({ subject, weight }): Weighed => ({ question: { ask: 'paper', of: subject }, weight }),
  );
  if (titles.length > 0) {
    const [compared] = (/ (?:vs|versus) /.test(fold(text)) && (await first(readings, quick, names))) || [];
    if (compared?.question.ask !== 'compare') return chosen(titles);
    return { is: 'understood', question: compared.question, also: titles.map(({ question }) => question) };
  }
  const some = readings.slice(0, mostLookups);
  const found = (await first(readings, quick, names)) ?? (await first(some, exactly, names));
  if (found !== null) return chosen(found);
  // The first words of a title are no question, though "and" or "to" joins two names in them.
  const isStart = ({ subject }: Meaning) => subject.kind === 'paper' && fold(subject.text).startsWith(`${fold(text)} `);
  const begun = wordsOf(text).length > 3 ? (await thorough(text.trim())).filter(isStart) : [];
  if (begun.length > 0)
    return chosen(begun.map(({ subject, weight }) => ({ question: { ask: 'paper', of: subject }, weight })));
  const request = isLongRequest(text)
    ? await asRequest(text, { exactly, nearly: thorough, nearby: (name) => names.nearby(name) }, names, options)
    : null;
  if (request !== null && request.is !== 'not-understood') return request;
  const corrected = correctSpelling(text);
  const others = corrected === null ? [] : readQuestion(corrected, options).slice(0, mostLookups);
  const near =
    // A phrase that titles have is no typing error: "particle swarm" does not mean "articles" on Swarm.
    (await first(others.length === 0 ? [] : some, asTyped, names)) ??
    (await first(others, exactly, names)) ??
    (await first(some, nearly, names)) ??
    (await first(others, nearly, names)) ??
    (await first((await readFreely(text, quick, options)).slice(0, mostLookups), nearly, names));
  if (near !== null) return chosen(near);
  return request ?? { is: 'not-understood', ...(await nearestQuestions(text, [...readings, ...others], quick, names)) };
}

/** Null if the text asks for nothing that Stemma answers. */
async function asRequest(
  text: string,
  lookups: Lookups,
  names: Names,
  options: ReadOptions,
): Promise<Understanding | null> {
  if (wordsOf(text).length > maxRequestWords) {
    return {
      is: 'not-understood',
      why: `A request may have ${maxRequestWords} words.`,
      nearest: [{ ask: 'subjects' }],
    };
  }
  const parts = await readRequest(text, lookups, options);
  const meant: (readonly Weighed[])[] = [];
  for (const part of parts)
    meant.push('reading' in part ? await questionsOf(part.reading, lookups.nearly, names, true) : []);
  const likeliest = meant.flatMap((all) => [...all].sort((a, b) => b.weight - a.weight)[0]?.question ?? []);
  const distinct = [...new Map(likeliest.map((question) => [JSON.stringify(question), question])).values()];
  const [part] = parts;
  if (part !== undefined && 'unknown' in part && part.unknown !== '') {
    const nearby = (await names.nearby(part.unknown)).map((of): Question => ({ ask: 'paper', of }));
    return {
      is: 'not-understood',
      why: `Nothing in this graph is called "${shorten(part.unknown)}".`,
      nearest: [...distinct, ...nearby, { ask: 'subjects' }],
    };
  }
  if (part === undefined || distinct.length === 0) return null;
  if (!('reading' in part && part.isSure) || meant[0]!.length === 0) {
    return { is: 'not-understood', why: 'Stemma is not sure what is asked.', nearest: distinct };
  }
  const main = chosen(meant[0]!);
  return main.is === 'understood' && distinct.length > 1 ? { ...main, next: distinct.slice(1) } : main;
}

/** The first reading that holds. */
async function first(readings: readonly Reading[], lookup: Lookup, names: Names): Promise<readonly Weighed[] | null> {
  for (const reading of readings) {
    const questions = await questionsOf(reading, lookup, names);
    if (questions.length > 0) return questions;
  }
  return null;
}

/** Words such as "papers" are names only of what people called so, not of every title that has them. */
function isAllGrammar(name: string): boolean {
  return wordsOf(name).every(({ folded }) => isKnownWord(folded));
}

interface Weighed {
  readonly question: Question;
  readonly weight: number;
}

function chosen(questions: readonly Weighed[]): Understanding {
  const sorted = [...questions].sort((a, b) => b.weight - a.weight);
  const likeliest = sorted.filter(({ weight }) => weight === sorted[0]!.weight);
  if (likeliest.length > 1)
    return { is: 'several', choices: sorted.slice(0, mostChoices).map(({ question }) => question) };
  const [{ question }, ...rest] = sorted as [Weighed, ...Weighed[]];
  const also = rest.filter(({ weight }) => weight >= sorted[0]!.weight - nearlyAsLikely);
  return { is: 'understood', question, also: also.slice(0, mostChoices).map((other) => other.question) };
}

/** All questions that the reading can be, with what its names mean; none if a name means nothing that fits. */
async function questionsOf(reading: Reading, lookup: Lookup, names: Names, isName = false): Promise<Weighed[]> {
  const { ask, qualifiers } = reading;
  if (reading.of === undefined) return ask === 'subjects' ? [{ question: { ask }, weight: 0 }] : [];
  // "Papers by Lampart" can only mean an author, so nobody else is taken for a misspelt one.
  const isAuthor = reading.kinds?.join() === 'author';
  const of = isAuthor ? ((await names.author(reading.of)) ?? reading.of) : reading.of;
  const subjects = await meaningsOf(of, lookup, reading.kinds, ask, isName);
  if (subjects.length === 0) return [];
  const others =
    reading.and === undefined ? [undefined] : await meaningsOf(reading.and, lookup, undefined, ask, isName);
  if (others.length === 0) return [];
  const variants = await qualified(qualifiers, lookup, names);
  return variants.flatMap((more) =>
    subjects.flatMap((subject) =>
      others.flatMap((and): Weighed[] => {
        const question = buildQuestion(ask, subject, and, more);
        return question === null ? [] : [{ question, weight: subject.weight + (and?.weight ?? 0) }];
      }),
    ),
  );
}

async function meaningsOf(
  text: string,
  lookup: Lookup,
  kinds: readonly SubjectKind[] | undefined,
  ask: Ask,
  isName = false,
): Promise<readonly Meaning[]> {
  // One common word is a topic only where a topic is asked for, or where it was found to be a name.
  const mayBeWord = isName || asksOfTopics.includes(ask) || kinds?.includes('topic') === true;
  for (const variant of nameVariants(text)) {
    const fitting = (await lookup(variant.text)).filter(
      ({ subject: { kind }, isFromWords }) =>
        (kinds?.includes(kind) ?? true) &&
        (variant.kinds?.includes(kind) ?? true) &&
        (isFromWords !== true || mayBeWord || variant.text.includes(' ')),
    );
    if (fitting.length > 0)
      return fitting.map((meaning) => (isUsual(ask, meaning.subject) ? heavier(meaning) : meaning));
  }
  return [];
}

/** Of a name that is a paper's and a topic's, these questions mean the topic. */
const asksOfTopics: readonly Ask[] = ['plan', 'authors', 'subjects', 'story'];

function isUsual(ask: Ask, { kind }: Subject): boolean {
  return (kind === 'paper') !== asksOfTopics.includes(ask);
}

function heavier(meaning: Meaning): Meaning {
  return { ...meaning, weight: meaning.weight + 0.5 };
}

/** The qualifiers with their names looked up: none if one means nothing, several if "my list" may be several. */
async function qualified(
  { by, list, known, include, ...plain }: Reading['qualifiers'],
  lookup: Lookup,
  names: Names,
): Promise<readonly Resolved[]> {
  // "Newest work on consensus" is not by somebody called Work.
  const author = by === undefined || isAllGrammar(by) ? undefined : await names.author(by);
  if (by !== undefined && author === undefined) return [];
  const [read, included] = [await papersNamed(lookup, known), await papersNamed(lookup, include)];
  if (read === null || included === null) return [];
  const resolved: Resolved = {
    ...plain,
    ...(author === undefined ? {} : { by: author }),
    ...(known === undefined ? {} : { known: read.flatMap(({ papers }) => papers) }),
    ...(include === undefined ? {} : { include: included }),
  };
  return list === undefined ? [resolved] : (await names.lists(list)).map((id) => ({ ...resolved, list: id }));
}

/** Returns null if a name means no paper. */
async function papersNamed(lookup: Lookup, names: readonly string[] = []): Promise<Subject[] | null> {
  const papers: Subject[] = [];
  for (const name of names) {
    const [first] = await meaningsOf(name, lookup, ['paper'], 'paper');
    if (first === undefined) return null;
    papers.push(first.subject);
  }
  return papers;
}

function remembered(lookup: Lookup): Lookup {
  const known = new Map<string, Promise<readonly Meaning[]>>();
  return (text) => {
    const meanings = known.get(text) ?? lookup(text);
    known.set(text, meanings);
    return meanings;
  };
}
