/** Looks up the names of a reading. It holds only if every name in it means something. */
import type { Question, SubjectKind } from '../answers/question.ts';
import type { Subject } from '../answers/study.ts';
import { buildQuestion, type Resolved } from './build-question.ts';
import { type Lookup, type Meaning, type Names, nameVariants, preference } from './names.ts';
import type { Ask, Reading } from './reading.ts';
import { isKnownWord, wordsOf } from './sentence.ts';

export interface Weighed {
  readonly question: Question;
  readonly weight: number;
}

export interface Held {
  readonly reading: Reading;
  readonly questions: readonly Weighed[];
}

/** The first reading that holds. */
export async function firstHolding(readings: readonly Reading[], lookup: Lookup, names: Names): Promise<Held | null> {
  for (const reading of readings) {
    const questions = await questionsOf(reading, lookup, names);
    if (questions.length > 0) return { reading, questions };
  }
  return null;
}

/** Words such as "papers" are names only of what people called so, not of every title that has them. */
export function isAllGrammar(name: string): boolean {
  return wordsOf(name).every(({ folded }) => isKnownWord(folded));
}

/** All questions that the reading can be, with what its names mean; none if a name means nothing that fits. */
export async function questionsOf(reading: Reading, lookup: Lookup, names: Names, isName = false): Promise<Weighed[]> {
  const { ask, qualifiers } = reading;
  if (reading.of === undefined) {
    if (ask !== 'subjects' && ask !== 'most-cited') return [];
    return (await qualified(qualifiers, lookup, names)).map((more) => ({ question: { ask, ...more }, weight: 0 }));
  }
  // "Papers by Lampart" can only mean an author, so nobody else is taken for a misspelt one.
  const isAuthor = reading.kinds?.join() === 'author';
  const of = isAuthor ? ((await names.author(reading.of)) ?? reading.of) : reading.of;
  const named: Lookup = async (text) =>
    (await lookup(text)).filter(({ isFromWords }) => !(isFromWords && reading.isLoose));
  const subjects = await meaningsOf(of, named, reading.kinds, ask, isName);
  if (subjects.length === 0) return [];
  const others = reading.and === undefined ? [undefined] : await meaningsOf(reading.and, named, undefined, ask, isName);
  if (others.length === 0) return [];
  const variants = await qualified(qualifiers, lookup, names);
  return variants.flatMap((more) =>
    subjects.flatMap((subject) =>
      others.flatMap((and): Weighed[] => {
        const isOnTopic = reading.isInfluence && and?.subject.kind === 'topic' && subject.subject.system === undefined;
        const question: Question | null = isOnTopic
          ? { ask: 'descendants', of: subject.subject, about: and.subject.text }
          : buildQuestion(ask, subject, and, more);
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
  // "What is the meaning of life" does not ask for the papers with that word.
  const mayBeWord = isName || ask !== 'paper' || kinds?.includes('topic') === true;
  for (const variant of nameVariants(text)) {
    const mayBeWords = (mayBeWord || variant.text.includes(' ')) && !looseEnd.test(variant.text);
    const fitting = (await lookup(variant.text)).filter(
      ({ subject: { kind }, isFromWords, isExact }) =>
        (kinds?.includes(kind) ?? true) &&
        (variant.kinds?.includes(kind) ?? true) &&
        (isFromWords !== true || isExact || mayBeWords),
    );
    if (fitting.length > 0)
      return fitting.map((meaning) =>
        isUsual(ask, meaning) ? { ...meaning, weight: meaning.weight + preference } : meaning,
      );
  }
  return [];
}

/** A topic that starts or ends with a preposition has taken a word of the question. */
const looseEnd = /^(?:of|on|in|for|to|about|with|from|by) | (?:of|on|in|for|to|about|with|from|by)$/;

/** Of a name that is a paper's and a topic's, these questions mean the topic. */
const asksOfTopics: readonly Ask[] = ['plan', 'authors', 'subjects', 'story', 'most-cited'];
/** These mean a paper's own name, but not a title that is a common phrase. */
const asksOfBoth: readonly Ask[] = ['paper', 'prerequisites', 'compare'];

function isUsual(ask: Ask, { subject: { kind }, isFromWords }: Meaning): boolean {
  if (kind === 'author') return ask === 'paper' || ask === 'most-cited';
  if (kind === 'paper') return !asksOfTopics.includes(ask);
  return asksOfTopics.includes(ask) || (isFromWords === true && asksOfBoth.includes(ask));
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
