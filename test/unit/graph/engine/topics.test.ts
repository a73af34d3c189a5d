import { afterAll, describe, expect, it } from 'vitest';
import { openEngine } from '../../../../graph/index.ts';
import { mostOfTopic } from '../../../../graph/lineage/similarity/carried-topic.ts';
import { sayQuestion } from '../../../../graph/questions/say-question.ts';
import { storedPaper, storeWith } from './small-graph.ts';

const about = (id: string, ...topics: string[]) => storedPaper({ id, notes: { topics } });

it('takes the spellings of several sources for one topic', async () => {
  const papers = [
    about('a', 'quorums'),
    about('b', 'quorums', 'Quorum'),
    about('c', 'Storage', 'Quorum'),
    about('d', 'quorums'),
  ];
  const engine = openEngine({ store: await storeWith({ papers }) });
  expect(await engine.subjects('quorum')).toMatchObject([
    { kind: 'topic', text: 'quorums', papers: ['a', 'b', 'c', 'd'] },
  ]);
});

it('prefers a paper to a keyword of the same name', async () => {
  const papers = [storedPaper({ id: 'a', shortNames: ['Paxos'] }), about('b', 'Consensus', 'Paxos')];
  const engine = openEngine({ store: await storeWith({ papers }) });
  expect((await engine.subjects('Paxos')).map(({ text }) => text)).toEqual(['Paxos', 'Paxos (topic)']);
});

it.each([
  ['held in memory', 10],
  ['too large to be held', 0],
])(
  'lets the most cited and the curated papers stand for a large topic and counts all, in a graph %s',
  async (_, maxCitations) => {
    const papers = [
      ...Array.from({ length: mostOfTopic + 4 }, (_, at) => about(`p${at}`, 'Logs')),
      about('z', 'Logs'),
      storedPaper({ id: 'zz', notes: { topics: ['Logs'], level: 1 } }),
    ];
    const store = await storeWith({ papers, citations: [{ citing: 'p1', cited: 'z', sources: ['test'] }] });
    const [topic] = await openEngine({ store, maxCitations }).subjects('logs');
    expect([topic.total, topic.papers.length, topic.papers[0]]).toEqual([mostOfTopic + 6, mostOfTopic, 'z']);
    expect(topic.papers).toContain('zz');
  },
);

it('takes a phrase of many titles for a topic, though one title begins with it', async () => {
  const titles = [
    'Diffusion Models: A Survey',
    ...Array.from({ length: 40 }, (_, at) => `Diffusion models for task ${at}`),
  ];
  const store = await storeWith({ papers: titles.map((title, at) => storedPaper({ id: `p${at}`, title })) });
  expect((await openEngine({ store }).subjects('diffusion models')).map(({ kind }) => kind)).toEqual([
    'topic',
    'paper',
  ]);
});

it('divides a short list by its topics, not into the reference lists of its papers', async () => {
  const own = ['a', 'b', 'c', 'x', 'y', 'z'].map((id) => ({ ...about(id, id < 'x' ? 'logs' : 'clocks'), title: id }));
  const citations = own.flatMap(({ id }) =>
    Array.from({ length: 10 }, (_, at) => ({ citing: id, cited: `${id}${at}`, sources: ['test'] })),
  );
  const stubs = citations.map(({ cited: id }) => storedPaper({ id, title: id, status: 'stub' }));
  const { clusters } = await openEngine({ store: await storeWith({ papers: [...own, ...stubs], citations }) }).clusters(
    {},
  );
  const found = clusters.map(({ terms, keyPapers }) => `${terms}: ${keyPapers.slice(0, 3).map(({ id }) => id)}`);
  expect(found.sort()).toEqual(['clocks: x,y,z', 'logs: a,b,c']);
});

it('takes a phrase that titles have for a topic, not for a typing error', async () => {
  const papers = [
    storedPaper({ id: 'system', title: 'Containers', shortNames: ['Swarm'] }),
    ...[1, 2, 3].map((at) => storedPaper({ id: `p${at}`, title: `Task ${at} by particle swarm optimization` })),
  ];
  const engine = openEngine({ store: await storeWith({ papers }) });
  expect(await engine.understand('what builds on particle swarm', { thisYear: 2026 })).toMatchObject({
    question: { ask: 'descendants', of: { kind: 'topic', text: 'particle swarm' } },
  });
});

it('takes such a phrase for a topic with or without quotes, although questions use each of its words', async () => {
  const papers = [1, 2, 3].map((at) => storedPaper({ id: `p${at}`, title: `Task ${at} by learning algorithms` }));
  const engine = openEngine({ store: await storeWith({ papers }) });
  const understood = (text: string) => engine.understand(text, { thisYear: 2026 });
  for (const name of ['"learning algorithms"', 'learning algorithms']) {
    expect(await understood(`what builds on ${name}`)).toMatchObject({
      question: { ask: 'descendants', of: { kind: 'topic', text: 'learning algorithms' } },
    });
  }
});

