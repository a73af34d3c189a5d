import { describe, expect, it } from 'vitest';
import { Pdfium } from '../../../../ingest/read/pdf/pdfium.ts';
import { readPaper } from '../../../../ingest/read/pdf/read-paper.ts';
import { harborPapers, madeAbstract, makePdf, paperPages, paperPdf } from '../../../support/make-pdf.ts';

const pdfium = await Pdfium.load();
const { beacon } = harborPapers;

function read(bytes) {
  const text = pdfium.extract(bytes);
  return typeof text === 'string' ? { fault: text } : readPaper(text);
}
const paperOf = (changes) => read(paperPdf({ ...beacon, ...changes })).paper;
const titlesOf = ({ references }) => references.map(({ title }) => title);
const mentionsOf = ({ references }) => references.map(({ influence }) => influence?.mentions);

const titles = [
  'Counting ships at night with lanterns and bells in the harbors of the north',
  'Counting ships by day',
  'A theory of tides in narrow harbors and of the winds that disturb them',
  'Storms and their records',
];
const entries = [
  `Berg, K., Li, W., & Roy, S. (1998a). ${titles[0]}. Coastal Review, 3, 1-9.`,
  `Berg, K., Li, W., & Roy, S. (1998b). ${titles[1]}. Coastal Review, 3, 10-19.`,
  `Müller, M., & van Dijk, J. (1990). ${titles[2]}. Coastal Review, 1, 5-8.`,
  `Okafor, M. (2002). ${titles[3]}. Weather Letters, 7, 21-30.`,
];
const numbered = entries.map((entry, at) => `[${at + 1}] ${entry}`);

it('reads the first page, and where and how the text uses a reference', () => {
  const paper = paperOf({});
  expect(paper).toMatchObject({
    title: beacon.title,
    authors: ['Maria Santos', 'Pierre Moreau'],
    year: 2005,
    identifiers: { doi: '10.99999/beacon' },
    abstract: madeAbstract,
    pages: 3,
  });
  expect(paper.references.map(({ influence }) => influence)).toEqual([
    { mentions: 2, where: ['introduction', 'design'], quote: { text: beacon.design, source: 'pdf', page: 2 } },
    { mentions: 1, where: ['introduction'] },
  ]);
});

describe.each([1, 2])('in %i columns', (columns) => {
  it.each([
    ['brackets', (n) => `[${n}] `, 'Ships [1-3] and storms [1, 4] lie in [0, 1] along t[2].'],
    ['parentheses', (n) => `${n}. `, 'Ships (1-3) and storms (1, 4) obey Eq. (2).'],
    ['superscripts', (n) => `${n} `, 'Ships^1-3^ and storms^1,4^ cover 5 km^2^ of sea.'],
    [
      'keys',
      (n) => `[${['BLR98a', 'BLR98b', 'MD90', 'Oka02'][n - 1]}] `,
      'Ships [BLR98a, BLR98b, MD90] and storms [BLR98a; Oka02].',
    ],
    [
      'author and year',
      () => '',
      'Ships (Berg et al., 1998a,b; Müller & van Dijk 1990) sank in 2002, as Okafor (2002) and Berg et al. (1998a) say.',
    ],
  ])('counts mentions by %s', (_, label, introduction) => {
    const paper = paperOf({
      columns,
      introduction,
      design: '',
      references: entries.map((entry, at) => label(at + 1) + entry),
    });
    expect(titlesOf(paper)).toEqual(titles);
    expect(mentionsOf(paper)).toEqual([2, 1, 1, 1]);
    expect(paper.references.at(-1).raw).toBe(entries.at(-1));
  });
});

it('finds a numbered list without a heading, and a list under a German one', () => {
  expect(titlesOf(paperOf({ heading: '', references: numbered }))).toEqual(titles);
  expect(titlesOf(paperOf({ heading: 'Literaturverzeichnis', references: entries }))).toEqual(titles);
});

it('sorts two columns that the file draws row by row', () => {
  const pages = paperPages({ ...beacon, columns: 2, references: numbered });
  pages[2].sort((a, b) => a.y - b.y);
  expect(titlesOf(read(makePdf(pages)).paper)).toEqual(titles);
});

