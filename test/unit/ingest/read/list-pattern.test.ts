import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { identifierKeys } from '../../../../graph/model/identifiers.ts';
import { scholarlyKinds } from '../../../../graph/model/reading-list.ts';
import { readListText } from '../../../../ingest/read/read-list-text.ts';

function papersIn(text: string, name = 'list.md') {
  return readListText(text, { name })
    .items.filter(({ kind }) => scholarlyKinds.has(kind))
    .flatMap(({ line, kind, mentions }) => mentions.map((mention) => ({ line, kind, ...mention })));
}

const fixture = (name: string) =>
  readFileSync(new URL(`../../../fixtures/lists/layouts/${name}`, import.meta.url), 'utf8');
const expected = fixture('expected.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

it.each([...new Set(expected.map(({ file }) => file))])('%s gives its papers and no others', (name) => {
  const papers = expected.filter(({ file, title }) => file === name && title !== null);
  expect(papersIn(fixture(name))).toMatchObject(
    papers.map(({ file: _, kind, ...paper }) => ({ ...paper, kind: expect.stringMatching(kind) })),
  );
});

const works = [
  {
    title: 'Forecasting Tides with Sparse Harbour Sensors',
    authors: ['Marta Ovrelid', 'Peter Kalnoky'],
    year: 2021,
    identifiers: { arxiv: '2103.99901' },
  },
  {
    title: 'MossNet: Counting Lichens from Aerial Photographs',
    authors: ['Anna Brandvik', 'Carl Lind'],
    year: 2022,
    identifiers: { arxiv: '2207.99902' },
  },
  {
    title: 'Slow gradients for glacier models',
    authors: ['John Tessaly', 'Anna Berg'],
    year: 2023,
    identifiers: { arxiv: '2301.99903' },
  },
  { title: 'Adaptive Sampling', authors: ['David Vik', 'Sara Noor'], year: 2020, identifiers: { arxiv: '2001.99904' } },
];

/** Prints each work in a layout: %T title, %A authors, %Y year, %U URL, %N number. */
function printed(layout: string): string {
  return works
    .map(({ title, authors, year, identifiers }, at) => {
      const values: Record<string, unknown> = {
        T: title,
        A: authors.join(', '),
        Y: year,
        U: `https://arxiv.org/abs/${identifiers.arxiv}`,
        N: at + 1,
      };
      return layout.replace(/%(\w)/g, (_, name) => String(values[name]));
    })
    .join('');
}

describe('title, authors, year and identifier are found', () => {
  it.each([
    '- [ICML %Y](%U), %T, %A\n',
    '- **%A**. « %T » (%Y) %U\n',
    '- [%Y - %T](%U) by %A\n',
    '- `ICML %Y` %T | %A | [link](%U)\n',
    '- **[Net%N]** %T (ICML %Y) [[paper]](%U) [[owner/net%N]](https://github.com/o/%N)\n  - %A\n',
    '- %T. [[pdf]](%U)\n  - %A. *ICML %Y*\n',
    '##### %T\n\n%A.  \nIn Proceedings of the 9th Coastal Symposium, pages 2–27, %Y.  \n%U\n\n',
    '- Net%N [[Paper]](%U)\n  - %A, %T, ICML %Y.\n',
    '- %A. %Y. [%T](%U). In *Proceedings of ICML*.\n',
    '- %A (%Y). %T. *Journal of Coastal Research*, *12*(3), 45-67. %U\n',
    '- %A (%Y). %T. [Estuarine Coastal Shelf Science %N](%U)\n',
    '- **Title:** %T\n  - **Authors:** %A\n  - **Year:** %Y\n  - **Link:** %U\n',
    '- %T, %A, %Y [![arXiv](badge.svg)](%U)\n',
    '### %N. %T\n\n**Authors**: %A\n\n<details><summary>Abstract</summary>\nWe study the coast, which is long.\n</details>\n\n[Paper](%U) | ICML %Y\n\n',
    '#### [%T](%U)\n\n%A (%Y)\n\n> A fine study of what happens near the shore.\n\n',
    '**%T**\n\n- %A\n- ICML %Y\n- Paper: %U\n\n',
    '[%T](%U), %A, ICML %Y<br>\n',
    '**%T**\n%A\nICML %Y [pdf](%U)\n',
    '%T\n%A\nICML %Y\n%U\n\n',
    '<details><summary><b>%T</b> (ICML %Y)</summary>\n\n%A. [pdf](%U)\n\n</details>\n\n',
    '<p><a href="%U">%T</a><br><i>%A</i><br>ICML %Y</p>\n',
  ])('in Markdown written as %j', (layout) => {
    expect(papersIn(`# Coasts\n\n## Video Prediction\n\n${printed(layout)}`)).toMatchObject(works);
  });

  it.each([
    '| %Y | Net%N | %T | %A | [x](%U) |\n',
    '| [Net%N](https://github.com/o/%N) | %A | %T | [ICML %Y](%U) | |\n',
  ])('in a table written as %j', (layout) => {
    expect(papersIn(`| a | b | c | d | e |\n|-|-|-|-|-|\n${printed(layout)}`)).toMatchObject(works);
  });

  it.each([
    '<div><h3>%T</h3><p>%A</p><p>ICML %Y <a href="%U">pdf</a></p></div>\n',
    '<p>%A (%Y). %T. <i>Coastal Letters</i>. %U</p>\n',
    '<table><tr><td>%Y<td>%T<td>%A<td><a href="%U">pdf</a></table>\n',
  ])('in HTML written as %j', (layout) => {
    expect(papersIn(printed(layout), 'list.html')).toMatchObject(works);
  });

  it.each(['%T\n%A\nICML %Y\n%U\n\n', '%Y | %T | %A | %U\n'])('in plain text written as %j', (layout) => {
    expect(papersIn(printed(layout), 'list.txt')).toMatchObject(works);
  });
});

it.each([
  'The genome of *Escherichia coli* under ice',
  'Mask R-CNN',
  'Searching for MossNetV3',
  'TIDE-4 Technical Report',
  'Label Shift in Harbours: Infer, Align and Iterate',
])('a title is kept whole: %s', (title) => {
  expect(papersIn(`- ${title} (ICML 2020) [pdf](a.pdf)`)).toMatchObject([
    { title: title.replaceAll('*', ''), authors: [], year: 2020 },
  ]);
});

it('a topic above several bare links is no title', () => {
  expect(papersIn(`## Models of Tides and Coastal Currents\n\n${printed('- %U\n')}`).map(({ title }) => title)).toEqual(
    ['', '', '', ''],
  );
});

it('an item keeps its key when an equal paragraph precedes it', () => {
  const line = '[Salt Wedges under Ice](a.pdf)';
  const keys = (text: string) => readListText(text, { name: 'a.md' }).items.map(({ key }) => key);
  const [key] = keys(`- ${line}`);
  expect(keys(`${line}\n\n- ${line}`)).toEqual([`${key}~2`, key]);
});

describe('identifiers', () => {
  const keysIn = (text: string, name: string) =>
    papersIn(text, name).map(({ identifiers }) => identifierKeys(identifiers).join(' '));

  it.each([
    ['10.4321/a, 10.4321/b;10.4321/c', ['doi:10.4321/a', 'doi:10.4321/b', 'doi:10.4321/c']],
    ['10.4321/a\u200Bb\u200E', ['doi:10.4321/ab']],
    ['2103.99901 2207.99902v2', ['arxiv:2103.99901', 'arxiv:2207.99902']],
    ['Salt wedges under ice 10.4321/s0(19)3 PMID: 99999994', ['doi:10.4321/s0(19)3 pmid:99999994']],
    ['https://arxiv.org/ftp/arxiv/papers/2103/2103.99901.pdf', ['arxiv:2103.99901']],
    ['https://www.spiedigitallibrary.org/a/b/10.1117/12.99.short', ['doi:10.1117/12.99']],
  ])('are all read in %j', (line, keys) => {
    expect(keysIn(line, 'a.txt')).toEqual(keys);
    expect(keysIn(`- ${line}`, 'a.md')).toEqual(keys);
  });

  it('that are on no entry are named first, with their lines', () => {
    const text = '- 10.4321/a\n\n```\n10.4321/b\n10.4321/c\n```\n<!-- PMID: 99999994 -->';
    expect(readListText(text, { name: 'a.md' }).warnings[0]).toBe(
      'Much of the file was not read. 3 of 4 identifiers are on no entry: doi:10.4321/b (line 4), doi:10.4321/c (line 5), pmid:99999994 (line 7).',
    );
  });

  it('end on an entry or in a warning, wherever they are', () => {
    const place = fc.constantFrom(
      '- @\n',
      '  - See @ ',
      '\n## @\n',
      '\n\n',
      '[code](https://doi.org/@) ',
      '**Salt Wedges** @ ',
      '<!-- @ -->',
      '\n|a|\n|-|\n|b|@|\n',
      '`@` ',
    );
    fc.assert(
      fc.property(fc.array(place, { maxLength: 8 }), fc.constantFrom('a.md', 'a.txt', 'a.html'), (places, name) => {
        const text = places.map((each, at) => each.replace('@', `10.4321/n${at}`)).join('');
        const { items, warnings } = readListText(text, { name });
        const found = [
          ...items.flatMap(({ mentions }) => mentions.map(({ identifiers }) => identifiers.doi)),
          ...warnings,
          '',
        ].join(' ');
        for (const [doi] of text.matchAll(/10\.4321\/n\d/g)) expect(found).toContain(`${doi} `);
      }),
    );
  });
});

const link = '[[paper](https://arxiv.org/abs/2103.99901)]';
const withDetails = (title: string, at: number) =>
  `- **${title} (KDD 2020)**\n  - Anna Berg, Carl Lind, John Tessaly\n  - [[Paper]](https://arxiv.org/abs/2103.9990${at})\n`;

it.each([
  ['"in" before an italic venue', `* Tides under Ice: A Survey, in *arXiv* 2024. ${link}`, 'Tides under Ice: A Survey'],
  [
    'emphasis inside quotes',
    `Ba, Jimmy Lei, and Anna E. Berg. "**Tide networks**." arXiv preprint (2016). ${link}`,
    'Tide networks',
  ],
  [
    'a venue in brackets',
    `- Anna E. Berg, Peter Stone, Learning the Tides: A Survey (JMLR 2009) ${link}`,
    'Learning the Tides: A Survey',
  ],
  [
    'a quotation at its end',
    '- [Attacks against "Calm Seas"](https://arxiv.org/abs/2103.99901)',
    'Attacks against "Calm Seas"',
  ],
  [
    'a quotation at its start',
    `- “Calm Seas”: Forecasting Tides from Space, WACV 2018. ${link}`,
    '“Calm Seas”: Forecasting Tides from Space',
  ],
  [
    'two copies among its details',
    '**Tides Emerge in Deep Harbor Models**\n\n- arxiv: <http://arxiv.org/abs/2103.99901>\n- paper: <https://a.org/1.pdf>\n- paper: <https://b.org/2.pdf>',
    'Tides Emerge in Deep Harbor Models',
  ],
  [
    'the form of a name',
    ['Geodesic Forests', ...works.map(({ title }) => title)].map(withDetails).join(''),
    'Geodesic Forests',
  ],
])('reads a title with %s', (_, text, title) => {
  expect(papersIn(text)[0]).toMatchObject({ title });
});

it('takes no affiliation for a title', () => {
  expect(papersIn('- [Peter Berg (Department of Tides, Harbor School, USA)](https://example.org/berg)')).toEqual([]);
});

it('warns that reStructuredText is read as plain text', () => {
  const { warnings } = readListText('Tides under ice\n', { name: 'README.rst' });
  expect(warnings[0]).toMatch(/^README.rst was read as plain text.*Markdown/);
});
