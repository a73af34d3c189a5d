import { describe, expect, it } from 'vitest';
import { titleWords, wordIndex } from '../../../../graph/lineage/facts/title-words.ts';
import { completeList } from '../../../../graph/lineage/similarity/complete-list.ts';
import { similarToSeveral } from '../../../../graph/lineage/similarity/similar-to-several.ts';
import { matchWords } from '../../../../graph/lineage/topics/match-words.ts';
import { PaperTextsCollector } from '../../../../graph/lineage/topics/paper-texts.ts';
import { topicSeeds } from '../../../../graph/lineage/topics/topic-seeds.ts';
import { draw, numberOf } from '../../../support/graphs.ts';

/** Two groups that share no citation; the seminal paper of the first does not have its word in its title. */
const { graph } = draw({
  papers: { seminal: 1990, clock1: 1995, clock2: 1996, clock3: 1997, store1: 1995, store2: 1996, store3: 1997 },
  citations: [
    ['clock1', 'seminal'],
    ['clock2', 'seminal'],
    ['clock3', 'seminal'],
    ['clock3', 'clock1'],
    ['store2', 'store1'],
    ['store3', 'store1'],
    ['store3', 'store2'],
  ],
});
const titleOf: Readonly<Record<string, string>> = {
  seminal: 'Ordering of events',
  clock1: 'Vector clocks',
  clock2: 'Matrix clocks',
  clock3: 'Clocks for everyone',
  store1: 'A key-value store',
  store2: 'Faster stores',
  store3: 'Store of stores',
};
const titles = wordIndex(titleWords([...graph.ids].map((id) => titleOf[id]!)));
const idsOf = (papers: readonly (readonly [number, number])[]) => papers.map(([paper]) => graph.ids.at(paper));

function seedsOf(among: typeof graph, title: (id: string) => string, words: string) {
  const texts = new PaperTextsCollector(among.paperCount);
  for (const [paper, id] of [...among.ids].entries()) texts.add(paper, [title(id)]);
  return topicSeeds(among, { about: new Map(matchWords(among, texts.finish(), words).ranked) });
}

describe('a topic given in words', () => {
  it('has the papers called so and those that they cite, and nothing of another subject', () => {
    const found = seedsOf(graph, (id) => titleOf[id]!, 'vector clock');
    expect(idsOf(found)).toEqual(expect.arrayContaining(['clock1', 'clock2', 'clock3', 'seminal']));
    expect(idsOf(found).filter((id) => id!.startsWith('store'))).toEqual([]);
    expect(found.reduce((sum, [, weight]) => sum + weight, 0)).toBeCloseTo(1, 12);
  });

  it('goes by the words whose papers cite one another, not by rarer ones that any paper may have', () => {
    const clocks = ['clock1', 'clock2', 'clock3', 'clock4'];
    const others = ['store', 'sensor', 'network', 'compiler'];
    const mixed = draw({
      papers: Object.fromEntries([...clocks, ...others, 'hard1', 'hard2'].map((id, at) => [id, 1990 + at])),
      citations: [
        ...clocks.flatMap((citing, at) => clocks.slice(0, at).map((cited) => [citing, cited] as const)),
        ...others.slice(0, 2).map((cited) => ['hard1', cited] as const),
        ...others.slice(2).map((cited) => ['hard2', cited] as const),
      ],
    }).graph;
    const name = (id: string) => (id.startsWith('hard') ? 'Challenges ahead' : `${id.replace(/\d/, '')} ${id}`);
    const [first] = seedsOf(mixed, name, 'clock challenges');
    expect(mixed.ids.at(first![0])).toMatch(/^clock/);
  });

  it('is empty for words that no title has', () => {
    expect(seedsOf(graph, (id) => titleOf[id]!, 'quantum gravity')).toEqual([]);
    expect(seedsOf(graph, (id) => titleOf[id]!, '')).toEqual([]);
  });
});

describe('completing a list', () => {
  it('finds the rest of its subject first', () => {
    const found = completeList(graph, titles, [
      [numberOf(graph, 'clock1'), 0.5],
      [numberOf(graph, 'clock2'), 0.5],
    ]);
    expect(idsOf(found).slice(0, 4).sort()).toEqual(['clock1', 'clock2', 'clock3', 'seminal']);
  });
});

describe('papers like several', () => {
  it('are the rest of their subject, with how many papers join each to any of the given ones', () => {
    const given = ['clock1', 'clock2'].map((id) => [numberOf(graph, id), 1] as const);
    const found = similarToSeveral(graph, titles, given, 2);
    expect(
      found.map(({ paper, coCitations, sharedReferences }) => [graph.ids.at(paper), coCitations, sharedReferences]),
    ).toEqual([
      ['clock3', 0, 1],
      ['seminal', 1, 0],
    ]);
    expect(found[0]!.score).toBe(1);
  });
});
