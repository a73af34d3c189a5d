/** The tables of phrasings beside this file, read with the names of the bundled papers. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { readBundledConcepts, readBundledSystems } from '../../../../app/session.ts';
import { type Engine, openEngine, type Question } from '../../../../graph/index.ts';
import { sayQuestion } from '../../../../graph/questions/say-question.ts';
import type { Understanding } from '../../../../graph/questions/understand.ts';
import { bundledField } from '../../../support/bundled-field.ts';

const options = { thisYear: 2026 };

function rowsOf(file: string): [string, string][] {
  const lines = readFileSync(new URL(file, import.meta.url), 'utf8').split('\n');
  return lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => line.split(' => ') as [string, string]);
}

/** "descendants Paxos from=2010". */
function inShort(understood: Understanding): string {
  if (understood.is !== 'understood') return understood.is === 'several' ? 'choice' : 'none';
  const format = understood.export === undefined ? '' : ` export=${understood.export}`;
  return [understood.question, ...(understood.next ?? [])].map(questionInShort).join(' then ') + format;
}

function questionInShort(question: Question): string {
  const { ask, of, and, ...more } = question as Question & { of?: { text: string }; and?: { text: string } };
  const values = Object.entries(more).map(
    ([name, value]) => `${name}=${name === 'include' ? value.map(({ text }) => text) : value}`,
  );
  return [ask, of?.text, and === undefined ? undefined : `+ ${and.text}`, ...values].filter(Boolean).join(' ');
}

/** Tables name the qualifiers in any order. */
function sorted(words: string): string {
  return words.split(' ').sort().join(' ');
}

let engine: Engine;
beforeAll(async () => {
  engine = openEngine({ store: await bundledField(), systems: readBundledSystems(), concepts: readBundledConcepts() });
  await engine.warmUp();
});

/** Both tests ask for every phrasing. */
const understood = new Map<string, Promise<Understanding>>();
function understand(text: string): Promise<Understanding> {
  const reading = understood.get(text) ?? engine.understand(text, options);
  understood.set(text, reading);
  return reading;
}

describe.each(['phrasings.txt', 'unseen-phrasings.txt', 'requests.txt'])('%s', (file) => {
  it.each(rowsOf(file))('"%s" is understood as: %s', async (text, expected) => {
    expect(expected.split(' / ').map(sorted)).toContain(sorted(inShort(await understand(text))));
  });

  it('is understood the same way when it is said back', async () => {
    const questions = new Map<string, Question>();
    for (const [text] of rowsOf(file)) {
      const reading = await understand(text);
      if (reading.is === 'understood') questions.set(sayQuestion(reading.question), reading.question);
      if (reading.is === 'several') for (const each of reading.choices) questions.set(sayQuestion(each), each);
    }
    for (const [said, question] of questions) {
      expect(await understand(said), said).toMatchObject({ is: 'understood', question });
    }
  });
});

it('names the limit of a request that is too long', async () => {
  expect(await understand('What should I read? '.repeat(51))).toMatchObject({
    why: 'A request may have at most 200 words; this one has 204.',
  });
});

const refused = ['phrasings.txt', 'unseen-phrasings.txt'].flatMap(rowsOf).filter(([, wanted]) => wanted === 'none');

it.each(refused)('refuses "%s" after a preamble too', async (text) => {
  expect(inShort(await understand(`I am a student. ${text}`))).toBe('none');
});

it('offers a reading that drops words, and names them', async () => {
  expect(await understand('I am a student. What builds on Raft in Japan?')).toMatchObject({
    why: 'Stemma cannot take "Japan" into account.',
    nearest: [{ ask: 'descendants', of: { text: 'Raft' } }, { ask: 'prerequisites' }, { ask: 'paper' }],
  });
});

it('names the unknown subject of a plan', async () => {
  expect(await understand('I am a student. Study plan for cooking in 4 weeks')).toMatchObject({
    why: 'Nothing in this graph is called "cooking".',
  });
});

it.each([
  ['is Raft still relevant', 'Raft'],
  ['stream processing tutorial video', 'stream processing'],
  ['key papers on marine consensus', 'consensus'],
])('offers questions about the known subject of "%s"', async (text, subject) => {
  const { nearest } = await understand(text);
  expect(nearest.slice(0, 2)).toMatchObject([{ of: { text: subject } }, { of: { text: subject } }]);
});

it.each([
  ['what should I read first about marine consensus', 'marine consensus'],
  ['recent papers on beekeeping', 'beekeeping'],
  ['beekeeping', 'beekeeping'],
  ['is Raft still relevant', undefined],
  ['how do I install beekeeping', undefined],
])('takes the subject of "%s" for one to fetch: %s', async (text, unknown) => {
  expect((await understand(text)).unknown).toBe(unknown);
});
