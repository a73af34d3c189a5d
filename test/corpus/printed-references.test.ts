/** Samples of the data of `npm run bench:references` and `bench:pdf-references`. Each floor is a little under its sample's figure. */
import { expect, it } from 'vitest';
import { scorePdfs } from '../bench/references/score-pdfs.ts';
import { scoreStrings } from '../bench/references/score-strings.ts';
import { describeCorpus } from '../support/corpus.ts';

describeCorpus('printed references', (path) => {
  it('give their titles and journals as strings', () => {
    const scores = scoreStrings(path('references', 'dev.jsonl'), 5);
    expect(scores.all!.title).toBeGreaterThanOrEqual(0.85);
    expect(scores.all!.container).toBeGreaterThanOrEqual(0.77);
    expect(scores['excite-de']!.title).toBeGreaterThanOrEqual(0.78);
    expect(scores.systems!.title).toBeGreaterThanOrEqual(0.9);
  });

  it('are found in PDFs, with their mentions', () => {
    const { files, titles, references, mentions } = scorePdfs(path('pdfs'), 8);
    expect([files, titles]).toEqual([10, 1]);
    expect(references).toBeGreaterThanOrEqual(0.95);
    expect(mentions).toBeGreaterThanOrEqual(0.94);
  });
});
