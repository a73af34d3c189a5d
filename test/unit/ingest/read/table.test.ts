import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { toAuthor } from '../../../../graph/model/name-parts.ts';
import { decodeBytes, decodeStream } from '../../../../ingest/read/entry/encoding.ts';
import { readPeople } from '../../../../ingest/read/entry/people.ts';
import { readListText } from '../../../../ingest/read/read-list-text.ts';
import { dateOrderOf, readDate } from '../../../../ingest/read/records/dates.ts';
import { linkTo, sheetOf, workbookOf } from '../../../support/office-files.ts';
import { readFileOf } from '../../../support/read-file.ts';

const papers = [
  { title: 'Kräfte im Watt, neu gemessen', authors: ['Jürgen Müller', 'A. B. Berg'], year: 2019, doi: '10.4321/a' },
  { title: 'The "salt wedge" under ice', authors: ['Eva Holm'], year: 2021, doi: '10.4321/b' },
];
const header = ['Title', 'Authors', 'Year', 'DOI'];
const rows = [
  [papers[0].title, 'Müller, Jürgen; Berg, A.B.', '2019', '10.4321/a'],
  [papers[1].title, 'Holm, Eva', '2021', 'https://doi.org/10.4321/B'],
];
const csv = (all: string[][], separator = ',') =>
  all
    .map(
      (cells) =>
        `${cells.map((cell) => (/[",;]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join(separator)}\n`,
    )
    .join('');
const clean = csv([header, ...rows]);

describe('a table gives the same papers', () => {
  it.each([
    ['commas', clean],
    ['semicolons', `sep=;\n${csv([header, ...rows], ';')}`],
    ['tabs', csv([header, ...rows], '\t')],
    ['bars', csv([header, ...rows], '|')],
    ['spaces behind the commas', csv([header, ...rows], ', ')],
    ['mixed line ends', clean.replace('\n', '\r').replace('\n', '\r\n')],
    ['empty rows and a title above', `Papers\nExported,2024\n,,,\n${clean.replaceAll('\n', '\n,,,\n\n')}`],
    ['a second header with other columns', csv([header, rows[0], header.toReversed(), rows[1].toReversed()])],
    ["Lens's headers", csv([['Title', 'Author/s', 'Publication Year', 'DOI'], ...rows])],
    ["Web of Science's tags", csv([['TI', 'AU', 'PY', 'DI'], ...rows], '\t')],
    [
      "Web of Science's tags in lower case",
      csv([['af', 'ti', 'au', 'py', 'di'], ...rows.map((row) => [row[1], ...row])]),
    ],
    ['columns for the elements Ti and Au', csv([[...header, 'Ti', 'Au'], ...rows.map((row) => [...row, 'yes', 'no'])])],
    ['names with HTML around them', clean.replace('Holm, Eva', '<b>Holm,&nbsp;Eva</b>')],
    ['unknown headers', csv([['Otsikko', 'Tekijät', 'Vuosi', 'Tunniste'], ...rows])],
    ['no header', csv(rows)],
    ['accents as separate characters', clean.normalize('NFD')],
    ['a code fence', `\`\`\`csv\n${clean}\`\`\`\n`],
    ['a row of totals', `${clean}Total,,4040,\n`],
    ['e-mail addresses behind names', clean.replace('Holm, Eva', 'Holm, Eva (eva@example.org)')],
    ['Windows-1252', Buffer.from(clean, 'latin1')],
    ['UTF-16 without a mark', Buffer.from(clean, 'utf16le')],
    ['an Excel workbook', workbookOf({ Notes: sheetOf(['Searched in May']), Hits: sheetOf(header, ...rows) })],
  ])('with %s', async (_, content) => {
    expect((await readFileOf('a.csv', content)).entries).toMatchObject(papers);
  });
});

