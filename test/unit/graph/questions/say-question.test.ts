import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Question, question as questionSchema } from '../../../../graph/answers/question.ts';
import type { Subject } from '../../../../graph/answers/study.ts';
import { storedModel } from '../../../../graph/engine/names/stored-model.ts';
import { fold } from '../../../../graph/model/folding.ts';
import type { Names } from '../../../../graph/questions/names.ts';
import { sayQuestion } from '../../../../graph/questions/say-question.ts';
import { understand } from '../../../../graph/questions/understand.ts';

/** Words of the grammar, numbers and punctuation: names that look like questions. */
const word = fc.constantFrom(
  ...'Paxos since 2010 builds on and to between before 1990 the "quoted" by Lamport vs. top 10 papers what Raft: in 4 weeks (extended) Zürich’s'.split(
    ' ',
  ),
);
const name = fc
  .array(word, { minLength: 1, maxLength: 6 })
  .map((words) => words.join(' ').trim())
  .filter((text) => fold(text) !== '');
const optional = <T>(key: string, value: fc.Arbitrary<T>) =>
  fc.option(
    value.map((one) => ({ [key]: one })),
    { nil: {} },
  );
const subject = (text: string, id: string, kind: Subject['kind'] = 'paper'): Subject => ({ text, kind, papers: [id] });

const narrowing = fc
  .tuple(
    fc.constantFrom({}, { from: 1995 }, { to: 2010 }, { from: 1995, to: 2010 }, { from: 2001, to: 2001 }),
    optional('by', fc.constantFrom('Leslie Lamport', 'Robbert van Renesse')),
    optional('list', fc.constantFrom('distributed-systems')),
    optional('limit', fc.integer({ min: 1, max: 99 })),
  )
  .map((parts) => Object.assign({}, ...parts) as object);
const depth = optional('depth', fc.integer({ min: 1, max: 9 }));

const anyQuestion = fc
  .tuple(name, name, narrowing, depth, fc.integer({ min: 1, max: 50 }), fc.integer({ min: 1, max: 40 }))
  .filter(([first, second]) => fold(first) !== fold(second))
  .chain(([first, second, narrowed, steps, weeks, hours]) => {
    const [of, and] = [subject(first, 'a'), subject(second, 'b')];
    const topic = subject(first, 'a', 'topic');
    return fc.constantFrom<object>(
      ...['descendants', 'ancestors'].map((ask) => ({ ask, of, ...narrowed, ...steps })),
      ...['similar', 'systems', 'prerequisites', 'authors'].map((ask) => ({ ask, of, ...narrowed })),
      { ask: 'plan', of, weeks, hours },
      { ask: 'plan', of, hours },
      { ask: 'plan', of, weeks, known: ['b'] },
      { ask: 'path', of, and },
      { ask: 'compare', of, and },
      { ask: 'story', of: topic },
      { ask: 'most-cited', ...narrowed },
      { ask: 'most-cited', of: topic, type: 'book', ...narrowed },
      { ask: 'most-cited', of: topic, ...narrowed },
      { ask: 'subjects' },
      { ask: 'subjects', of: topic },
      { ask: 'paper', of },
      { ask: 'paper', of: topic, ...narrowed },
      { ask: 'paper', of: subject(first, 'a', 'author'), ...narrowed },
    );
  })
  .map((value) => questionSchema.parse(value));

/** Knows exactly the names of one question. */
function namesOf(question: Question): Names {
  const subjects = [question.of, 'and' in question ? question.and : undefined].filter((one) => one !== undefined);
  const all = new Map(subjects.map((one) => [fold(one.text), one] as const));
  all.set('b', all.get('b') ?? subject('b', 'b'));
  const called = async (text: string) => {
    const found = all.get(fold(text));
    return found === undefined ? [] : [{ subject: found, isExact: true, weight: 1, year: null }];
  };
  return {
    named: called,
    meanings: called,
    author: async (text) => ('by' in question && fold(question.by ?? '') === fold(text) ? question.by : undefined),
    lists: async (text) => (text === 'distributed-systems' ? [text] : []),
    nearby: async () => [],
  };
}

describe('a question said in words', () => {
  it('is understood as the same question, whatever its names look like', async () => {
    await fc.assert(
      fc.asyncProperty(anyQuestion, async (question) => {
        const said = sayQuestion(question);
        expect(await understand(said, namesOf(question), storedModel(), { thisYear: 2026 }), said).toMatchObject({
          is: 'understood',
          question,
        });
      }),
      { numRuns: 300 },
    );
  });
});
