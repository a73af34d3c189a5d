import { describe, expect, it } from 'vitest';
import { type Engine, openEngine, type System } from '../../../../graph/index.ts';
import { chubby, clocks, parliament, raft, smallGraph, spanner, storeWith } from './small-graph.ts';

const source = 'https://example.org/docs';
const systems: readonly System[] = [
  {
    ...{ id: 'etcd', name: 'etcd', aliases: [], year: 2013, kind: 'store', what: 'Settings of a cluster', url: null },
    from: [{ to: 'In Search of an Understandable Consensus Algorithm', how: 'implements', what: 'its log', source }],
    partition: { of: 'doi:10.1145/279227.279229', side: 'consistent', why: 'needs a majority', source },
  },
  {
    ...{
      id: 'kubernetes',
      name: 'Kubernetes',
      aliases: ['k8s'],
      year: 2014,
      kind: 'scheduler',
      what: 'Runs containers',
    },
    ...{ url: null, from: [{ to: 'etcd', how: 'uses', what: 'its state', source }] },
  },
  {
    ...{ id: 'helm', name: 'Helm', aliases: [], year: 2015, kind: 'packager', what: 'Packages', url: null },
    from: [{ to: 'kubernetes', how: 'uses', what: 'as its home', source }],
  },
];

async function engineOnSmallGraph(): Promise<Engine> {
  const topics = new Map([
    [parliament, ['consensus']],
    [raft, ['consensus', 'replication']],
    [clocks, ['time and order']],
  ]);
  const papers = smallGraph.papers!.map((paper) => {
    const own = topics.get(paper.id);
    return own === undefined ? paper : { ...paper, notes: { topics: own, adds: `What ${paper.title} added` } };
  });
  const citations = smallGraph.citations!.map((citation) =>
    citation.citing === raft && citation.cited === parliament
      ? { ...citation, mentions: 5, how: 'alternative-to' as const, takes: 'the same through a leader' }
      : citation,
  );
  return openEngine({
    store: await storeWith({ ...smallGraph, papers, citations }),
    systems,
    topicQuestions: { consensus: ['How do machines agree?'] },
  });
}

describe('what a name may mean', () => {
  it.each([
    ['Raft', 'paper', [raft]],
    ['10.1145/279227.279229', 'paper', [parliament]],
    ['Consensus', 'topic', [parliament, raft]],
    ['etcd', 'system', [raft]],
    ['Diego Ongaro', 'author', [raft]],
  ] as const)('"%s" is a %s', async (text, kind, papers) => {
    const engine = await engineOnSmallGraph();
    const [likeliest] = await engine.subjects(text);
    expect(likeliest).toMatchObject({ kind, papers });
  });

  it('is an error for words that nothing here has to do with', async () => {
    const engine = await engineOnSmallGraph();
    await expect(engine.subjects('quantum gravity')).rejects.toMatchObject({ code: 'not-found' });
    await expect(engine.subjects('10.9999/nothing')).rejects.toMatchObject({ code: 'not-found' });
  });
});

describe('what a paper leans on', () => {
  it('comes in the order of what is known of each citation, with what it takes', async () => {
    const engine = await engineOnSmallGraph();
    const { items, next } = await engine.neighbours(raft, 'references', { limit: 2, order: 'strength' });
    expect(items[0]).toMatchObject({
      id: parliament,
      says: 'is an alternative to it: the same through a leader',
    });
    expect(items.length).toBeLessThanOrEqual(2);
    expect(next).toBeNull();
    const [citing] = (await engine.neighbours(parliament, 'citations', { limit: 1, order: 'strength' })).items;
    expect(citing).toMatchObject({ id: raft });
  });
});

