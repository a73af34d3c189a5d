import request from 'supertest';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { asked } from '../../server/schemas/ask.ts';
import { problem } from '../../server/schemas/service.ts';
import {
  chubby,
  clocks,
  parliament,
  raft,
  smallGraph,
  spanner,
  storedPaper,
} from '../unit/graph/engine/small-graph.ts';
import { type TestServer, testServer } from './test-server.ts';

const undo: (() => Promise<void>)[] = [];
let app: TestServer['app'];

beforeAll(async () => {
  const [twin, other] = ['a', 'b'].map((id) =>
    storedPaper({ id: `title:000000000000000${id}`, title: `Twin ${id}`, shortNames: ['Twin'] }),
  );
  const topic = (id: string) => ({
    ...smallGraph.papers!.find((paper) => paper.id === id)!,
    notes: { topics: ['consensus'] },
  });
  const papers = [
    ...smallGraph.papers!.filter(({ id }) => id !== parliament && id !== raft),
    topic(parliament),
    topic(raft),
    twin!,
    other!,
  ];
  ({ app } = await testServer({ changes: { ...smallGraph, papers }, atEnd: (step) => undo.push(step) }));
});

afterAll(async () => {
  for (const step of undo.reverse()) await step();
});

async function answerTo(q: string) {
  const { body } = await request(app).get('/api/ask').query({ q }).expect(200);
  return asked.parse(body) as { question: object; said: string; answer: Record<string, unknown> };
}

const idsOf = (papers: unknown) => (papers as { paper: { id: string } }[]).map(({ paper }) => paper.id);

describe('GET /api/ask', () => {
  it('answers with the typed question and what it is in words', async () => {
    const { question, said, answer } = await answerTo('pls, waht builds on paxos since 2010');
    expect(said).toBe('What builds on Paxos since 2010?');
    expect(question).toEqual({
      ask: 'descendants',
      of: { text: 'Paxos', kind: 'paper', papers: [parliament] },
      from: 2010,
    });
    expect(idsOf(answer.papers)).toEqual([spanner, raft]);
  });

  it('shows only papers of an author or a list when asked to, also behind papers that are not shown', async () => {
    expect(idsOf((await answerTo('what builds on lamport clocks by Ongaro')).answer.papers)).toEqual([raft]);
    const listed = await answerTo('what does Spanner build on, only from my list');
    const { body } = await request(app).get('/api/lists/classics').expect(200);
    const inList = JSON.stringify(body);
    const shown = idsOf(listed.answer.papers);
    expect(shown).toEqual([clocks, parliament, chubby].filter((id) => inList.includes(id)));
    expect(shown.length).toBeGreaterThan(0);
  });

  it.each([
    ['what does Raft build on', 'papers'],
    ['what should I read before Raft', 'prerequisites'],
    ['papers like Chubby', 'papers'],
    ['papers like consensus', 'papers'],
    ['how did Paxos lead to Spanner', 'paths'],
    ['compare Paxos and Raft', 'readFirst'],
    ['study plan for Raft in 3 weeks', 'stages'],
    ['which systems use Paxos', 'items'],
    ['which subjects are there', 'clusters'],
    ['subjects of consensus', 'clusters'],
    ['subjects of Paxos', 'clusters'],
    ['what is Paxos about', 'listedIn'],
    ['papers on consensus', 'items'],
    ['most cited papers on consensus', 'counted'],
    ['who shaped consensus', 'items'],
    ['who shaped Paxos since 2000', 'items'],
  ])('answers "%s"', async (q, field) => {
    expect((await answerTo(q)).answer).toHaveProperty(field);
  });

  it('names who shaped a topic by how much its other papers build on their work', async () => {
    const { answer } = await answerTo('who shaped consensus');
    expect((answer.items as { name: string }[]).map(({ name }) => name)[0]).toBe('Leslie Lamport');
  });

  it.each([
    ['md', 'text/markdown', /^- \[ \] /m],
    ['ics', 'text/calendar', /^BEGIN:VEVENT\r$/m],
    ['bibtex', 'application/x-bibtex', /^@\w+\{/m],
  ])('gives a plan as a file in %s', async (format, type, text) => {
    const response = await request(app).get('/api/plan').query({ of: 'Raft', weeks: 2, format }).buffer().expect(200);
    expect(response.headers['content-type']).toContain(type);
    expect(response.text ?? String(response.body)).toMatch(text);
  });

  it('gives a choice when a name has several meanings', async () => {
    const { body } = await request(app).get('/api/ask').query({ q: 'what builds on Twin' }).expect(200);
    expect(asked.parse(body)).toMatchObject({
      choices: [{ said: 'What builds on "Twin a"?' }, { said: 'What builds on Twin b?' }],
    });
  });

  it('refuses what it does not understand, with the nearest questions', async () => {
    const response = await request(app).get('/api/ask').query({ q: 'is Paxos better than Raft' }).expect(422);
    expect(problem.parse(JSON.parse(response.text))).toMatchObject({
      code: 'not-understood',
      choices: expect.arrayContaining([expect.objectContaining({ said: 'How do Paxos and Raft differ?' })]),
    });
  });

  it.each([
    ['is Chubby fast', [chubby]],
    ['what is the weather in Lisbon', []],
  ])('refuses "%s" with the search hits for its words', async (q, ids) => {
    const response = await request(app).get('/api/ask').query({ q }).expect(422);
    expect(problem.parse(JSON.parse(response.text)).papers?.map(({ id }) => id)).toEqual(ids);
  });
});

describe('POST /api/ask', () => {
  it('answers the same as the words do', async () => {
    for (const q of [
      'what builds on Paxos within 1 step',
      'papers like Chubby',
      'papers on consensus',
      'who shaped Raft',
    ]) {
      const { question, said, answer } = await answerTo(q);
      const { body } = await request(app).post('/api/ask').send({ question }).expect(200);
      expect(body).toEqual({ question, said, answer });
    }
  });

  it('says that a paper of the question does not exist, and what does not fit', async () => {
    const of = { text: 'x', kind: 'paper', papers: ['doi:10.1/none'] };
    await request(app)
      .post('/api/ask')
      .send({ question: { ask: 'ancestors', of } })
      .expect(404);
    await request(app)
      .post('/api/ask')
      .send({ question: { ask: 'ancestors', of, weeks: 3 } })
      .expect(400);
    await request(app)
      .post('/api/ask')
      .send({ question: { ask: 'everything', of } })
      .expect(400);
    for (const ask of ['similar', 'plan', 'subjects', 'authors', 'prerequisites']) {
      for (const unknown of [of, { text: 'nothing known', kind: 'topic', papers: [] }]) {
        await request(app)
          .post('/api/ask')
          .send({ question: { ask, of: unknown } })
          .expect(404);
      }
    }
  });
});

it.each([201, 400])('names the limit when it refuses a request of %i words', async (words) => {
  const { body } = await request((await testServer()).app)
    .get('/api/ask')
    .query({ q: 'papers '.repeat(words) });
  expect(body.detail).toContain('at most 200 words');
});
