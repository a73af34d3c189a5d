import { describe, expect, it } from 'vitest';
import { toBibtex } from '../../../../graph/export/bibtex.ts';
import { citedVersion } from '../../../../graph/export/version/cited-version.ts';
import type { Stores } from '../../../../ingest/library/stores.ts';
import { ingest } from '../../../../ingest/pipeline/ingest.ts';
import { contentsOf } from '../../../support/library-contents.ts';
import { collect } from '../../../support/store-fixtures.ts';
import { temporaryStores } from '../../../support/temporary-store.ts';

const citing = (...references: string[]) =>
  references
    .map((text, at) => `PT J\nAU Li, W\nTI Citing study ${at} of ${text.length}\nPY 2024\nCR ${text}\nER\n`)
    .join('');
const ris = (type: string, fields: Record<string, string | string[]>) =>
  `TY  - ${type}\n${Object.entries(fields)
    .flatMap(([tag, values]) => [values].flat().map((value) => `${tag}  - ${value}\n`))
    .join('')}ER  - \n`;

async function add(stores: Stores, name: string, text: string, decisions?: string) {
  const list = { origin: name, name, text, ...(decisions && { decisions }) };
  await ingest(stores, { lists: [list], collections: [], sources: [] });
}

async function worksOf(text: string, stores?: Stores) {
  const used = stores ?? (await temporaryStores());
  await add(used, 'a', text);
  return (await collect(used.graph.allPapers())).filter(({ title }) => !title.startsWith('Citing'));
}

const editions = [
  'Berg GA, 1982, ESTIMATION MARSH ABU',
  'Berg G. A., 1982, ESTIMATION MARSH ABU, P654',
  'Berg G, 1982, ESTIMATING MARSH ABU',
  'BERG GA, 2002, ESTIMATION MARSH ABU, DOI 10.4321/9781234567897',
];

describe('a work that only a database cites', () => {
  it.each([
    ['Holm M, 2004, OIKOS, V106, P598', 'Holm 2004, Oikos 106', 'missing', 'article-journal'],
    ['HOLM JD, 1953, NATURE, P737, DOI 10.4321/x', 'Holm 1953, Nature', 'missing', 'article-journal'],
    ['Holm M, 2003, P 3 INT WORKSH DISTR', 'Holm 2003, P 3 Int Worksh Distr', 'missing', 'paper-conference'],
    ['Holm E, 1990, GOVERNING MARSHES EV', 'Governing Marshes Ev', 'shortened', 'book'],
    ['Holm JA, 2014, SPATIAL MODELS OF MARSHES, P1', 'Spatial Models of Marshes', undefined, 'book'],
  ])('%s is shown as %s', async (reference, title, titleStatus, type) => {
    const [work] = await worksOf(citing(reference));
    expect([work.title, work.titleStatus, work.type]).toEqual([title, titleStatus, type]);
  });

  it('takes the full title of a book from any spelling', async () => {
    const title = 'Governing the Marshes: The Evolution of Institutions';
    const works = await worksOf(citing('Holm E, 1990, GOVERNING MARSHES EV', `Holm Eva., 1991, ${title}`));
    expect(works.map((work) => [work.title, work.titleStatus])).toEqual([[title, undefined]]);
  });

  it('is one work with and without volume or page', async () => {
    const references = ['Holm D, 1978, MARSH MONOGR, P1', 'Holm D. L., 1978, Marsh Monographs, V62, P1'];
    expect(await worksOf(citing(...references, 'Holm DL, 1978, MARSH MONOGR, V62'))).toMatchObject([
      { print: { volume: '62', pages: '1' } },
    ]);
  });

  it.each([
    ['a journal in two years', 'Holm E, 2019, J NEURAL ENG', 'Holm E, 2020, J NEURAL ENG'],
    ['a yearly report', 'World Bank, 2010, WORLD DEV INDICATORS', 'World Bank, 2012, WORLD DEV INDICATORS'],
    ['books by namesakes', 'Holm E, 1990, MARSH MANAGEMENT', 'Holm K, 1995, MARSH MANAGEMENT'],
    ['two chapters', 'Holm E, 2004, ADVANCED MARSH SAMPLING, P6', 'Holm E, 2004, ADVANCED MARSH SAMPLING, P90'],
    ['two possible articles', 'Holm E, 2004, OIKOS', 'Holm E, 2004, OIKOS, V1, P5', 'Holm E, 2004, OIKOS, V2, P9'],
    [
      'a book with the DOI of its review',
      'Holm E, 1978, EXTERNAL CONTROL ORG, DOI 10.4321/r',
      'Vik D, 1979, ECON J, V8, P9, DOI 10.4321/r',
    ],
  ])('stays apart: %s', async (_, ...references) => {
    expect(await worksOf(citing(...references))).toHaveLength(references.length);
  });

  it('does not join two books through a title that was cut', async () => {
    const works = await worksOf(
      citing(
        'Holm M, 1985, COMPETITIVE ADVANTAG',
        'Holm M, 1990, COMPETITIVE ADVANTAG',
        'Holm M., 1985, Competitive advantage: creating performance',
        'Holm M., 1990, The competitive advantage of nations',
      ),
    );
    expect(works.map(({ year }) => year).sort()).toEqual([1985, 1990]);
  });
});