describe('a table', () => {
  it('may hold identifiers or whole references alone', async () => {
    expect((await readFileOf('a.csv', 'DOI\n10.4321/a\n')).entries).toMatchObject([{ doi: '10.4321/a', title: null }]);
    const { entries } = await readFileOf('a.csv', 'Holm, E. (2021). Salt wedges under ice. Coastal Letters, 3, 1-9.\n');
    expect(entries).toMatchObject([{ title: 'Salt wedges under ice', year: 2021 }]);
  });

  it('counts the lines inside its cells, and drops the guard before a formula sign', async () => {
    const { entries } = await readFileOf('a.csv', `title,year\n"Salt\nwedges",2019\n\n'-80 degrees,2020\n`);
    expect(entries).toMatchObject([
      { line: 2, title: 'Salt wedges' },
      { line: 5, title: '-80 degrees' },
    ]);
  });

  it.each([
    ['title,year\nSalt, ice and peat,2019', 'line 2: the row has more cells'],
    ['title,date\nPeat,14/03/19', 'line 2: the year of "14/03/19" is unclear'],
    ['title,date\nPeat,04/03/2019', 'may have the day or the month first'],
    ['title,year,doi\nPeat,2019,10.43', '"10.43" is not a DOI'],
    ['title,year,title\nPeat,2019,Torf', 'two columns are called "title"'],
  ])('gets a warning for %j', async (content, warning) => {
    expect((await readFileOf('a.csv', content)).warnings.join()).toContain(warning);
  });

  it.each([
    ['line 3: a quotation mark is not closed', 'title,year\nPeat,2019\n"Salt,2020\nIce,2021'],
    ['line 2: a quotation mark is not closed', 'title,year\n"Salt,2020\n"Ice",2021'],
    ['no column holds titles or identifiers', 'citing,cited\n1,2'],
    ['line 2: a row may have 2 MB', `title,year\n${'a'.repeat(2_100_000)},2019`],
    ['save it as .xlsx', Buffer.from('d0cf11e0a1b11ae1', 'hex')],
    ['damaged or cut off', workbookOf({ A: sheetOf(header) }).subarray(0, -10)],
  ])('is refused with "%s"', async (message, content) => {
    await expect(readFileOf('a.csv', content)).rejects.toThrow(message);
  });
});

describe('a workbook', () => {
  it('is read with its shared strings, gaps, dates and links', async () => {
    const row =
      '<row r="4"><c r="A4" t="s"><v>0</v></c><c r="C4" s="1"><v>43538</v></c></row><hyperlink ref="A4" r:id="link"/>';
    const file = workbookOf(
      { A: sheetOf(['Title', 'Journal', 'Date']) + row },
      {
        'xl/sharedStrings.xml': '<sst><si><r><t>Salt &amp; </t></r><r><t>ice</t></r><rPh><t>hint</t></rPh></si></sst>',
        'xl/styles.xml': '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>',
        'xl/_rels/A.xml.rels': linkTo('https://doi.org/10.4321/a'),
      },
    );
    expect((await readFileOf('a.xlsx', file)).entries).toMatchObject([
      { line: 4, title: 'Salt & ice', venue: null, year: 2019, doi: '10.4321/a' },
    ]);
  });

  it.each([
    [200_000_000, 'limit of 100 MB'],
    [10, 'damaged'],
  ])('whose sheet claims %i bytes is refused', async (size, message) => {
    const file = workbookOf({ A: sheetOf(header, ...rows) });
    file.writeUInt32LE(size, file.lastIndexOf('PK\x01\x02') + 24);
    await expect(readFileOf('a.xlsx', file)).rejects.toThrow(message);
  });
});

it.each([
  '2019-03-14',
  '2019/3/14 10:00',
  '14/03/2019',
  '3/14/2019',
  '14.03.2019',
  '14-Mar-2019',
  'March 14th, 2019',
  '2019 Mar 14',
  '20190314',
  '43538',
  '2019年3月14日',
])('reads the date %s', (date) => expect(readDate(date, dateOrderOf([date]))).toEqual([2019, 3, 14]));

