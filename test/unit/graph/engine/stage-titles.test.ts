import { describe, expect, it } from 'vitest';
import { stageTitles } from '../../../../graph/engine/queries/study/stage-titles.ts';
import { draw, nameIndexOf } from '../../../support/graphs.ts';

const questions = { consensus: ['How do machines agree?'], storage: ['Where do data lie?'] };

function titlesOf(...stages: readonly (readonly (readonly string[])[])[]): Promise<string[]> {
  const topics = stages.flat();
  const papers = Object.fromEntries(topics.map((_, at) => [`paper ${at}`, 2000 + at]));
  const { graph } = draw({ papers, citations: [] });
  let next = 0;
  const numbered = stages.map((stage) => stage.map(() => next++));
  const notes = new Map(topics.map((_, at) => [at, { level: 2 }]));
  return stageTitles(null, { graph }, { topics: nameIndexOf(topics), notes }, numbered, questions);
}

describe('the title of a stage', () => {
  it('is the question that its papers answer, then what is newer on the same topic', async () => {
    const stage = [['consensus'], ['consensus', 'storage']];
    expect(await titlesOf(stage, stage)).toEqual(['How do machines agree?', 'Newer work on consensus']);
  });

  it('names the topic of the plan where a stage leans to another that its papers have too', async () => {
    const own = [['consensus'], ['consensus']];
    const mixed = [
      ['storage', 'consensus'],
      ['storage', 'consensus'],
    ];
    expect((await titlesOf(own, mixed))[1]).toBe('Newer work on consensus');
  });

  it('names two topics where no single one has most of the papers', async () => {
    expect(await titlesOf([['consensus'], ['storage']], [['clocks'], ['clocks']])).toEqual([
      'Consensus and storage',
      'Clocks',
    ]);
  });

  it('is the years where no paper has a topic', async () => {
    expect(await titlesOf([[], []])).toEqual(['2000 to 2001']);
  });
});
