import { describe, expect, it } from 'vitest';
import type { Candidate, RunningJob } from '../../../../web/api/adding-client.ts';
import type { Entry } from '../../../../web/api/client.ts';
import { givenList, needsName, proposedName } from '../../../../web/panels/adding/given-lists.ts';
import { type AddedList, doneShare, groupsOf, notLookedUp, storingWords } from '../../../../web/state/added-lines.ts';

const entry = (key: string, fields: object) =>
  ({ key, text: key, line: 1, kind: 'paper', ...fields }) as unknown as Entry;
const paper = (id: string) => ({ id, title: id }) as NonNullable<Entry['paper']>;
const line = (key: string, isNew: boolean | null) => ({
  key,
  line: 1,
  text: key,
  kind: 'paper' as const,
  paper: isNew === null ? null : { id: isNew ? null : key, title: key, year: null },
});

function added(fields: Partial<AddedList> = {}): AddedList {
  const entries = [
    entry('known', { status: 'matched', paper: paper('a') }),
    entry('known again', { status: 'matched', paper: paper('a') }),
    entry('fresh', { status: 'matched', paper: paper('b') }),
    entry('unclear', { status: 'ambiguous' }),
    entry('nothing like it', { status: 'unresolved' }),
    entry('a talk', { status: 'not-a-paper' }),
    entry('added last week', { status: 'ambiguous' }),
  ];
  const candidates = new Map(['unclear', 'added last week'].map((key) => [key, [{ id: 'c' } as Candidate]]));
  const lines = entries.map(({ key }) => line(key, key.startsWith('known') ? false : key === 'fresh' ? true : null));
  return {
    given: {
      name: 'My papers',
      adds: true,
      text: entries
        .slice(0, -1)
        .map(({ text }) => text)
        .join('\n'),
    },
    job: { status: 'done', lines, progress: [] } as unknown as RunningJob,
    read: { id: 'my-papers', title: 'My papers', entries, candidates },
    rejected: new Set(),
    failure: null,
    ...fields,
  };
}

describe('the lines of a list that was added', () => {
  it('are to settle, found, missing or no papers; lines that were there before are left out', () => {
    const { open, found, missing, others } = groupsOf(added());
    expect(open.map(({ entry: { key } }) => key)).toEqual(['unclear']);
    expect(found.map(({ paper: { id }, isNew }) => [id, isNew])).toEqual([
      ['a', false],
      ['b', true],
    ]);
    expect(missing.map(({ key }) => key)).toEqual(['nothing like it']);
    expect(others.map(({ key }) => key)).toEqual(['a talk']);
  });

  it('are missing once a person said that no candidate is meant', () => {
    const { open, missing } = groupsOf(added({ rejected: new Set(['unclear']) }));
    expect(open).toEqual([]);
    expect(missing.map(({ key }) => key)).toEqual(['unclear', 'nothing like it']);
  });
});

it('the share of a job that is done never falls from stage to stage', () => {
  const stages = ['pdfs', 'read', 'resolve', 'look-up', 'search', 'expand', 'merge', 'store', 'fetch-pdfs'] as const;
  const shares = stages.flatMap((stage, at) =>
    [0, 1, 2].map((done) => {
      const progress = [
        ...stages.slice(0, at).map((each) => ({ stage: each, done: 2, total: 2 })),
        { stage, done, total: 2 },
      ];
      return doneShare({ status: 'running', progress });
    }),
  );
  expect(shares).toEqual([...shares].sort((a, b) => a - b));
  expect(shares[0]).toBe(0);
  expect(shares.at(-1)).toBe(1);
});

it('a report says which sources did not answer, and nothing when all did', () => {
  const report = (online: object) => ({ lists: [], online: { missing: [], notAsked: 0, noNetwork: false, ...online } });
  expect(notLookedUp(report({}))).toBeNull();
  expect(notLookedUp(report({ noNetwork: true }))).toMatch(/No network/);
  expect(notLookedUp(report({ notAsked: 3 }))).toMatch(/offline/);
  expect(notLookedUp(report({ missing: [{ source: 's2' }, { source: 's2' }] }))).toMatch(/: s2 did not answer/);
});

describe('what a person pasted', () => {
  it.each([
    ['https://github.com/someone/list/blob/main/README.md', 'url'],
    ['10.1145/279227.279229\n2001.00001\n', 'adds'],
    ['Paxos Made Simple', 'adds'],
    ['@article{lamport, title = {Paxos}}', 'named'],
    ['- [Paxos](https://example.org/paxos.pdf)', 'named'],
    ['One\nTwo\nThree\nFour', 'named'],
  ])('%j is sent as %s', (text, way) => {
    const { url, adds, name } = givenList(text, 'Mine');
    expect(url === undefined ? (adds === true ? 'adds' : 'named') : 'url').toBe(way);
    expect(needsName(text)).toBe(way === 'named');
    if (way === 'named') expect(name).toBe('Mine');
  });

  it('is called by its first heading, or by the time', () => {
    const now = new Date(2026, 11, 17, 9, 5);
    expect(proposedName('text\n# Consensus papers #\n## More', now)).toBe('Consensus papers');
    expect(proposedName('One\nTwo', now)).toBe('Added on December 17, 09:05');
  });
});

it('tells the records and the time left of a large merge only', () => {
  const merge = { stage: 'merge', done: 1000, total: 2500, secondsLeft: 130 } as const;
  expect(storingWords({ progress: [merge] })).toBe('1,000 of 2,500 records merged, 2 min left');
  const store = { stage: 'store', done: 1, total: 9, secondsLeft: 7.2 } as const;
  expect(storingWords({ progress: [merge, store] })).toBe('Storing the graph, 8 s left');
  expect(doneShare({ status: 'running', progress: [merge] })).toBeCloseTo(0.3);
  expect(storingWords({ progress: [{ ...merge, done: 0, total: 12 }] })).toBeNull();
});
