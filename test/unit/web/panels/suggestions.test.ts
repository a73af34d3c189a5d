import { describe, expect, it } from 'vitest';
import type { Paper, SaidQuestion, Understood } from '../../../../web/api/client.ts';
import { isNamedBy, movedTo, suggestionsFor } from '../../../../web/panels/search/suggestions.ts';

function paper(id: string, fields: Partial<Paper> = {}): Paper {
  return {
    ...{ id, title: id, year: 2014, authors: [], venue: null, type: 'article-journal', identifiers: {} },
    ...{ status: 'full', referencesStatus: 'known', counts: { references: 0, citations: 0 } },
    ...fields,
  };
}

const raft = paper('title:1', {
  shortName: 'Raft',
  title: 'In Search of an Understandable Consensus Algorithm',
  authors: [{ name: 'Diego Ongaro' }],
  identifiers: { doi: '10.1/raft' },
});
const noQuestion: Understood = { notUnderstood: 'No question.', nearest: [], papers: [] };
const offers = () => [{ question: { ask: 'stemma' }, says: 'What builds on …' }];
const builds: SaidQuestion = {
  question: { ask: 'descendants', of: { text: 'Raft', kind: 'paper', papers: ['title:1'] } },
  said: 'What builds on Raft?',
};

describe('suggestions', () => {
  it('give a question as it was understood, and no paper whose title is alike', () => {
    const found = [paper('x', { title: 'What builds on Raft and its rivals' })];
    const { groups } = suggestionsFor('what builds on raft', builds, found, offers);
    expect(groups).toEqual([{ title: null, suggestions: [{ is: 'question', asked: builds }] }]);
  });

  it('give each meaning of a question whose name has several', () => {
    const other = { ...builds, said: 'What builds on RAFT (2020)?' };
    for (const understood of [{ choices: [builds, other] }, { ...builds, also: [other] }]) {
      const { groups, nothing } = suggestionsFor('what builds on raft', understood, [raft], offers);
      expect(groups.flatMap(({ suggestions }) => suggestions)).toEqual(
        [builds, other].map((asked) => ({ is: 'question', asked })),
      );
      expect(nothing).toBeNull();
    }
  });

  it('give the paper first, then what can be asked of it', () => {
    const { groups, nothing } = suggestionsFor('raft', noQuestion, [raft, paper('y', { title: 'Paxos' })], offers);
    expect(groups.map(({ suggestions }) => suggestions.map(({ is }) => is))).toEqual([['paper'], ['offer']]);
    expect(nothing).toBeNull();
  });

  it('say that a missing paper is not here, and offer no other in its place', () => {
    const found = [paper('z', { title: 'All you need is dag' })];
    const nearest = [
      { question: { ask: 'paper', of: { text: 'z', kind: 'paper', papers: ['z'] } }, said: 'z' } as const,
    ];
    const missing = suggestionsFor('attention is all you need', { ...noQuestion, nearest }, found, offers);
    expect(missing).toEqual({ groups: [], nothing: 'not-here' });
  });

  it('give the nearest questions for one that is not understood', () => {
    const missing = suggestionsFor('what hates raft?', { ...noQuestion, nearest: [builds] }, [raft], offers);
    expect(missing.nothing).toBe('not-understood');
    expect(missing.groups[0]!.suggestions).toEqual([{ is: 'question', asked: builds }]);
  });

  it.each(['is raft fast?', 'raft benchmarks'])('offer the search hits of "%s", and let Enter take none', (text) => {
    expect(suggestionsFor(text, { ...noQuestion, papers: [raft] }, [], offers)).toMatchObject({
      groups: [{ title: 'Papers with these words', suggestions: [{ is: 'paper', paper: raft }] }],
      isGuess: true,
    });
  });

  it('give the paper that a misspelled name means', () => {
    const asked: SaidQuestion = {
      question: { ask: 'paper', of: { text: 'Raft', kind: 'paper', papers: ['title:1'] } },
      said: 'What is Raft about?',
    };
    const { groups, nothing } = suggestionsFor('rafft', asked, [raft], offers);
    expect(groups[0]).toEqual({ title: 'Did you mean', suggestions: [{ is: 'paper', paper: raft }] });
    expect(nothing).toBeNull();
  });

  it('begin with the topic when the text names one, not with a paper that has the word in its title', () => {
    const asked: SaidQuestion = {
      question: { ask: 'paper', of: { text: 'consensus', kind: 'topic', papers: ['title:1', 'x'] } },
      said: 'Which papers are about consensus?',
    };
    const [first, second] = suggestionsFor('consensus', asked, [raft], offers).groups;
    expect(first!.suggestions.map((each) => each.is === 'question' && each.asked.question.ask)).toEqual([
      'paper',
      'plan',
    ]);
    expect(second!.suggestions).toEqual([{ is: 'paper', paper: raft }]);
  });

  it('offer to compare two names that stand side by side', () => {
    const subject = { text: 'Raft', kind: 'paper', papers: ['title:1'] } as const;
    const compare = { question: { ask: 'compare', of: subject, and: subject }, said: 'How do they differ?' } as const;
    const both = suggestionsFor('paxos and raft', { ...noQuestion, nearest: [compare, builds] }, [raft], offers);
    expect(both).toEqual({
      groups: [{ title: null, suggestions: [{ is: 'question', asked: compare }] }],
      nothing: null,
      isGuess: true,
    });
  });

  it('run the main question of a request and offer its other part, but only offer a guess', () => {
    const text = 'I am new to this field and my team uses Raft. What is it, and what builds on it?';
    const about = { question: { ...builds.question, ask: 'paper' }, said: 'What is Raft about?' } as const;
    expect(suggestionsFor(text, { ...about, next: [builds] }, [], offers).groups).toEqual([
      { title: null, suggestions: [{ is: 'question', asked: about, others: [builds] }] },
      { title: 'You also asked', suggestions: [{ is: 'question', asked: builds, others: [about] }] },
    ]);
    const guessed = suggestionsFor(text.replace('?', '.'), { ...noQuestion, nearest: [builds] }, [], offers);
    expect(guessed).toMatchObject({ nothing: 'not-sure', isGuess: true });
  });

  it('find a paper by the beginnings of its words in any order, and by its identifier in an address', () => {
    for (const text of ['raft', 'understand consen', 'ongaro 2014', 'https://doi.org/10.1/RAFT']) {
      expect(isNamedBy(raft, text), text).toBe(true);
    }
    for (const text of ['raft paxos', 'graft', '2015', '???']) expect(isNamedBy(raft, text), text).toBe(false);
  });

  it('are walked in a circle, by way of what was typed', () => {
    expect([null, 0, 1].map((at) => movedTo(at, 'ArrowDown', 2))).toEqual([0, 1, null]);
    expect([null, 0, 1].map((at) => movedTo(at, 'ArrowUp', 2))).toEqual([1, null, 0]);
  });
});
