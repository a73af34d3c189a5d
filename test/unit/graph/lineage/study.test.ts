import { describe, expect, it } from 'vitest';
import type { CitationGraph } from '../../../../graph/lineage/arrays/citation-graph.ts';
import { CitationStrength } from '../../../../graph/lineage/facts/citation-strength.ts';
import type { PaperFacts } from '../../../../graph/lineage/facts/paper-facts.ts';
import { titleWords, wordIndex } from '../../../../graph/lineage/facts/title-words.ts';
import { planTree } from '../../../../graph/lineage/study/plan-tree.ts';
import { readingNeed } from '../../../../graph/lineage/study/reading-need.ts';
import { beforePaper } from '../../../../graph/lineage/study/study-choice.ts';
import { studyHours, studyOrder, studyStages } from '../../../../graph/lineage/study/study-order.ts';
import { affordable, studyWeeks } from '../../../../graph/lineage/study/study-weeks.ts';
import { ofTopic, type TopicOptions } from '../../../../graph/lineage/study/topic-choice.ts';
import type { ReaderNotes } from '../../../../graph/model/paper.ts';
import { type Drawing, draw, nameIndexOf, numberOf } from '../../../support/graphs.ts';

/** `agreement` is hard, and `agreement simple` by the same author retells it; `raft` builds on the first. */
const consensus: Drawing = {
  papers: { clocks: 1978, agreement: 1998, 'agreement simple': 2001, web: 2005, kin: 2010, raft: 2014, later: 2016 },
  citations: [
    ['agreement', 'clocks'],
    ['agreement simple', 'agreement'],
    ['kin', 'agreement'],
    ['raft', 'agreement'],
    ['raft', 'kin'],
    ['raft', 'web'],
    ['later', 'raft'],
    ['later', 'agreement'],
  ],
};

function consensusStrength(graph: CitationGraph): CitationStrength {
  const strength = new CitationStrength(graph);
  const at = (id: string) => numberOf(graph, id);
  strength.set(at('raft'), at('agreement'), { mentions: 5, how: 'alternative-to' });
  strength.set(at('raft'), at('kin'), { mentions: 1, how: 'background' });
  strength.set(at('agreement simple'), at('agreement'), { mentions: 3, how: 'builds-on' });
  return strength;
}

function factsOf(
  graph: CitationGraph,
  notes: Readonly<Record<string, ReaderNotes>> = {},
  strength = consensusStrength(graph),
): PaperFacts {
  const at = (id: string) => numberOf(graph, id);
  const titles = titleWords([...graph.ids]);
  const authorOf = (id: string) => (id.startsWith('agreement') ? [0] : []);
  const offsets = new Uint32Array(graph.paperCount + 1);
  [...graph.ids].forEach((id, paper) => {
    offsets[paper + 1] = offsets[paper]! + authorOf(id).length;
  });
  return {
    titles,
    contents: wordIndex(titles),
    explains: new Set([...graph.ids].includes('agreement simple') ? [at('agreement simple')] : []),
    surveys: new Set([...graph.ids].includes('survey') ? [at('survey')] : []),
    authors: { offsets, targets: Uint32Array.from([...graph.ids].flatMap(authorOf)) },
    notes: new Map(Object.entries(notes).map(([id, each]) => [at(id), each])),
    topics: nameIndexOf([...graph.ids].map((id) => notes[id]?.topics ?? [])),
    strength,
    worldwide: new Uint32Array(graph.paperCount),
    pages: new Uint16Array(graph.paperCount),
    roles: new Uint8Array(graph.paperCount),
    isReadable: Uint8Array.from(graph.ids, (id) => (id === 'web' ? 0 : 1)),
  };
}

const labelled = (members: ReadonlyMap<number, number>) => ({
  members,
  about: members,
  breadth: 0,
  isCurated: true,
  isOnTools: false,
});

const hardAndEasy: Readonly<Record<string, ReaderNotes>> = {
  agreement: { level: 3, topics: ['consensus'] },
  'agreement simple': { level: 1, topics: ['consensus'] },
};

