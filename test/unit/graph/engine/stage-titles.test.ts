import { describe, expect, it } from 'vitest';
import { stageTitles } from '../../../../graph/engine/queries/study/stage-titles.ts';
import { draw, nameIndexOf } from '../../../support/graphs.ts';

const questions = { consensus: ['How do machines agree?'], storage: ['Where do data lie?'] };

function titlesOf(...stages: readonly (readonly (readonly string[])[])[]): string[] {
  const topics = stages.flat();
  const papers = Object.fromEntries(topics.map((_, at) => [`paper ${at}`, 2000 + at]));
  const { graph } = draw({ papers, citations: [] });
  let next = 0;
  const numbered = stages.map((stage) => stage.map(() => next++));
  return stageTitles({ topics: nameIndexOf(topics) }, numbered, graph, questions);
}

describe('the title of a stage', () => {
  it('is the question that its papers answer, then what is newer on the same topic', () => {
    const stage = [['consensus'], ['consensus', 'storage']];
    expect(titlesOf(stage, stage)).toEqual(['How do machines agree?', 'Newer work on consensus']);
  });

  it('names the topic of the plan where a stage leans to another that its papers have too', () => {
    const own = [['consensus'], ['consensus']];
    const mixed = [
      ['storage', 'consensus'],
      ['storage', 'consensus'],
    ];
    expect(titlesOf(own, mixed)[1]).toBe('Newer work on consensus');
  });

  it('names two topics where no single one has most of the papers', () => {
    expect(titlesOf([['consensus'], ['storage']], [['clocks'], ['clocks']])).toEqual([
      'Consensus and storage',
      'Clocks',
    ]);
  });

  it('is the years where no paper has a topic', () => {
    expect(titlesOf([[], []])).toEqual(['2000 to 2001']);
  });
});