it('ignores the line numbers of a manuscript', () => {
  const pages = paperPages({ ...beacon, references: entries });
  pages[2] = pages[2].flatMap((line, at) => (line.y > 700 ? line : [{ ...line, text: `${200 + at}`, x: 20 }, line]));
  expect(titlesOf(read(makePdf(pages)).paper)).toEqual(titles);
});

it('joins words and DOIs at line ends, and keeps the hyphen of a compound', () => {
  const pages = paperPages({ ...beacon, design: 'It is a fail-safe book.', references: [] });
  const lines = [
    '[1] K. Berg. Count-',
    'ing with fail-',
    'safe bells. Coastal Review, 1998. doi:10.99999/',
    'bells.12',
  ];
  pages[2].push(...lines.map((text, at) => ({ text, x: 60, y: 120 + 12 * at, size: 10 })));
  expect(read(makePdf(pages)).paper.references).toMatchObject([
    { title: 'Counting with fail-safe bells', identifiers: { doi: '10.99999/bells.12' } },
  ]);
});

it.each([
  'Research Article',
  'Harbors',
  'Journal of Harbor Studies',
  'H A R B',
  'Abst rac t',
  '(2): -2^2(t) = 1232a /#2(x)',
])('does not take the banner "%s" for the title', (text) => {
  const pages = paperPages(beacon);
  pages[0].unshift({ text, x: 60, y: 50, size: 26 });
  expect(read(makePdf(pages)).paper.title).toBe(beacon.title);
});

it('does not take the name of a journal beside its volume for the title', () => {
  const pages = paperPages(beacon);
  pages[0].unshift(
    { text: 'FORUM OF HARBOR LIFE', x: 60, y: 50, size: 24 },
    { text: 'Volume 3', x: 480, y: 48, size: 9 },
  );
  expect(read(makePdf(pages)).paper.title).toBe(beacon.title);
});

it('reads the inverted names of a cover sheet', () => {
  expect(paperOf({ authors: 'Della Porta, Anna; Holm, E.' }).authors).toEqual(['Anna Della Porta', 'E. Holm']);
});

it('finds a list without heading whose entries have only arXiv ids', () => {
  const references = [1, 2, 3, 4].map((n) => `[${n}] K. Berg and W. Li, arXiv:1506.0750${n} [Inspire].`);
  const ids = paperOf({ heading: '', references }).references.map(({ identifiers }) => identifiers.arxiv);
  expect(ids).toEqual(['1506.07501', '1506.07502', '1506.07503', '1506.07504']);
});

it('takes no DOI from a page that prints two', () => {
  expect(paperOf({ imprint: 'doi:10.99999/one and doi:10.99999/two' }).identifiers).toEqual({});
});

it('leaves mentions unknown when the text cites in no known style', () => {
  expect(mentionsOf(paperOf({ introduction: '', design: '' }))).toEqual([undefined, undefined]);
});

const line = (text, at = 0) => ({ text, x: 60, y: 100 + 12 * at, size: 10 });
const hex = `<${'ab'.repeat(32)}>`;
const encrypted = `/ID [${hex} ${hex}] /Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O ${hex} /U ${hex} >>`;

it.each([
  ['empty', Buffer.alloc(0)],
  ['html', Buffer.from('<!DOCTYPE html><title>Sign in</title>')],
  ['not-pdf', Buffer.from('Notes on a paper')],
  ['truncated', paperPdf(beacon).subarray(0, 1500)],
  ['truncated', Buffer.concat([paperPdf(beacon), Buffer.from('12 0 obj\n<< /Length')])],
  ['damaged', Buffer.from('%PDF-1.4\nnothing\n%%EOF')],
  ['password', makePdf(paperPages(beacon), { trailer: encrypted })],
  ['scan', makePdf([[line('Downloaded from the archive')], []])],
  ['garbled', makePdf([[1, 2, 3, 4].map((at) => line(`${at} #%$ Z@^lr{ xtw 7=|z +1M;`.repeat(3), at))])],
  ['slides', makePdf([[line('Why harbors?')], [line('Thank you')]], { width: 720, height: 405 })],
  ['too-long', makePdf(Array(1001).fill([]))],
])('refuses a file as %s', (fault, bytes) => expect(read(bytes)).toEqual({ fault }));
