/** What to offer for a text that is not answered: why, the likeliest questions that can be answered, and words to search for. */
import type { Question } from '../answers/question.ts';
import { distinctBy } from '../model/arrays.ts';
import { fold } from '../model/folding.ts';
import { shorten } from '../model/shorten.ts';
import { type Ask, buildQuestion } from './build-question.ts';
import type { Interpretation } from './interpret.ts';
import { nameVariants } from './names.ts';
import type { Clause, Reader } from './read-clause.ts';
import { nameOf, type Word, wordsOf } from './words.ts';

export interface Refusal {
  readonly why: string;
  readonly nearest: readonly Question[];
  /** The words that say what the text is about; empty if it has none. */
  readonly search: string;
  /** The subject that the graph lacks. */
  readonly unknown?: string;
}

const maxOffers = 3;
const maxNearby = 4;

/**
 * @param readings the clause's likeliest questions, the best first
 * @param ask what the clause asks, if the model is sure of that
 */
export async function refusalOf(
  clause: Clause,
  readings: readonly Interpretation[],
  ask: Ask | undefined,
  reader: Reader,
): Promise<Refusal> {
  const [best] = readings;
  // A text without a name that does not start like a question may be a topic as a whole.
  const isBare =
    clause.frame.every((word) => word === 'X') ||
    (clause.mentions.length === 0 && !reader.model.isCommon(clause.frame[0] ?? ''));
  const typed = best?.unknown ?? (isBare && clause.mentions.length === 0 ? nameOf(clause.words) : undefined);
  const unknown = typed && nameVariants(typed).findLast(({ isExact }) => !isExact)!.text;
  const search = wordsToSearch(unknown ? wordsOf(unknown) : clause.words, reader);
  const subject = readings.find((each) => each.subject.length > 0 && !each.subject[0]!.isList)?.subject[0];
  const usual: readonly Ask[] =
    subject?.subject.kind === 'paper' ? ['descendants', 'prerequisites', 'paper'] : ['plan', 'most-cited', 'paper'];
  const offers = distinct([
    ...((ask ?? subject) ? readings : []).flatMap(({ questions }) => questions[0]?.question ?? []),
    ...usual.flatMap((each) => (subject && buildQuestion(each, subject, undefined, {})) ?? []),
  ]).slice(0, maxOffers);
  if (unknown && (ask !== undefined || subject === undefined)) {
    const near = await nearName(unknown, search, ask, reader);
    const nearest = distinct([...offers, ...near.questions]).slice(0, maxNearby);
    const why = ask === undefined && !isBare ? 'This is not a question that Stemma knows.' : near.why;
    return { why, nearest: [...nearest, { ask: 'subjects' }], search, ...((ask || isBare) && { unknown }) };
  }
  if (offers.length === 0)
    return { why: 'This is not a question that Stemma knows.', nearest: [{ ask: 'subjects' }], search };
  const about = subject === undefined ? '' : ` about "${shorten(subject.subject.text)}"`;
  const why =
    ask === undefined || best!.isAmbiguous
      ? `Stemma is not sure what you want to know${about}.`
      : best!.dropped.length > 0
        ? `Stemma cannot take "${shorten(best!.dropped.slice(0, 6).join(' '))}" into account.`
        : `Stemma cannot answer this${about}.`;
  return { why, nearest: offers, search };
}

/** Offers the same question about topics and papers with some words of the name. */
async function nearName(name: string, search: string, ask: Ask | undefined, { lookups: { names } }: Reader) {
  const nearby = search === '' ? [] : await names.nearby(search);
  const topics = (await names.nearestTopics?.(name)) ?? [];
  const asked = ask === undefined || ask === 'path' || ask === 'compare' ? 'paper' : ask;
  const why = nearby.some(({ text }) => fold(text) === fold(name))
    ? `Stemma is not sure what "${shorten(name)}" means here.`
    : `Nothing in this graph is called "${shorten(name)}".`;
  return { why, questions: [...topics, ...nearby].map((of) => ({ ask: asked, of }) as Question) };
}

/** Drops the words that many questions have. */
function wordsToSearch(words: readonly Word[], { model }: Reader): string {
  return nameOf(words.filter(({ folded }) => folded !== 'L' && !model.isCommon(folded)));
}

export function distinct(questions: readonly Question[]): Question[] {
  return distinctBy(questions, (question) => JSON.stringify(Object.entries(question).sort()));
}
