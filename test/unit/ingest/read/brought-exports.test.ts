import { expect, it } from 'vitest';
import { toJabrefGroups } from '../../../../graph/export/jabref-groups.ts';
import { guessName } from '../../../../graph/model/name-parts.ts';
import { parseDecisions } from '../../../../ingest/library/decisions/decisions.ts';
import { placeDecisions } from '../../../../ingest/library/decisions/decisions-place.ts';
import { itemKey } from '../../../../ingest/read/entry/item-key.ts';
import { storedFormat } from '../../../../ingest/read/formats.ts';
import { readListText } from '../../../../ingest/read/read-list-text.ts';
import { readFileOf } from '../../../support/read-file.ts';

const title = 'Salt wedges in tidal rivers';
const files = {
  'a.bib': (names: string) => `@article{a, author = {${names}}, title = {${title}}, year = 2019}`,
  'a.ris': (names: string) => `TY  - JOUR\nTI  - ${title}\nAU  - ${names}\nPY  - 2019\nER  - \n`,
  'a.enw': (names: string) => `%0 Journal Article\n%A ${names}\n%T ${title}\n%D 2019\n`,
  'a.csv': (names: string) => `title,authors,year\n${title},"${names.replaceAll('"', '""')}",2019\n`,
};
const first = async (name: string, text: string) => (await readFileOf(name, text)).entries[0];
const full = ['Anna Berg', 'Eva Holm', 'David Vik'];
const short = ['A. Berg', 'E. Holm', 'D. Vik'];

it.each([
  ['Berg, Anna; Holm, Eva; Vik, David', full],
  ['Berg, Anna; Holm, Eva & Vik, David', full],
  ['Berg, Anna, Holm, Eva, Vik, David', full],
  ['Anna Berg, Eva Holm, and David Vik', full],
  ['Anna Berg, Eva Holm', full.slice(0, 2)],
  ['Berg, A., Holm, E. and Vik, D.', short],
  ['张伟,刘洋,陈静', ['张伟', '刘洋', '陈静']],
])('splits the authors "%s" in every format', async (names, authors) => {
  for (const [name, write] of Object.entries(files))
    expect((await first(name, write(names))).authors, name).toEqual(authors);
});

it.each(["['Anna Berg', 'Eva Holm', 'David Vik']", '["Berg, Anna", "Holm, Eva", "Vik, David"]', full.join('\n')])(
  'splits the cell %j',
  async (cell) => expect((await first('a.csv', files['a.csv'](cell))).authors).toEqual(full),
);

it.each([
  ['a.ris', 'García Molina, Ana María', ['Ana María García Molina']],
  ['a.ris', 'Food and Drug Administration', ['Food and Drug Administration']],
  ['a.bib', 'van Berg, Jr., John Paul', ['John Paul van Berg Jr.']],
  [
    'a.bib',
    '{Berg, Holm, and Vik; Oslo} and M{\\"u}ller, J., Vik, D.',
    ['Berg, Holm, and Vik; Oslo', 'J. Müller', 'D. Vik'],
  ],
] as const)('keeps one name in one piece in %s: %s', async (name, names, authors) => {
  expect((await first(name, files[name](names))).authors).toEqual(authors);
});

it("reads PubMed's summaries, without the DOI of an erratum", async () => {
  const text = `1: Berg AL, Holm E. ${title}. Estuary Res. 2019 Mar
4;3(1):1-9. doi: 10.4321/er.1. Epub 2018 Dec 1. PMID: 99000001; PMCID:
PMC9900001.

2: Noor S; Tide Study Group. Do plumes settle? A randomised
trial. Mud Lett. 2020 Jun;4(2):77-80. Erratum in: Mud Lett.
2021 Jan;5(1):3. doi: 10.4321/ml.e3. PMID: 99000002.
`;
  expect((await readFileOf('a.txt', text)).entries).toMatchObject([
    { title, authors: ['A. L. Berg', 'E. Holm'], year: 2019, volume: '3', pages: '1-9', doi: '10.4321/er.1' },
    {
      line: 5,
      title: 'Do plumes settle? A randomised trial',
      authors: ['S. Noor', 'Tide Study Group'],
      doi: null,
      pmid: '99000002',
    },
  ]);
});

