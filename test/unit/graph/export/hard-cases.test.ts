import { expect, it } from 'vitest';
import { bibtexWarnings, transliterated } from '../../../../graph/export/bibtex-report.ts';
import { exportPapers } from '../../../../graph/export/export-papers.ts';
import { mapWorks } from '../../../../ingest/sources/crossref/mapping.ts';
import { mapWorks as mapOpenAlex } from '../../../../ingest/sources/openalex/mapping.ts';
import { hardCases } from './hard-cases.ts';
import { readAndExport } from './read-and-export.ts';
import { storedPaper } from './sample-papers.ts';

it.each(hardCases.map(([name, text, line]) => [line, name, text]))('exports %s', (line, name, text) => {
  expect(readAndExport(text, name, 'bibtex')).toContain(line);
});

it('keeps the parts of names that Crossref states', () => {
  const author = [{ given: 'Ana', family: 'Ruiz Molina' }, { name: 'Coast Guard Norway' }];
  const [{ record }] = mapWorks({ message: { DOI: '10.4321/a', title: ['Tides'], author } }, { thisYear: 2026 }).items;
  expect(exportPapers([storedPaper({ ...record, id: 'a' })], 'bibtex')).toContain(
    '{Ruiz Molina, Ana and {Coast Guard Norway}}',
  );
});

it("takes the name that the paper prints where OpenAlex's profile has another script", () => {
  const authorships = [{ author: { display_name: 'А. Берг' }, raw_author_name: 'Anna Berg' }];
  const [{ record }] = mapOpenAlex({ id: 'W1', title: 'Tides', authorships }, { thisYear: 2026 }).items;
  expect(record.authors).toEqual([{ name: 'Anna Berg' }]);
});

it('reports missing fields and what pdflatex cannot print, and writes no topics as keywords', () => {
  const paper = storedPaper({ id: 'a', authors: [{ name: 'Олена Коваленко' }], notes: { topics: ['tides'] } });
  const text = exportPapers([paper], 'bibtex');
  expect(text).not.toContain('keywords');
  expect(bibtexWarnings(text)).toEqual([
    '1 entry without journal: kovalenko2000paper',
    expect.stringContaining('pdflatex'),
  ]);
  expect(transliterated(text)).toContain('{Kovalenko, Olena}');
});
