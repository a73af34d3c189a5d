import { describe, expect, it } from 'vitest';
import { readListText } from '../../../../ingest/read/read-list-text.ts';
import { readFileOf } from '../../../support/read-file.ts';

const title = 'Salt wedges in tidal rivers';
const mentions = (text: string, name = 'export') =>
  readListText(text, { name }).items.map(({ mentions }) => mentions[0]);
const recordOf = (text: string, name?: string) => mentions(text, name)[0].record;
const citedIn = async (cell: string) =>
  (await readFileOf('a.csv', `Title,Year,References\nTidal mixing,2019,"${cell}"\n`)).entries[0].references;

it.each([
  ['Scopus BibTeX', `@article{a, title={${title}}, art_number={104512}}`],
  ['EndNote', `%0 Journal Article\n%T ${title}\n%D 2019\n%] 104512\n`],
  ['MEDLINE', `PMID- 90000001\nTI  - ${title}\nLID - 10.4321/a [doi]\nLID - 104512\n`],
  ['Crossref', JSON.stringify({ title: [title], 'article-number': '104512' })],
  ['a table', `Title,Year,Art. No.\n${title},2019,104512\n`],
])('the article number of %s takes the place of pages', (_, text) => {
  expect(recordOf(text).print.pages).toBe('104512');
});

it("keeps an article number beside the pages, and takes no publisher's id for one", () => {
  expect(recordOf(`Title,Year,Art. No.,Page start,Page end\n${title},2019,77,1,14\n`).print).toEqual({
    pages: '1-14',
    more: { eid: '77' },
  });
  expect(recordOf(`PMID- 90000001\nTI  - ${title}\nLID - S0140-6736(20)30183-5 [pii]\n`).print).toEqual({});
});

it.each([
  `%0 Edited Book\n%A Noor, Sara\n%T ${title}\n%D 2019\n`,
  `TY  - EDBOOK\nAU  - Noor, Sara\nA2  - Series, Editor\nTI  - ${title}\nER  - \n`,
  `TY  - BOOK\nA3  - Noor, Sara\nA2  - Series, Editor\nTI  - ${title}\nER  - \n`,
])('the editors of a book are editors in %j', (text) => {
  expect(recordOf(text).authors).toMatchObject([{ name: 'Sara Noor', isEditor: true }]);
});

it.each([
  [`%0 Thesis\n%T ${title}\n%D 2019\n%9 MSc thesis\n`, 'MSc thesis'],
  [`Title,Year,Type\n${title},2019,mastersthesis\n`, "Master's thesis"],
])('keeps the kind of thesis of %j', (text, genre) => expect(recordOf(text).print.genre).toBe(genre));

it.each([
  `PT J\nTI ${title}\nPY 2019\nTC 41\nER\n`,
  `Title,Year,Cited by\n${title},2019,41\n`,
  `@article{WOS:1, Title = {${title}}, Times-Cited = {{41}}}`,
  `@article{a, title={${title}}, note={Cited by: 41; All Open Access}}`,
  `TY  - JOUR\nTI  - ${title}\nN1  - Cited By :41\nER  - \n`,
])('reads how often the database has seen %j cited', (text) => expect(recordOf(text).reportedCitationCount).toBe(41));

it('reads names in capitals in normal case, and tells short given names from initials', () => {
  const { authors } = recordOf(`AU,AF,TI,PY\nx,"BERG, ANNA B.;LUND, ERIK;LIU, WEI;VIK, DJ",${title},2019\n`, 'a.csv');
  expect(authors.map(({ name }) => name)).toEqual(['Anna B. Berg', 'Erik Lund', 'Wei Liu', 'D. J. Vik']);
});

describe('cited references', () => {
  it('are separated at a semicolon without space, except within a DOI', async () => {
    const doi = '10.4321/(SICI)1097(199009)41:6<391::AID-ASI1>3.0.CO;2-X';
    expect(
      await citedIn(`HOLM E, 2001, COAST LETT, V12, P45, DOI ${doi};*WHO, 1999, PEAT;1987, SALT;VIK D, 2002, MUD`),
    ).toMatchObject([{ doi: doi.toLowerCase() }, { year: 1999 }, { year: 1987 }, { authors: ['D. Vik'] }]);
  });

  it('of Scopus are read in capitals too', async () => {
    expect(
      await citedIn('HOLM E., SALT AND PEAT, COASTAL LETTERS, 12, 3, PP. 45-67, (2001);VIK D., MUD FLATS, (1992)'),
    ).toMatchObject([
      { title: 'SALT AND PEAT', venue: 'COASTAL LETTERS', volume: '12', pages: '45-67' },
      { title: 'MUD FLATS', year: 1992 },
    ]);
  });

  it.each([
    ['Salt in rivers', 'Agriculture, Ecosystems and Environment'],
    ['Salt in rivers', 'IEEE Transactions on Systems, Man, and Cybernetics'],
    ['Salt in the rivers of Bahia, Brazil', 'Soil and Tillage Research'],
    ['Salt, Ice and Peat', 'Journal of Hydrology'],
  ])('of Scopus keep the title "%s" apart from the journal "%s"', async (title, venue) => {
    expect(await citedIn(`Holm E., ${title}, ${venue}, 12, pp. 45-67, (2001)`)).toMatchObject([{ title, venue }]);
  });

  it('of Scopus may have initials without full stops', async () => {
    expect(
      await citedIn('Holm, E, van Til, JA, Vik, DJ., Salt in rivers (2001) Mud Letters, 12, pp. 45-67'),
    ).toMatchObject([{ title: 'Salt in rivers', authors: ['E. Holm', 'J. A. van Til', 'D. J. Vik'] }]);
  });

  it('stay one on each line of a cell when a title has a semicolon', async () => {
    const lines = ['Holm', 'Vik', 'Berg', 'Noor'].map(
      (name, at) => `${name} E (200${at}) Mud flats${at === 1 ? ';' : ':'} their decay. Mar Geol 30${at}, 45-60.`,
    );
    expect((await citedIn(lines.join('\n'))).map(({ year }) => year)).toEqual([2000, 2001, 2002, 2003]);
  });
});

