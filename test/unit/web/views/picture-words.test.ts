import { describe, expect, it } from 'vitest';
import { storyInWords } from '../../../../cli/text/answers/story.ts';
import { starsTell, withPictureLabels } from '../../../../graph/layout/picture-labels.ts';
import { byExport } from '../../../../graph/model/export-files.ts';
import { evidenceOf, reasonsOf } from '../../../../web/views/story/reasons.ts';

const paper = (label: string) => ({ id: label, label, title: 'Routes', year: 2000, authors: [] });

describe('a story without notes', () => {
  const papers = ['Kara 2004b', 'List 1991a', 'Bell 2006', 'Xie 2012'].map(paper);
  const step = (cited: string, more = {}) => ({
    citing: 'Xie 2012',
    cited,
    says: `Xie 2012 cites ${cited}`,
    takes: null,
    ...more,
  });
  const steps = [
    step('Kara 2004b', { evidence: '3 papers cite both' }),
    step('List 1991a'),
    step('Bell 2006', { takes: 'its game' }),
  ];
  const story = { of: { text: 'routes' }, papers, steps, main: [], among: 4 };

  it('says plain citations in one line, without letters and counts', () => {
    expect(reasonsOf(story, 'Xie 2012')).toEqual([
      'Xie 2012 cites Bell 2006: its game',
      'Cites Kara 2004 and List 1991',
    ]);
  });

  it('gives the counts on request', () => {
    expect(evidenceOf(story, 'Xie 2012')).toBe('Xie 2012 cites Kara 2004: 3 papers cite both');
    expect(storyInWords(story)).not.toContain('cite both');
    expect(storyInWords(story, true)).toContain('cites Kara 2004b; 3 papers cite both');
  });
});

it('drops the letters of labels of which one begins another', () => {
  expect(withPictureLabels('Li 2010ab cites Li 2010a', ['Li 2010a', 'Li 2010ab'].map(paper))).toBe(
    'Li 2010 cites Li 2010',
  );
});

it('stars listed papers only where some papers with a record are not listed', () => {
  const [listed, other, stub] = [
    ['full', true],
    ['full', false],
    ['stub', false],
  ].map(([status, listed]) => ({ paper: { status }, listed }));
  expect(starsTell([listed, listed, stub, stub])).toBe(false);
  expect(starsTell([listed, listed, { paper: other.paper }])).toBe(false);
  expect(starsTell([listed, listed, other])).toBe(true);
});

it('takes numbered files for one export only if they are large', () => {
  const sizes = {
    savedrecs: 500,
    'week 1': 9,
    'savedrecs(10)': 17,
    'week 2': 8,
    'savedrecs (1)': 500,
    'icse 2020': 200,
    'icse 2021': 200,
  };
  const groups = byExport(Object.entries(sizes).map(([title, matched]) => ({ title, matched })));
  expect(groups.map(({ title, lists }) => `${title}: ${lists.length}`)).toEqual([
    'savedrecs: 3',
    'week 1: 1',
    'week 2: 1',
    'icse 2020: 1',
    'icse 2021: 1',
  ]);
});