describe('what to read before a paper', () => {
  const { graph } = draw(consensus);
  const raft = numberOf(graph, 'raft');
  const names = (notes: Readonly<Record<string, ReaderNotes>>, known: readonly string[] = []) =>
    beforePaper(graph, factsOf(graph, notes), raft, {
      limit: 8,
      known: new Set(known.map((id) => numberOf(graph, id))),
    }).map(({ paper }) => graph.ids.at(paper));

  it('begins with what it takes most from, and has no web page, no younger paper and not itself', () => {
    const found = names({});
    expect(found[0]).toBe('agreement');
    expect(found).toContain('clocks');
    for (const id of ['web', 'later', 'raft']) expect(found).not.toContain(id);
  });

  it('puts the easier paper of the same author in the place of the hard one, and says so', () => {
    expect(names(hardAndEasy)[0]).toBe('agreement simple');
    expect(names(hardAndEasy)).not.toContain('agreement');
    const [first] = beforePaper(graph, factsOf(graph, hardAndEasy), raft, { limit: 8 });
    expect(graph.ids.at(first!.insteadOf!)).toBe('agreement');
  });

  it('leaves out what the reader knows, and what only that needed', () => {
    expect(names({}, ['agreement'])).not.toContain('agreement');
    expect(names({}, ['agreement'])).not.toContain('clocks');
  });
});

describe('what to read of a topic', () => {
  it('prefers its own papers to those that have it as a second topic', () => {
    const { graph } = draw(consensus);
    const members = new Map([
      [numberOf(graph, 'agreement'), 0.5],
      [numberOf(graph, 'kin'), 1],
      [numberOf(graph, 'raft'), 1],
    ]);
    const [first] = ofTopic(graph, factsOf(graph), labelled(members), { limit: 3 });
    expect(graph.ids.at(first!.paper)).toBe('raft');
  });
});

describe('what belongs to every plan of a topic', () => {
  const known = ['known 1', 'known 2', 'known 3', 'known 4'];
  const { graph } = draw({
    papers: {
      root: 1985,
      ...Object.fromEntries(known.map((id) => [id, 2000])),
      plain: 2001,
      survey: 2002,
      readers: 2005,
    },
    citations: [
      ...known.flatMap((id) => [[id, 'root'] as const, ['survey', id] as const, ['readers', id] as const]),
      ['readers', 'plain'],
    ],
  });
  const at = (id: string) => numberOf(graph, id);
  const members = new Map([...known, 'plain', 'survey'].map((id) => [at(id), 1]));
  const chosen = (options: Partial<TopicOptions> = {}) =>
    ofTopic(
      graph,
      factsOf(graph, {}, new CitationStrength(graph)),
      labelled(new Map([...members, [at('root'), 0.4]])),
      {
        limit: 4,
        ...options,
      },
    ).map(({ paper }) => graph.ids.at(paper));

  it('is its overview, which nobody cites, and the foundation that most of its papers cite', () => {
    expect(chosen()).toEqual(expect.arrayContaining(['survey', 'root']));
  });

  it('is what running systems were built on, before papers that are cited as often', () => {
    expect(chosen({ limit: 3 })).not.toContain('plain');
    expect(chosen({ limit: 3, systemsOn: (paper) => (paper === at('plain') ? 3 : 0) })).toContain('plain');
  });
});

describe('what is read beside a paper that does not cite it', () => {
  it('is a foundation of years before, not another answer of the same time', () => {
    const citers = ['c1', 'c2', 'c3', 'c4'];
    const { graph } = draw({
      papers: { theorem: 2002, sibling: 2006, goal: 2007, ...Object.fromEntries(citers.map((id) => [id, 2010])) },
      citations: citers.flatMap((id) => ['theorem', 'sibling', 'goal'].map((cited) => [id, cited] as const)),
    });
    const need = readingNeed(graph, factsOf(graph, {}, new CitationStrength(graph)), numberOf(graph, 'goal'));
    expect(need.get(numberOf(graph, 'theorem'))).toBeGreaterThan(2 * need.get(numberOf(graph, 'sibling'))!);
  });
});

