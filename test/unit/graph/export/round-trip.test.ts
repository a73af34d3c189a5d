import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ExportFormat } from '../../../../graph/export/export-formats.ts';
import { exportPapers } from '../../../../graph/export/export-papers.ts';
import { plainLine } from '../../../../graph/export/latex.ts';
import type { PaperType, StoredPaper } from '../../../../graph/index.ts';
import type { BibliographicRecord } from '../../../../ingest/read/entry/read-item.ts';
import { readListText } from '../../../../ingest/read/read-list-text.ts';
import { storedPaper } from './sample-papers.ts';

const word = fc.constantFrom(
  ...'Paxos and the Made simple BFT-SMaRt ZooKeeper: of αβ 分布式 naïve Gödel 100% {x_1} $cost$ R&D #1 a<b C++ "quoted" a~b Łódź'.split(
    ' ',
  ),
);
const words = fc.array(word, { minLength: 1, maxLength: 5 }).map((parts) => plainLine(`On ${parts.join(' ')} things`));
const name = fc.constantFrom(
  'Leslie Lamport',
  'Robbert van Renesse',
  'Łukasz Strużyński',
  "Seán O'Malley",
  'Jean-Luc Müller',
  'Jacobus Van der Merwe',
  'Guy L. Steele Jr.',
  'The Research and Development Group',
  'Plato',
);
const names = fc.uniqueArray(name, { minLength: 1, maxLength: 4 });
const date = fc.constantFrom(null, '-05', '-11-03');

/** What a bibliography can say of a work of this type. */
function paperOf(type: PaperType, needsVenue: boolean) {
  return fc
    .record({
      title: words,
      authors: names,
      year: fc.integer({ min: 1950, max: 2030 }),
      date,
      venue: needsVenue ? words.map((text) => `Proceedings ${text}`) : fc.constant(null),
      abstract: fc.option(words),
      doi: fc.option(fc.integer({ min: 1, max: 99_999 }).map((number) => `10.1145/${number}.a_b(${number % 7})`)),
      arxiv: fc.option(fc.constantFrom('1706.03762', 'cs/0102001')),
      url: fc.option(fc.constantFrom('https://example.org/a_b%20c~d?x=1&y=#2')),
      print: fc.record(
        {
          volume: fc.constantFrom('12', 'XIV'),
          issue: fc.constantFrom('3', '4/5'),
          pages: fc.constantFrom('1', '45-67', 'A1-A9'),
          place: fc.constantFrom('Cambridge, MA', 'København'),
          series: words,
          edition: fc.constantFrom('2', 'Second'),
          editors: names,
          isbn: fc.constantFrom('978-3-16-148410-0', '0-387-97595-0, 3-540-97595-0'),
          // A school or institute stands in the publisher's place.
          ...(type === 'thesis' || type === 'report' ? {} : { publisher: words }),
          ...(type === 'thesis' ? { genre: fc.constantFrom("Master's thesis", 'PhD thesis', 'Habilitation') } : {}),
        },
        { requiredKeys: type === 'thesis' ? ['genre'] : [] },
      ),
    })
    .map(({ authors, date: rest, doi, arxiv, ...fields }) => ({
      ...fields,
      type,
      authors: authors.map((each) => ({ name: each })),
      publishedOn: rest === null ? null : `${fields.year}${rest}`,
      identifiers: { ...(doi === null ? {} : { doi }), ...(arxiv === null ? {} : { arxiv }) },
    }));
}

const papers = fc.oneof(
  paperOf('article-journal', true),
  paperOf('paper-conference', true),
  paperOf('chapter', true),
  paperOf('thesis', true),
  paperOf('report', true),
  paperOf('book', false),
  paperOf('document', true),
);

function readBack(text: string, name: string): (BibliographicRecord | undefined)[] {
  return readListText(text, { name }).items.map(({ mentions }) => mentions[0]?.record);
}

/** A paper of arXiv is given its address there. The export adds a key, and braces around names. */
function withAddress({ citationKey: _, url, identifiers: { doi, arxiv }, ...record }: BibliographicRecord): object {
  const known = url ?? (doi === undefined && arxiv !== undefined ? `https://arxiv.org/abs/${arxiv}` : null);
  return { ...record, print: { ...record.print, properNames: undefined }, identifiers: { doi, arxiv }, url: known };
}

describe('papers that were exported and are read again', () => {
  it.each<readonly [ExportFormat, string]>([
    ['bibtex', 'a.bib'],
    ['biblatex', 'a.bib'],
    ['ris', 'a.ris'],
    ['csl-json', 'a.json'],
  ])('lose no field in %s', (format, file) => {
    const sample = fc.sample(papers, { numRuns: 100, seed: 11 });
    const stored = sample.map(
      (fields, at): StoredPaper => storedPaper({ ...fields, id: `title:${String(at).padStart(6, '0')}` }),
    );
    const read = readBack(exportPapers(stored, format), file);
    expect(read).toHaveLength(stored.length);
    for (const [at, fields] of sample.entries()) expect(withAddress(read[at]!)).toEqual(withAddress(fields));
  });
});
