/** Fetching a topic from the mock server, through the library. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { ask, openEngine } from '../../../../graph/index.ts';
import { topicList } from '../../../../ingest/index.ts';
import { prune, removeEvidence } from '../../../../ingest/pipeline/prune.ts';
import { buildCorpus } from '../../../standin/corpus/corpus.ts';
import { madeUpTopic, transport } from '../../../standin/corpus/made-up-topic.ts';
import { startStandin } from '../../../standin/start-standin.ts';
import { HurriedClock } from '../sources/http/hurried-clock.ts';
import { runIngest, temporaryHome } from './online/generated-list.ts';

async function hosts(entries, options = {}) {
  const clock = new HurriedClock();
  const mock = await startStandin({ corpus: buildCorpus(entries), clock, crowding: 0, holes: false, ...options });
  const { home, store, end } = await temporaryHome();
  onTestFinished(() => mock.close().then(end));
  const events = [];
  const fetch = (words, open = {}) => {
    clock.pass(10_000);
    const onEvent = (event) => events.push(event);
    return runIngest({ home, store, list: topicList(words), clock, urls: mock.urls, onEvent }, open);
  };
  const listed = () => {
    const ids = store.library.lists.all().flatMap(({ id }) => store.library.lists.entries(id).flatMap((e) => e.papers));
    return ids.map((id) => store.library.papers.find([id]).get(id).title);
  };
  return { mock, store, fetch, listed, events };
}

const foundations = transport.slice(0, 6).map(({ title }) => title);

describe('a topic', () => {
  it('brings hits by title and abstract, their foundations and recent work, and lists only the key papers', async () => {
    const { fetch, listed, mock, store } = await hosts(transport);
    const report = await fetch('optimal transport');
    expect(report.topics).toEqual([{ topic: 'optimal transport', hits: 41, reviews: 1, cited: 12, recent: 2 }]);
    expect(report.lists).toMatchObject([{ id: 'optimal-transport', title: 'optimal transport', needsYou: [] }]);
    expect(listed()).toEqual(expect.arrayContaining([...foundations, 'A survey of optimal transport']));
    expect(listed()).toHaveLength(12 + 1 + 2);
    expect(await store.graph.size()).toMatchObject({ papers: 41 + 12 + 2 });
    const sent = mock.log.length;
    expect(sent).toBeLessThanOrEqual(5);
    await fetch('optimal transport');
    expect(mock.log).toHaveLength(sent);
  });

  it('is planned as a topic, not as the sections of its list', async () => {
    const { fetch, store } = await hosts(transport);
    await fetch('optimal transport');
    const engine = openEngine({ store: store.graph });
    const { question, answer } = await ask(engine, 'study plan for optimal transport', {
      thisYear: 2026,
    });
    expect(question).toMatchObject({ ask: 'plan', of: { kind: 'topic' } });
    const titles = answer.stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.title));
    expect(titles).toEqual(expect.arrayContaining(foundations.slice(0, 2)));
    expect(await ask(engine, 'what should I read first about diffusion models?', { thisYear: 2026 })).toMatchObject({
      topic: 'diffusion models',
    });
  });

  it('survives a prune while its list is there, and goes with it', async () => {
    const { fetch, store } = await hosts(transport);
    await fetch('optimal transport');
    expect(await prune(store, { dry: false })).toMatchObject({ papers: 0 });
    await store.library.transaction((library) => removeEvidence(library, { removed: library.lists.all() }));
    expect(await prune(store, { dry: false })).toMatchObject({ kept: { papers: 0 } });
  });

  it('stays within 25 requests and 60 credits when a third of the references are dead', async () => {
    const entries = madeUpTopic('gene drives', { hits: 250, foundations: 400, cites: 40 }).map((entry, at) =>
      at < 400 && at % 3 === 1 ? { ...entry, filing: { isDeleted: true } } : entry,
    );
    const { fetch, mock } = await hosts(entries);
    const { online } = await fetch('gene drives');
    const sent = mock.log.length;
    expect(sent).toBeLessThanOrEqual(25);
    expect(mock.log.reduce((sum, { cost }) => sum + cost, 0)).toBeLessThanOrEqual(60);
    expect(online.drops.openalex['passed-over']).toBeGreaterThan(50);
    expect((await fetch('gene drives')).online.drops).toEqual(online.drops);
    expect(mock.log).toHaveLength(sent);
  });

  it.each([
    ['Semantic Scholar when OpenAlex refuses searches', { refusesSearches: 429 }, undefined],
    ['Crossref when both others refuse', { refusesSearches: 503, crowding: 1 }, undefined],
    ['Semantic Scholar alone', {}, ['s2']],
    ['Crossref alone', {}, ['crossref']],
  ])('is searched at %s', async (_, options, names) => {
    const { fetch, listed } = await hosts(transport, options);
    const { online } = await fetch('optimal transport', { names });
    expect(listed()).toEqual(expect.arrayContaining(foundations));
    expect(online.missing.filter(({ operation }) => operation !== 'search')).toEqual([]);
  });

  it.each([429, 503])('waits once for OpenAlex when it refuses with %d, and says so', async (refusesSearches) => {
    const { fetch, events, mock } = await hosts(transport, { refusesSearches, refusesForMs: 30_000 });
    expect((await fetch('optimal transport')).online.missing).toEqual([]);
    expect(events.filter(({ type }) => type === 'note').map(({ message }) => message)).toEqual([
      `OpenAlex is too busy for searches. Waiting ${refusesSearches === 429 ? 30 : 60} s, as it asks.`,
    ]);
    expect(new Set(mock.log.map(({ service }) => service))).toEqual(new Set(['openalex']));
  });

  it('is searched again when the host cut the search off, which is never cached', async () => {
    const { fetch } = await hosts(transport, { timedOutSearches: 6 });
    await expect(fetch('optimal transport', { names: ['openalex'] })).rejects.toThrow('incomplete');
    expect((await fetch('optimal transport', { names: ['openalex'] })).topics).toMatchObject([{ hits: 41 }]);
  });

  it('has its most cited work, although relevance ranks it behind 200 others', async () => {
    const entries = madeUpTopic('gene drives', { hits: 440 });
    const citers = Array.from({ length: 5 }, (_, at) => ({ title: `Elsewhere, number ${at}`, doi: `10.1234/e${at}` }));
    const famous = { title: 'Selfish elements', doi: '10.1234/famous', abstract: 'On gene drives.' };
    const { fetch, store } = await hosts([
      ...entries,
      famous,
      ...citers.map((one) => ({ ...one, references: [famous] })),
    ]);
    await fetch('gene drives');
    expect(store.library.papers.find(['doi:10.1234/famous']).size).toBe(1);
  });

  describe.each([['openalex'], ['s2']])('with operators, at %s', (name) => {
    const turned = madeUpTopic('transformer of power', { hits: 30 });
    const entries = [
      ...madeUpTopic('power transformer'),
      ...madeUpTopic('vision transformer', { hits: 20 }),
      ...turned,
    ];

    it.each([
      ['transformer NOT power', 'transformer', ['vision transformer']],
      ['"power transformer" (all meanings)', 'power transformer', ['power transformer']],
      [
        '"power transformer" OR vision transformer',
        'power transformer or vision transformer',
        ['power transformer', 'vision transformer'],
      ],
      [
        '(vision OR power) AND NOT “power transformer”',
        'vision or power',
        ['transformer of power', 'vision transformer'],
      ],
    ])('takes the hits of %s', async (words, title, surveys) => {
      const { fetch, listed } = await hosts(entries);
      expect((await fetch(words, { names: [name] })).lists).toMatchObject([{ title }]);
      const found = listed().flatMap((one) => /^A survey of (.*)/.exec(one)?.[1] ?? []);
      expect(found.sort()).toEqual(surveys);
    });
  });

  it('keeps odd titles and DOIs in its list', async () => {
    const odd = ['On [brackets] & *stars* <i>', 'Software, video and blog: a course', '1. A `tool` | for $x_1$'];
    const renamed = new Map(
      odd.map((title, at) => [transport[at].doi, { title, doi: `10.1002/(sici)1097:${at}<3::aid>3.0.co;2-#` }]),
    );
    const rename = (one) => ({ ...one, ...renamed.get(one.doi) });
    const { fetch } = await hosts(
      transport.map((entry) => ({ ...rename(entry), references: entry.references?.map(rename) })),
    );
    expect((await fetch('optimal transport')).lists).toMatchObject([{ matched: 15, notAPaper: 0 }]);
  });
});

describe('a topic that cannot be fetched', () => {
  const lonely = [1, 2, 3].map((n) => ({ title: `Quantum gardening, part ${n}`, doi: `10.1234/q${n}`, year: 2020 }));

  it.each([
    ['without hits', 'underwater weaving', {}, {}, /No paper was found for "underwater weaving"/],
    ['without references', 'quantum gardening', {}, {}, /3 papers were found .* too few shared references/],
    ['on a spent budget', 'optimal transport', { keylessCredits: 5 }, {}, /budget at OpenAlex is spent/],
    ['offline', 'optimal transport', {}, { offline: true }, /Stemma runs offline/],
    ['without a source that searches', 'optimal transport', {}, { names: ['datacite'] }, /none of the sources/],
  ])('says so %s, and leaves no list', async (_, words, options, open, message) => {
    const { fetch, store } = await hosts([...transport, ...lonely], options);
    await expect(fetch(words, open)).rejects.toThrow(message);
    expect([store.library.lists.all(), store.library.papers.count()]).toEqual([[], 0]);
  });

  it.each([
    [' "?" ', 'has no words'],
    ['NOT vision', 'lacks words beside an operator'],
    ['vision OR', 'lacks words beside an operator'],
    ['(vision OR image transformer', 'does not close a parenthesis'],
    ['vision) OR transformer', 'closes a parenthesis'],
  ])('is refused when it is %s', (words, message) => {
    expect(() => topicList(words)).toThrow(message);
  });

  it('is refused when the hits of another source share only a few methods', async () => {
    const methods = [1, 2, 3, 4].map((n) => ({ title: `Sequencing ribosomal RNA, part ${n}`, doi: `10.1234/m${n}` }));
    const guesses = Array.from({ length: 40 }, (_, at) => ({
      ...{ title: `Ecology of species ${at}`, doi: `10.1234/g${at}` },
      references: [...(at < 8 ? methods : []), { title: `A note on species ${at}`, doi: `10.1234/n${at}` }],
    }));
    const { fetch, store, events } = await hosts(guesses, { refusesSearches: 503, crowding: 1 });
    await expect(fetch('ecology')).rejects.toThrow(/share too few references .*too busy for searches/);
    expect(events.filter(({ type }) => type === 'note')).toHaveLength(1);
    expect(store.library.papers.count()).toBe(0);
  });

  it('names its meanings, each of which can be fetched, and so can all together', async () => {
    const [power, vision] = [madeUpTopic('power transformer'), madeUpTopic('vision transformer', { hits: 20 })];
    // Both fields use one tool.
    const tool = { title: 'A method for stochastic optimization', doi: '10.1234/tool' };
    const entries = [...power, ...vision].map((entry, at) =>
      entry.references && at % 4 === 0 ? { ...entry, references: [...entry.references, tool] } : entry,
    );
    const { fetch, store, events } = await hosts(entries);
    await expect(fetch('transformer')).rejects.toThrow('stemma ingest "topic: vision transformer"');
    expect(events.find(({ type }) => type === 'meanings').meanings).toMatchObject([
      { topic: 'power transformer', papers: 41 },
      { topic: 'vision transformer', papers: 21 },
    ]);
    expect(store.library.lists.all()).toEqual([]);
    expect((await fetch('vision transformer')).topics).toMatchObject([{ hits: 21 }]);
    expect((await fetch('transformer (all meanings)')).topics).toMatchObject([{ topic: 'transformer', hits: 62 }]);
  });
});