it.each([
  ['Berg AB, de la Cruz M.', 'A. B. Berg; M. de la Cruz'],
  ['Berg, A.B., Holm, E., & Li, W.', 'A. B. Berg; E. Holm; W. Li'],
  ['BERG, AB; Holm, Eva (5652)', 'A. B. Berg; Eva Holm'],
  ['Anna Berg, Eva Holm, ...', 'Anna Berg; Eva Holm; others'],
  ['van der Berg, Anna Maria', 'Anna Maria van der Berg'],
  ['Anna BergIan McDonald', 'Anna Berg; Ian McDonald'],
  ['[No author name available]', ''],
])('reads the names %s', (cell, names) => {
  expect(
    readPeople(cell)
      .map((name) => toAuthor(name).name)
      .join('; '),
  ).toBe(names);
});

describe('the decoder', () => {
  it.each([
    ['Windows-1252', '934dfc6c6c657292739420962080', '“Müller’s” – €'],
    ['Mac Roman', '4b728a667465204d9f6c6c6572', 'Kräfte Müller'],
    [
      'Windows-1251',
      'cff0e8ebe8e2edeee520efe5f0e5ece5f8e8e2e0ede8e520e220ece5ebeae8f520fdf1f2f3e0f0e8fff5',
      'Приливное перемешивание в мелких эстуариях',
    ],
    ['UTF-8 with a line of Latin-1', 'efbbbf4dc3bc6c0a4dfc6c', 'Mül\nMül'],
    ['UTF-16', 'feff00fc000a0041', 'ü\nA'],
  ])('reads %s', (_, hex, expected) => expect(decodeBytes(Buffer.from(hex, 'hex'))).toBe(expected));

  it.each(['utf8', 'utf16le'] as const)('reads a stream of %s wherever it is cut', async (encoding) => {
    const written = 'title 潮汐 Müller\nКоваленко 𝒜\n';
    const bytes = Buffer.from(written, encoding);
    for (let cut = 6; cut < bytes.length; cut++)
      expect(await text(decodeStream(Readable.from([bytes.subarray(0, cut), bytes.subarray(cut)])))).toBe(written);
  });
});

it.each([
  ['30,922,926', '30922926'],
  ['30\u00a0922\u00a0926', '30922926'],
  ['3.0922926E+07', '30922926'],
  ['3.09E+07', undefined],
])('reads the PMID %s as %s', async (cell, pmid) => {
  const { entries } = await readFileOf('a.csv', `Title,Year,PMID\nTides under ice,2020,"${cell}"\n`);
  expect(entries[0].pmid ?? undefined).toBe(pmid);
});

it.each([
  ['as pandas writes them', '34.0,2.0,15.0,29.0'],
  ['in full-width digits', '３４,２,１５,２９'],
])('volume, issue and pages are whole numbers %s', (_, numbers) => {
  const text = `Title,Year,Volume,Issue,Page start,Page end\nSalt wedges 2.0,2011,${numbers}\n`;
  const [mention] = readListText(text, { name: 'a.csv' }).items[0].mentions;
  expect(mention).toMatchObject({ title: 'Salt wedges 2.0', print: { volume: '34', issue: '2', pages: '15-29' } });
});

it.each([
  ['14,968', '1,201', '1,209', 14_968, '1201-1209'],
  ['14\u00a0968', '1\u00a0201', '1\u00a0209', 14_968, '1201-1209'],
  ['2.000', '3.101', '3.109', 2000, '3.101-3.109'],
  ['12.0', '7', '9', 12, '7-9'],
])('a table has %s citations of the pages %s to %s', (citedBy, first, last, reportedCitationCount, pages) => {
  const text = `Title;Year;Cited by;Page start;Page end\nSalt wedges;2011;${citedBy};${first};${last}\n`;
  const [mention] = readListText(text, { name: 'a.csv' }).items[0].mentions;
  expect(mention).toMatchObject({ record: { reportedCitationCount }, print: { pages } });
});

it('joins a month with a year that was formatted as a number', () => {
  const [mention] = readListText('TI\tAU\tPD\tPY\nSalt wedges\tHolm, E\tMAR\t2,004\n', { name: 'a.tsv' }).items[0]
    .mentions;
  expect(mention).toMatchObject({ record: { publishedOn: '2004-03' } });
});
