/** What to offer when a text is not understood: why, and questions that come near to it and can be answered. */
import type { Question } from '../answers/question.ts';
import type { Subject } from '../answers/study.ts';
import { buildQuestion } from './build-question.ts';
import { cuedQuestions } from './cues.ts';
import { type Lookup, type Names, nameVariants } from './names.ts';
import { mostWords } from './read-question.ts';
import type { Ask, Reading } from './reading.ts';
import { wordsOf } from './sentence.ts';
import { type Spotted, spotNames } from './spot-names.ts';

const most = 5;

export interface Nearest {
  readonly why: string;
  readonly nearest: readonly Question[];
}

export async function nearestQuestions(
  text: string,
  readings: readonly Reading[],
  lookup: Lookup,
  names: Names,
): Promise<Nearest> {
  // The grammar understood the question, so the name is what is unknown.
  const meant = readings.find(({ bare, of, and }) => bare !== true && of !== undefined && and === undefined);
  const found = await spotNames(wordsOf(text).slice(0, mostWords), lookup);
  if (found.names.length > 0) {
    return { why: 'This question is not one that Stemma knows.', nearest: questionsAbout(found, meant) };
  }
  const name = [...nameVariants(meant?.of ?? text)].at(-1)?.text ?? '';
  const nearby = name === '' ? [] : await names.nearby(name);
  const nearest = nearby.slice(0, most - 1).map((of) => withSubject(meant, of));
  const why =
    meant === undefined
      ? 'This is not a question that Stemma knows.'
      : `Nothing in this graph is called "${name.slice(0, 80)}".`;
  return { why, nearest: [...nearest, { ask: 'subjects' }] };
}

function questionsAbout({ names, runs }: Spotted, meant: Reading | undefined): Question[] {
  const [of, and] = names.map(({ meaning }) => meaning);
  const asks: readonly Ask[] = [
    ...cuedQuestions(runs).map(({ ask }) => ask),
    'compare',
    'path',
    meant?.ask ?? 'paper',
    'descendants',
    'prerequisites',
    'ancestors',
    'paper',
  ];
  const all = asks.map((ask) => buildQuestion(ask, of!, and, {})).filter((question) => question !== null);
  const distinct = new Map(all.map((question) => [JSON.stringify(question), question]));
  return [...distinct.values()].slice(0, most);
}

/** The question that was meant, of another subject. */
function withSubject(meant: Reading | undefined, of: Subject): Question {
  const ask = meant?.ask ?? 'paper';
  return ask === 'path' || ask === 'compare' ? { ask: 'paper', of } : ({ ask, of } as Question);
}