it("reads PubMed's abstracts", async () => {
  const record = (number: number) => `${number}. Estuary Res. 2019 Mar 4;3(1):1-9. doi: 10.4321/er.${number}.

Salt wedges in tidal
rivers.

[Article in French]

Berg AL(1)(2), Holm E(2).

Author information:
(1)Harbour Institute, Oslo.

1. Rivers were sampled. 2019 was dry.

DOI: 10.4321/er.${number}
PMID: 9900000${number} [Indexed for MEDLINE]
`;
  const paper = { title, authors: ['A. L. Berg', 'E. Holm'], year: 2019, venue: 'Estuary Res', pages: '1-9' };
  expect((await readFileOf('a.txt', `${record(1)}\n\n${record(2)}`)).entries).toMatchObject([
    { ...paper, doi: '10.4321/er.1', pmid: '99000001' },
    { ...paper, doi: '10.4321/er.2', pmid: '99000002' },
  ]);
});

const labels = ['Title', 'Author', 'Publication title', 'Volume', 'Issue', 'Pages', 'Publication year', 'Database'];
it.each([
  ['<?xml version="1.0"?>\n<records>\n<title>Salt wedges</title>\n</records>', 'XML'],
  [`TI- ${title}\nAU- Berg, Anna\nJN- Estuary Research\nPD- 2019\n`, 'a tagged export'],
  [
    labels
      .map((label) => `${label}: x\n\n`)
      .join('')
      .repeat(2),
    'a tagged export',
  ],
])('refuses an export in an unknown format, but not a stored one: %j', async (text, what) => {
  await expect(readFileOf('a.txt', text)).rejects.toMatchObject({
    message: `a.txt is ${what} in a format that Stemma does not read.`,
    hint: expect.stringContaining('RIS, BibTeX'),
  });
  expect(storedFormat({ text, origin: 'a.txt' })).toBe('text');
  expect(readListText(text, { name: 'a.txt', format: 'text' }).items).not.toEqual([]);
});

it.each([
  ['a.bib', '@article{a, title = {Jets}, journal = {\\aap}}', { venue: 'Astronomy & Astrophysics' }],
  ['a.bib', '@article{a, title = {Jets}, journal = {\\jnew}}', { venue: 'jnew' }],
  ['a.bib', '@article{a, title = {The set A\\textbackslash{}B}}', { title: 'The set A\\B' }],
  ['a.ris', 'TY  - JOUR\nTI  - The set A\\B in C:\\Users\nER  - ', { title: 'The set A\\B in C:\\Users' }],
  ['a.ris', 'TY  - JOUR\nTI  - Salt wed\u00adges\u200b\nER  - ', { title: 'Salt wedges' }],
  ['a.csv', 'Title,Year\nSalt wedges; [Les coins salés],2019', { title: 'Salt wedges' }],
  ['a.txt', 'FN Clarivate\nPT J\nTI Reefs\nEY 2018\nDI 10.4321/f.3/full\nER', { year: 2018, doi: '10.4321/f.3' }],
])('reads the fields of %s: %j', async (name, text, fields) => {
  expect(await first(name, text)).toMatchObject(fields);
});

it('keeps a prefix with its family name', () => {
  expect(guessName('Gianni Dal Maso')).toEqual({ given: 'Gianni', family: 'Dal Maso' });
  expect(guessName('Dal Berg')).toEqual({ given: 'Dal', family: 'Berg' });
});

it('writes no control character into the name of a group', () => {
  expect(toJabrefGroups([['a', [['\u001b[1mWeek one']]]])).not.toContain('\u001b');
});

it('finds the record of a decision that was stored when the record was read differently', () => {
  const key = itemKey('Salt wedges; [Les coins salés dans les rivières du nord]. 2019.', null);
  const json = JSON.stringify({ version: 1, list: 'a', entries: { [key]: { text: 'x', notAPaper: true } } });
  const text = 'Title,Year\nSalt marshes,2019\nSalt wedges; [Les coins salés dans les rivières du nord],2019';
  const { items } = readListText(text, { name: 'a.csv' });
  expect([...placeDecisions(parseDecisions(json, 'a'), items).entries.keys()]).toEqual([items[1].key]);
});