describe('a paper that the goal only compares itself with', () => {
  const { graph } = draw({
    papers: { old: 2000, rival: 2012, root: 2005, goal: 2014 },
    citations: ['old', 'rival', 'root'].map((id) => ['goal', id] as const),
  });
  const at = (id: string) => numberOf(graph, id);
  const strength = new CitationStrength(graph);
  for (const id of ['old', 'rival']) strength.set(at('goal'), at(id), { mentions: 3, how: 'compares' });

  it('is not needed when it is of the same time', () => {
    const need = readingNeed(graph, factsOf(graph, {}, strength), at('goal'));
    expect(['old', 'rival', 'root'].filter((id) => need.has(at(id)))).toEqual(['old', 'root']);
  });

  it('may be read after it', () => {
    const notes: Readonly<Record<string, ReaderNotes>> = { goal: { level: 1 }, rival: { level: 3 } };
    const order = studyOrder(graph, factsOf(graph, notes, strength), [at('goal'), at('rival')]);
    expect(order.map((paper) => graph.ids.at(paper))).toEqual(['goal', 'rival']);
  });
});

describe('the order of a plan', () => {
  it('has every paper after those of the plan that it cites, and cuts it into whole stages', () => {
    const { graph } = draw(consensus);
    const facts = factsOf(graph);
    const order = studyOrder(graph, facts, [...Array(graph.paperCount).keys()]);
    expect([...order].sort((a, b) => a - b)).toEqual([...Array(graph.paperCount).keys()]);
    for (const [citing, cited] of consensus.citations) {
      expect(order.indexOf(numberOf(graph, cited))).toBeLessThan(order.indexOf(numberOf(graph, citing)));
    }
    const stages = studyStages(graph, facts, order, 3);
    expect(stages.flat()).toEqual(order);
    expect(Math.min(...stages.map(({ length }) => length))).toBeGreaterThanOrEqual(2);
  });
});

describe('the tree of a plan', () => {
  const { graph } = draw(consensus);
  const numbers = (...ids: string[]) => ids.map((id) => numberOf(graph, id));
  const treeOf = (planned: readonly number[], familiar: readonly number[] = []) => {
    const { basis, origins } = planTree(graph, factsOf(graph), planned, new Set(familiar));
    const named = [...origins].map(([paper, { parent }]) => [graph.ids.at(paper), graph.ids.at(parent)]);
    return { basis: basis.map((paper) => graph.ids.at(paper)), origins: Object.fromEntries(named) };
  };

  it('has a paper that the plan leaves out and several of its papers come from', () => {
    expect(treeOf(numbers('agreement simple', 'kin', 'raft'))).toEqual({
      basis: ['agreement'],
      origins: { 'agreement simple': 'agreement', kin: 'agreement', raft: 'agreement' },
    });
  });

  it('has a paper that one paper comes from only when the reader is familiar with it', () => {
    expect(treeOf(numbers('agreement')).basis).toEqual([]);
    expect(treeOf(numbers('agreement'), numbers('clocks'))).toEqual({
      basis: ['clocks'],
      origins: { agreement: 'clocks' },
    });
  });

  it('hangs no paper from one that it only names', () => {
    expect(treeOf(numbers('kin', 'raft')).origins).not.toHaveProperty('raft', 'kin');
  });
});

describe('the time of a plan', () => {
  const hoursOf = (paper: number) => [1, 2, 3, 4][paper]!;

  it('follows from words and difficulty', () => {
    const notes = new Map<number, ReaderNotes>([
      [0, { words: 6600, level: 1 }],
      [1, { words: 6000, level: 3 }],
    ]);
    expect([studyHours({ pages: [], roles: [], notes }, 0), studyHours({ pages: [], roles: [], notes }, 1)]).toEqual([
      1, 2,
    ]);
  });

  it('keeps the goal, and goes to what is worth most for its hours', () => {
    const papers = [2, 1, 0].map((paper) => ({ paper, worth: 1 }));
    const { chosen, left } = affordable(papers, [3], { weeks: 2, hoursPerWeek: 4 }, hoursOf);
    expect(chosen.map(({ paper }) => paper)).toEqual([0, 1]);
    expect(left.map(({ paper }) => paper)).toEqual([2]);
  });

  it('is spread over the weeks in order, none fuller than need be', () => {
    expect(studyWeeks([0, 1, 2, 3], { weeks: 2, hoursPerWeek: 9 }, hoursOf)).toEqual([[0, 1, 2], [3]]);
    expect(studyWeeks([0, 1, 2, 3], { hoursPerWeek: 3 }, hoursOf)).toEqual([[0, 1], [2], [3]]);
    expect(studyWeeks([0, 1], {}, hoursOf)).toEqual([]);
  });
});
