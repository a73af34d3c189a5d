/** Real lists of many fields and layouts, scored as by `npm run bench:lists`. */
import { expect, it } from 'vitest';
import { scoreLists, summarize } from '../bench/lists/score.ts';
import { describeCorpus } from '../support/corpus.ts';

describeCorpus('lists of many layouts', (path) => {
  it('give their titles and identifiers, and few papers that are none', () => {
    const { lists, titles, ids, under80, phantomsPerList } = summarize([...scoreLists(path('many-lists')).values()]);
    expect(lists).toBe(61);
    expect(titles).toBeGreaterThanOrEqual(0.95);
    expect(ids).toBeGreaterThanOrEqual(0.99);
    expect(under80).toBeLessThanOrEqual(3);
    expect(phantomsPerList).toBeLessThanOrEqual(1);
  }, 600_000);
});
