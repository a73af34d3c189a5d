import { describe, expect, it } from 'vitest';
import { ingest } from '../../../../ingest/pipeline/ingest.ts';
import { readFileOf } from '../../../support/read-file.ts';
import { temporaryStores } from '../../../support/temporary-store.ts';

const older =
  'Van Eck, N.J., Holm, E., Salt, ice and peat (2001) Coast. Lett., 12 (3), pp. 45-67. , Leiden; Brill; Burt, R.S., (1992) Structural Holes, , Harvard';
const newer =
  'Van Eck N.J., Holm E., Salt, ice and peat, Coast. Lett., 12, 3, pp. 45-67, (2001); Burt R.S., Structural Holes, (1992)';
const scopusTable = (references: string) =>
  `Title,Year,DOI,References\nTidal mixing,2019,10.4321/citing,"${references}"\n`;

describe('cited references are read', () => {
  it.each([
    ['an older Scopus table', scopusTable(older)],
    ['a newer Scopus table', scopusTable(newer)],
    ['a Scopus table with semicolons between authors', scopusTable(newer.replace('N.J.,', 'N.J.;'))],
    ['a Scopus table with no-break spaces', scopusTable(older.replaceAll(' ', '\u00a0'))],
    ["Scopus's BibTeX", `@article{a, title={Tidal mixing}, references={${older}}}`],
    ["Scopus's RIS", `TY  - JOUR\nTI  - Tidal mixing\nN1  - References: ${older.replace('; Burt', ';\nBurt')}\nER  - `],
  ])('from %s', async (_, text) => {
    expect((await readFileOf('export', text)).entries[0].references).toMatchObject([
      { authors: ['N. J. Van Eck', 'E. Holm'], title: 'Salt, ice and peat', venue: 'Coast. Lett.', year: 2001 },
      { authors: ['R. S. Burt'], title: 'Structural Holes', year: 1992 },
    ]);
  });

  it('with accents as separate characters', async () => {
    const text = scopusTable(older.replace('Holm', 'Kadziński').normalize('NFD'));
    const [reference] = (await readFileOf('export', text)).entries[0].references;
    expect(reference).toMatchObject({ authors: ['N. J. Van Eck', 'E. Kadziński'], title: 'Salt, ice and peat' });
  });

  const [first, second] = [
    'HOLM E, 2001, COAST LETT, V12, P45, DOI [10.4321/a_1;2-X, 10.4321/b]',
    '[Anonymous], 1992, PEAT',
  ];
  it.each([
    ['plain text', `PT J\nTI Tidal mixing\nPY 2019\nCR ${first}\n   ${second}\nER`],
    ['table', `AU\tTI\tCR\nLi, W\t"Tidal mixing\t${first}; ${second}`],
    [
      'BibTeX',
      `@article{ WOS:1,\nTitle = {{Tidal mixing}},\nCited-References = {{${first}.\n   ${second}.}},\n}`
        .replaceAll('[', '{[}')
        .replace('_', '\\_'),
    ],
    [
      'BibTeX with spaces at the ends of lines',
      `@article{ WOS:1, \nTitle = {Tidal mixing}, \nCited-References = {${first}. \n   ${second}.}, \n}`,
    ],
  ])("from Web of Science's %s", async (_, text) => {
    expect((await readFileOf('export', text)).entries[0].references).toMatchObject([
      { authors: ['E. Holm'], title: null, venue: 'COAST LETT', year: 2001, doi: '10.4321/a_1;2-x' },
      { authors: [], year: 1992 },
    ]);
  });

  it.each([
    ['Early Access Date = {{APR 2020}}', 2020],
    ['EarlyAccessDate = {APR 2020}', 2020],
    ['Year = {{2021}},\nEarly Access Date = {{DEC 2020}}', 2021],
  ])("with the year of Web of Science's %s", async (fields, year) => {
    const read = await readFileOf('export', `@article{ WOS:1,\nTitle = {{Tidal mixing}},\n${fields},\n}`);
    expect([read.entries[0].year, read.warnings]).toEqual([year, []]);
  });

  it.each([
    ['Holm, E., 2001, COAST LETT, V12, P45', 'E. Holm', 'COAST LETT'],
    ['Holm, Eva, 2001, Coastal Letters, V12, P45', 'Eva Holm', 'Coastal Letters'],
    ['[王清杰 Wang Qingjie], 2001, [海岸快报, Coastal Letters], V12, P45', 'Qingjie Wang', 'Coastal Letters'],
    ['Holm E., 2001, Salt, ice, and peat, P45', 'E. Holm', 'Salt, ice, and peat'],
    ['Holm E., 2001, P45', 'E. Holm', null],
  ])("from Web of Science's %s", async (text, author, venue) => {
    const { entries } = await readFileOf(
      'export',
      `PT J\nTI Tidal mixing\nPY 2019\nCR ${text}\n   [Anonymous], THESIS\nER`,
    );
    expect(entries[0].references).toMatchObject([{ authors: [author], title: null, year: 2001 }]);
    expect(entries[0].references[0].venue ?? null).toBe(venue);
  });

  it('from Scopus with the first author in full', async () => {
    const references = [
      'Costa Lima, Ana, Salt wedges, Estuary Research, 3, 1, pp. 1-9, (2019)',
      'undefined',
      'Holm, Eva M., CO2 uptake; [Absorption de CO2], Mud Letters, 4, pp. 77-80, (2020)',
      'van der Berg, J. Anna, 3D maps of reefs, (2021)',
    ];
    expect((await readFileOf('export', scopusTable(references.join('; ')))).entries[0].references).toMatchObject([
      { authors: ['Ana Costa Lima'], title: 'Salt wedges' },
      { authors: ['Eva M. Holm'], title: expect.stringMatching(/^CO2 uptake/), year: 2020 },
      { authors: ['J. Anna van der Berg'], title: '3D maps of reefs' },
    ]);
  });

  it("from Lens's ids, as far as the file has their rows", async () => {
    const { entries, warnings } = await readFileOf(
      'a.csv',
      'Lens ID,Title,Year,References\n0-1,Peat,2001,\n0-2,Ice,2019,0-1; 0-9',
    );
    expect(entries[1].references).toMatchObject([{ title: 'Peat' }]);
    expect(warnings.join()).toContain('outside the file');
  });
});