describe('references to the editions of a book', () => {
  it('are one work, which is exported as the most cited edition', async () => {
    const stores = await temporaryStores();
    const [work, ...others] = await worksOf(citing(...editions), stores);
    expect(others).toEqual([]);
    expect(stores.library.papers.find(['doi:10.4321/9781234567897']).values().next().value?.id).toBe(work.id);
    const version = citedVersion(work, stores.library.papers.versionEvidence([work.id]).get(work.id));
    expect(toBibtex([version], new Map([[work.id, 'berg']]), 'bibtex')).toBe(
      '@book{berg,\n  author = {Berg, G. A.},\n  title = {Estimation Marsh {Abu}},\n  year = {1982},\n}\n% Missing: title in full, publisher\n',
    );
  });

  it("are one work in Scopus's form too", async () => {
    const references =
      'Berg, G.A., (1960) Estimation of Marsh Abundance; Berg, G., (2002) The estimation of marsh abundance, 2nd ed.';
    const stores = await temporaryStores();
    await add(stores, 'b', `Title,Year,References\nCiting tides,2019,"${references}"\n`);
    expect(await worksOf(citing(...editions), stores)).toMatchObject([{ type: 'book', year: 1982 }]);
  });

  it('give the same library in any order, and keep former ids', async () => {
    const [forth, back] = [await temporaryStores(), await temporaryStores()];
    const ids = new Set<string>();
    for (const [at, text] of editions.entries()) {
      await add(forth, `f${at}`, citing(text));
      for (const id of forth.library.papers.allIds()) ids.add(id);
    }
    for (const [at, text] of [...editions.entries()].reverse()) await add(back, `f${at}`, citing(text));
    const [one, other] = [await contentsOf(forth), await contentsOf(back)];
    expect([one.papers, one.citations]).toEqual([other.papers, other.citations]);
    expect(forth.library.papers.find([...ids]).size).toBe(ids.size);
  });

  it('part again when the user decides so', async () => {
    const stores = await temporaryStores();
    const [{ id }] = await worksOf(citing(...editions), stores);
    const different = [[id, 'doi:10.4321/9781234567897']];
    await add(stores, 'a', citing(...editions), JSON.stringify({ version: 1, list: 'a', entries: {}, different }));
    expect([...stores.library.papers.find(different[0]).values()].map(({ year }) => year)).toEqual([1982, 2002]);
  });

  it('go each to its own edition when the user lists both', async () => {
    const stores = await temporaryStores();
    const book = (PY: string) => ris('BOOK', { TI: 'Estimation of marsh abundance', AU: 'Berg, G. A.', PY });
    await add(stores, 'b', book('1982') + book('1990'));
    const works = await worksOf(
      citing('Berg GA, 1982, ESTIMATION MARSH ABU', 'Berg G, 1990, ESTIMATION MARSH ABU'),
      stores,
    );
    const cited = (await collect(stores.graph.allCitations())).map((citation) => citation.cited);
    expect(cited.sort()).toEqual(works.map(({ id }) => id).sort());
  });
});

describe('two records', () => {
  const usual = {
    TI: 'Coastal erosion in the far north',
    AU: 'Berg, Anna',
    PY: '2016',
    T2: 'Mud Letters',
    VL: '3',
    SP: '10',
  };
  const count = async (type: string, one: object, other: object) =>
    (await worksOf(ris(type, { ...usual, ...one }) + ris(type, { ...usual, ...other }))).length;

  it.each([
    ['abstracts of a supplement', 'JOUR', { DO: '10.4321/s1' }, { DO: '10.4321/s1', TI: 'Salt baths', AU: 'Noor, S' }],
    ['abstracts on one page', 'JOUR', {}, { TI: 'Salt baths for dry skin' }],
    ['prefaces', 'CHAP', { TI: 'Preface', SP: 'v' }, { TI: 'Preface', SP: 'v', T2: 'Handbook of Reefs' }],
    ['replies', 'JOUR', { TI: 'Reply' }, { TI: 'Reply', SP: '99' }],
    ['reviews by namesakes', 'JOUR', {}, { AU: 'Berg, Lars', PY: '2017', T2: 'Estuary Research', VL: '9' }],
    ['issues of a report', 'RPRT', {}, { PY: '2017' }],
  ])('stay apart: %s', async (_, type, one, other) => {
    expect(await count(type, one, other)).toBe(2);
  });

  it.each([
    ["a database's note", {}, { TI: `${usual.TI}. [Review] [45 refs]` }],
    ['a translation in brackets', { TI: `[${usual.TI}].` }, { TI: `${usual.TI} [Érosion côtière]` }],
    ['a translation on the same pages', { EP: '19' }, { TI: 'Érosion côtière', EP: '19' }],
    ['an abbreviated journal', { TI: 'Reply' }, { TI: 'Reply', T2: 'Mud Lett' }],
  ])('are one work despite %s', async (_, one, other) => {
    expect(await count('JOUR', one, other)).toBe(1);
  });
});