describe('a plan', () => {
  it('has the goal last, what it takes from each paper, and nothing that the reader knows', async () => {
    const engine = await engineOnSmallGraph();
    const [of] = await engine.subjects('Raft');
    const papersOf = async (known: readonly string[]) =>
      (await engine.plan({ of, known })).stages.flatMap(({ papers }) => papers);
    const whole = await papersOf([]);
    expect(whole.at(-1)!.paper.id).toBe(raft);
    expect(whole.find(({ paper }) => paper.id === parliament)!.why).toContain('the same through a leader');
    expect((await papersOf([parliament, 'doi:10.1/of-another-graph'])).map(({ paper }) => paper.id)).not.toContain(
      parliament,
    );
  });

  it('has stages that are called by the question they answer', async () => {
    const engine = await engineOnSmallGraph();
    // What the topic's papers cite from other topics is known already.
    const known = ['doi:10.1145/359545.359563', 'title:00000000000000c1'];
    const { stages } = await engine.plan({ of: (await engine.subjects('consensus'))[0], known });
    expect(stages.map(({ title }) => title)).toEqual(['How do machines agree?']);
  });

  it('is cut to the time there is, the goal never', async () => {
    const engine = await engineOnSmallGraph();
    const [of] = await engine.subjects('Raft');
    const plan = await engine.plan({ of, weeks: 1, hours: 1 });
    expect(plan.stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id))).toEqual([raft]);
    expect(plan.left.length).toBeGreaterThan(0);
  });
});

describe('systems', () => {
  it('that no paper describes are asked about themselves, not their papers', async () => {
    const engine = await engineOnSmallGraph();
    const { system, items } = await engine.systems((await engine.subjects('etcd'))[0]);
    expect(system?.from).toMatchObject([{ to: raft, name: 'Raft', what: 'its log' }]);
    expect(items.map(({ id }) => id)).toEqual(['kubernetes']);
  });

  it('are followed from system to system, but "uses" for one step only', async () => {
    const engine = await engineOnSmallGraph();
    const { items } = await engine.systems((await engine.subjects('Raft'))[0]);
    expect(items.map(({ id, through }) => [id, through])).toEqual([['etcd', null]]);
  });

  it('are sorted by what they give up, for the paper that poses the choice', async () => {
    const engine = await engineOnSmallGraph();
    const { items } = await engine.systems((await engine.subjects('Paxos'))[0]);
    expect(items.map(({ id, partition }) => [id, partition?.side])).toEqual([['etcd', 'consistent']]);
  });
});

describe('two subjects', () => {
  it('are compared by what builds on both and on one only', async () => {
    const engine = await engineOnSmallGraph();
    const [[of], [and]] = [await engine.subjects('Paxos'), await engine.subjects('Chubby')];
    const answer = await engine.compare({ of, and });
    expect(answer.buildOnBoth.map(({ id }) => id).sort()).toEqual([raft, spanner].sort());
    expect(answer.readFirst).toBe(parliament);
    expect(answer.common.map(({ id }) => id)).not.toContain(chubby);
  });

  it('are compared part by part: no paper stands in two, and totals count what the limit cuts off', async () => {
    const engine = await engineOnSmallGraph();
    const [[of], [and]] = [await engine.subjects('Paxos'), await engine.subjects('Raft')];
    const [whole, cut] = [await engine.compare({ of, and, limit: 100 }), await engine.compare({ of, and, limit: 1 })];
    const newer = [whole.buildOnBoth, whole.onlyFirst, whole.onlySecond].flat().map(({ id }) => id);
    expect(new Set(newer).size).toBe(newer.length);
    expect(newer).not.toContain(raft);
    expect(cut.totals).toEqual(whole.totals);
    expect(whole.totals.buildOnBoth).toBe(whole.buildOnBoth.length);
    expect(Math.max(cut.buildOnBoth.length, cut.onlyFirst.length)).toBe(1);
    expect(whole.between).toEqual([
      {
        citing: raft,
        cited: parliament,
        says: 'Raft is an alternative to Paxos',
        takes: 'the same through a leader',
      },
    ]);
    expect(whole.says).toBe('Both are about consensus. More papers build on Paxos, more systems on Raft.');
  });

  it('are joined by chains whose steps say what was taken', async () => {
    const engine = await engineOnSmallGraph();
    const { paths, steps, through, isDirect } = await engine.paths({ from: clocks, to: raft });
    expect(paths[0]).toEqual([clocks, parliament, raft]);
    expect({ through, isDirect }).toEqual({ through: [parliament], isDirect: false });
    expect(steps).toContainEqual({
      citing: raft,
      cited: parliament,
      says: 'Raft is an alternative to Paxos',
      takes: 'the same through a leader',
    });
  });
});