describe('a reference without title', () => {
  const record = (title: string, doi: string) =>
    `PT J\nAU van Eck, NJ\nTI ${title}\nSO The Coastal Letters\nPY 2001\nVL 12\nBP 45\nDI ${doi}\nER\n`;
  const citing = (...references: string[]) =>
    `PT J\nTI Tidal mixing\nPY 2019\nDI 10.4321/citing\nCR ${references.join('\n   ')}\nER\n`;
  const peat = record('Salt, ice and peat', '10.4321/peat');
  const reference = 'VANECK NJ, 2001, COAST LETT, V12, P45';
  const shown = 'Vaneck 2001, Coast Lett 12';

  /** Ingests the files one after the other. @returns the titles that the citing paper cites */
  async function citedTitles(texts: string[], names = ['a', 'b']) {
    const stores = await temporaryStores();
    for (const [at, text] of texts.entries())
      await ingest(stores, { lists: [{ origin: names[at], name: names[at], text }], collections: [], sources: [] });
    const { papers } = stores.library;
    const ids = papers.connected(['doi:10.4321/citing']).citations.map(({ cited }) => cited);
    return [...papers.find(ids).values()].map(({ title }) => title).sort();
  }

  it('finds its record in another file, in either order', async () => {
    expect(await citedTitles([peat, citing(reference)])).toEqual(['Salt, ice and peat']);
    expect(await citedTitles([citing(reference), peat])).toEqual(['Salt, ice and peat']);
  });

  it('takes its title from a reference of Scopus', async () => {
    expect(await citedTitles([citing(reference), scopusTable(newer)])).toEqual([
      'Salt, ice and peat',
      'Structural Holes',
    ]);
  });

  it('takes its title from Scopus although Web of Science adds a place to the journal, and neither has a page', async () => {
    const scopus = scopusTable('Berg A., Salt in the deep fjords, Scientific Reports, 9, (2019)');
    expect(await citedTitles([citing('Berg A, 2019, SCI REP-UK, V9, DOI 10.4321/a'), scopus])).toEqual([
      'Salt in the deep fjords',
    ]);
  });

  it('joins references of Scopus at its place although they garble the DOI or the title', async () => {
    const cited = (title, end = '') => `Berg, A., ${title} (2019) Mud Letters, 9, pp. 31-40${end}`;
    const scopus = scopusTable(
      [
        cited('Salt in the deep fjords', '. , 10.4321/a.'),
        cited('Salt in the deep fjords'),
        cited('Brine below the sill'),
      ].join('; '),
    );
    const stores = await temporaryStores();
    const lists = [citing('Berg A, 2019, MUD LETT, V9, P31, DOI 10.4321/a.31'), scopus].map((text, at) => ({
      origin: `${at}`,
      name: `${at}`,
      text,
    }));
    await ingest(stores, { lists, collections: [], sources: [] });
    const papers = [...stores.library.papers.find([...stores.library.papers.allIds()]).values()];
    expect(papers.filter(({ status }) => status === 'stub').map(({ id }) => id)).toEqual(['doi:10.4321/a.31']);
  });

  it('stays apart when author, initial, year, volume, page or DOI differs', async () => {
    const changes = [
      ['VANECK', 'HOLM'],
      ['2001', '2002'],
      [/VANECK.*COAST/, 'VANECK P, 2001, PHYS'],
      ['V12', 'V13'],
      ['P45', 'P46'],
      ['P45', 'P45, DOI 10.4321/x'],
    ];
    const titles = await citedTitles([peat + citing(...changes.map(([from, to]) => reference.replace(from, to)))]);
    expect(titles).toHaveLength(changes.length);
    expect(titles).not.toContain('Salt, ice and peat');
  });

  it('stays apart when two records begin on its page', async () => {
    expect(await citedTitles([peat + record('A note on eels', '10.4321/eels') + citing(reference)])).toEqual([shown]);
  });

  it('is one work in all its spellings', async () => {
    const spellings = [
      reference,
      'van Eck N. J., 2001, Coastal Letters, V12, P45, DOI 10.4321/peat',
      'Burt RS, 1992, STRUCTURAL HOLES',
      'Burt Ronald S, 1992, Structural Holes',
    ];
    expect(await citedTitles([citing(...spellings)])).toHaveLength(2);
  });

  it('goes when the export no longer has it', async () => {
    expect(await citedTitles([citing(reference, 'Burt RS, 1992, HOLES'), citing(reference)], ['a', 'a'])).toEqual([
      shown,
    ]);
  });
});