describe('saved answers', () => {
  const work = (n: number, ...cited: number[]) => ({
    id: `https://openalex.org/W900000000${n}`,
    title: `${title}, part ${n}`,
    publication_year: 2010 + n,
    referenced_works: cited.map((one) => `https://openalex.org/W900000000${one}`),
  });
  const page = (...results) => ({ meta: { count: 2 }, results });

  it.each([
    ['a page', JSON.stringify(page(work(1), work(2, 1, 7)), null, 2)],
    ['a list of pages', JSON.stringify([page(work(1)), page(work(2, 1, 7))])],
    ['a page on each line', [page(work(1)), page(work(2, 1, 7))].map((one) => JSON.stringify(one)).join('\n')],
  ])('of OpenAlex are read from %s', async (_, text) => {
    const { entries, warnings } = await readFileOf('works.json', text);
    expect(entries).toMatchObject([{ year: 2011 }, { year: 2012, references: [{ title: `${title}, part 1` }] }]);
    expect(warnings).toEqual([
      'works.json: 1 cited references are only ids of works outside the file, and are left out.',
    ]);
  });

  it('of Crossref are read for one DOI', () => {
    const text = JSON.stringify({
      status: 'ok',
      'message-type': 'work',
      message: { DOI: '10.4321/a', title: [title] },
    });
    expect(recordOf(text)).toMatchObject({ title, identifiers: { doi: '10.4321/a' } });
  });

  it('of OpenAlex are read without their ids', () => {
    const text = JSON.stringify([{ title, authorships: [{ author: { display_name: 'Anna Berg' } }] }]);
    expect([recordOf(text).authors, recordOf(text).identifiers]).toEqual([[{ name: 'Anna Berg' }], {}]);
  });

  it("of Semantic Scholar's citations give the citing papers with their references", async () => {
    const citingPaper = {
      paperId: 'a'.repeat(40),
      title,
      externalIds: { DOI: '10.4321/a' },
      references: [{ paperId: null, title: 'Mud flats' }],
    };
    expect((await readFileOf('a.json', JSON.stringify({ offset: 0, data: [{ citingPaper }] }))).entries).toMatchObject([
      { title, doi: '10.4321/a', references: [{ title: 'Mud flats' }] },
    ]);
  });

  it('are read from the objects in the cells of a table', () => {
    const cells = [
      `[{'author': {'id': 'A1', 'display_name': ""Ann O'Berg""}, 'institutions': [{'display_name': 'Oslo'}], 'raw_author_name': 'A. Berg'}]`,
      "{'source': {'display_name': 'Mud Letters'}}",
      "{'volume': '4', 'issue': None, 'first_page': '7', 'last_page': '9'}",
    ];
    expect(
      recordOf(`title,authorships,primary_location,biblio\n${title},"${cells.join('","')}"\n`, 'a.csv'),
    ).toMatchObject({
      authors: [{ name: "Ann O'Berg" }],
      venue: 'Mud Letters',
      print: { volume: '4', pages: '7-9' },
    });
  });
});

it("reads PubMed's abstracts as records when the first has hundreds of affiliations", () => {
  const record = (n: number, affiliations: number) =>
    `${n}. Mud Lett. 2020 Jun;4(2):${n}7-80.\n\n${title}, part ${n}.\n\nBerg A(1), Vik D(2).\n\nAuthor information:\n${'(1)Department of Coastal Geology, University of Oslo, Oslo, Norway.\n'.repeat(affiliations)}\nPMID: 9900000${n}\n\n\n`;
  expect(mentions(record(1, 320) + record(2, 2)).map(({ identifiers }) => identifiers.pmid)).toEqual([
    '99000001',
    '99000002',
  ]);
});

it('refuses a wrapped field that is past the limit', () => {
  const text = `<1>\nTI  - ${title}\nAB  - mud\n${'  mud and sand and silt and clay and more mud in the sea\n'.repeat(40_000)}`;
  expect(() => mentions(text)).toThrow(/the limit is/);
});