it.each([
  ['full', 'study plan for', 'topic'],
  ['full', 'what builds on', 'paper'],
  ['stub', 'what builds on', 'topic'],
] as const)(
  'reads a common phrase that is the title of a %s paper, after "%s", as a %s',
  async (status, asked, kind) => {
    const papers = [
      storedPaper({ id: 'book', title: 'Speech Recognition', status }),
      ...Array.from({ length: 40 }, (_, at) =>
        storedPaper({ id: `p${at}`, title: `Task ${at} in speech recognition` }),
      ),
    ];
    const engine = openEngine({ store: await storeWith({ papers }) });
    const understood = await engine.understand(`${asked} speech recognition`, { thisYear: 2026 });
    if (understood.is !== 'understood') throw new Error(understood.is);
    expect(understood.question.of?.kind).toBe(kind);
    expect(understood.also).toHaveLength(1);
    for (const question of [understood.question, ...understood.also])
      expect(await engine.understand(sayQuestion(question), { thisYear: 2026 })).toMatchObject({ question });
  },
);

it('ranks first what nearly all cite, where the graph is only a topic and its references', async () => {
  const ids = (prefix, length) => Array.from({ length }, (_, at) => `${prefix}${at}`);
  const [hits, methods] = [ids('hit', 20), ids('method', 40)];
  const papers = [
    ...hits.map((id, at) => storedPaper({ id, title: `Apparent survival of species ${at}`, year: 2010 })),
    ...methods.map((id) => storedPaper({ id, title: id, year: 1990 })),
    ...['classic', 'niche'].map((id) => storedPaper({ id, title: id, year: 1965 })),
  ];
  const citations = [
    ...[...hits, ...methods].map((citing) => ({ citing, cited: 'classic' })),
    ...methods.map((cited, at) => ({ citing: hits[at % hits.length], cited })),
    ...hits.slice(0, 4).map((citing) => ({ citing, cited: 'niche' })),
  ].map((citation) => ({ ...citation, sources: ['test'] }));
  const engine = openEngine({ store: await storeWith({ papers, citations }) });
  const { prerequisites } = await engine.prerequisites({
    of: (await engine.subjects('apparent survival'))[0],
    limit: 1,
  });
  expect(prerequisites.map(({ paper }) => paper.id)).toEqual(['classic']);
});

describe('a term with words that questions use too', () => {
  const terms = [
    'Protected areas',
    'Big data',
    'Land use',
    'Payment for watershed services',
    'Refinement',
    'Surface passivation',
  ];
  const titles = [...terms, 'Protected species', 'Missing data', 'Payment cards', 'Artificial intelligence'];
  const papers = titles.flatMap((title, term) =>
    ['Peru', 'Chile', 'Kenya', 'Laos', 'Mali', 'Fiji'].map((place) =>
      storedPaper({ id: `x:${term}${place}`, year: 2010, title: `${title} across ${place}` }),
    ),
  );
  const board = {
    name: 'Advisory Board on Artificial Intelligence',
    family: 'Advisory Board on Artificial Intelligence',
  };
  papers.push(storedPaper({ id: 'x:board', year: 2017, title: 'Yearly report', authors: [board] }));
  const store = storeWith({ papers, citations: [] }, { atEnd: afterAll });
  const subjectOf = async (text) => {
    const engine = openEngine({ store: await store });
    const { question } = await engine.understand(text, { thisYear: 2026 });
    return question?.of?.text.replace(' (topic)', '');
  };

  it.each(['protected areas', 'big data', 'payment for watershed services', 'surface passivation'])(
    'stays whole at the start: %s',
    async (term) => {
      expect(await subjectOf(`${term} for dummies`)).toBe(term);
    },
  );

  it.each([...terms, 'Artificial intelligence'].map((term) => term.toLowerCase()))('stays whole: %s', async (term) => {
    for (const frame of ['X', 'history of X', 'best papers on X', 'who works on X'])
      expect(await subjectOf(frame.replace('X', term)), frame).toBe(term);
  });
});

describe('a paper in a question', () => {
  const titles = [
    'How can markets help the poor? Preliminary lessons from Latin America',
    'Wide-band "black silicon" based on porous silicon',
    'Flow by mean curvature of convex surfaces into spheres',
  ];
  const by = (id, year, ...names) => storedPaper({ id, year, authors: names.map((name) => ({ name })) });
  const papers = [
    ...titles.map((title, at) => storedPaper({ id: `x:${at}`, title })),
    by('x:bundles', 2006, 'Danny Holten'),
    by('x:splats', 1993, 'Roger Crawfis', 'Nelson Max'),
    by('x:panel', 2014, 'Paul Anderson'),
    { ...by('x:degree', 2014, 'Paul Anderson'), status: 'stub' },
    ...Array.from({ length: 23 }, (_, at) => by(`x:citer${at}`, 2020)),
  ];
  const citations = Array.from({ length: 23 }, (_, at) =>
    ['x:degree', ...(at < 4 ? ['x:panel'] : [])].map((cited) => ({ citing: `x:citer${at}`, cited, sources: ['test'] })),
  ).flat();
  const store = storeWith({ papers, citations }, { atEnd: afterAll });

  it.each([
    ...titles.map((title, at) => [`what did ${title} influence?`, `x:${at}`]),
    ...titles.map((title, at) => [`who cites ${title.toLowerCase()}`, `x:${at}`]),
    ["who cites Holten's 2006 paper", 'x:bundles'],
    ['what builds on Crawfis and Max 1993', 'x:splats'],
    ['what builds on Anderson 2014', 'x:degree'],
  ])('is found: %s', async (text, id) => {
    const { question } = await openEngine({ store: await store }).understand(text, { thisYear: 2026 });
    expect(question).toMatchObject({ ask: 'descendants', of: { papers: [id] } });
    expect(question.limit).toBeUndefined();
  });
});
