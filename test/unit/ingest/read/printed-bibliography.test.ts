import { describe, expect, it } from 'vitest';
import { readNumbers } from '../../../../graph/names/printed-numbers.ts';
import { zipOf } from '../../../support/office-files.ts';
import { readFileOf } from '../../../support/read-file.ts';

/** Italics stand between stars. */
const styles: Record<string, string[]> = {
  APA: [
    'Berg, A. (1998). Growth of *Zostera marina* in cold water. *Estuary Research*, *3*(1), 1–9.',
    'Berg, A. (2004). *The making of a mud flat* (2nd ed.). Harbour Press.',
    'Holm, E., & Vik, D. (2005). Oyster reefs as breakwaters. *Mud Letters*, *4*, 77–80.',
  ],
  Chicago: [
    'Berg, Anna.  1998a.  “Growth of *Zostera marina* in cold water,” *Estuary Research* 3 (1): 1–9.',
    '———. 2004. *The making of a mud flat*. Oslo: Harbour Press.',
    'Holm, Eva, and David Vik. 2005. “Oyster reefs as breakwaters.” *Mud Letters* 4: 77–80.',
  ],
  MLA: [
    'Berg, Anna. "Growth of *Zostera marina* in cold water." *Estuary Research*, vol. 3, no. 1, 1998, pp. 1-9.',
    '---. *The making of a mud flat*. Harbour Press, 2004.',
    'Holm, Eva, and David Vik. "Oyster reefs as breakwaters." *Mud Letters*, vol. 4, 2005, pp. 77-80.',
  ],
  Nature: [
    '1.Berg, A. *et al.* Growth of *Zostera marina* in cold water. *Estuary Research* 3, 1–9 (1998).',
    '2.Berg, A. *The making of a mud flat* (Harbour Press, 2004).',
    '3.Holm, E. & Vik, D. Oyster reefs as breakwaters. *Mud Letters* 4, 77–80 (2005).',
  ],
  IEEE: [
    '[1] A. Berg, “Growth of *Zostera marina* in cold water,” *Estuary Research*, vol. 3, no. 1, pp. 1–9, 1998.',
    '[2] ——, *The making of a mud flat*. Oslo: Harbour Press, 2004.',
    '[3] E. Holm and D. Vik, “Oyster reefs as breakwaters,” *Mud Letters*, vol. 4, pp. 77–80, 2005.',
  ],
};
const escaped = (text: string) => text.replaceAll('&', '&amp;');
const run = (text: string, at: number) => `<w:r>${at % 2 ? '<w:rPr><w:i/></w:rPr>' : ''}<w:t>${text}</w:t></w:r>`;
const word = (lines: string[]) =>
  zipOf({
    'word/document.xml': `<w:body>${lines.map((line) => `<w:p>${escaped(line).split('*').map(run).join('')}</w:p>`).join('')}</w:body>`,
  });
const plain = (line: string) => line.replaceAll('*', '');
const layouts: [string, string, (lines: string[]) => string | Buffer][] = [
  ['Word', 'a.docx', word],
  ['Word without italics', 'a.docx', (lines) => word(lines.map(plain))],
  ['Markdown paragraphs', 'a.md', (lines) => lines.join('\n\n')],
  ['Markdown lines', 'a.md', (lines) => lines.join('\n')],
  ['Markdown bullets', 'a.md', (lines) => lines.map((line) => `- ${line}\n`).join('')],
  ['HTML', 'a.html', (lines) => lines.map((line) => `<p>${line.replace(/\*(.*?)\*/g, '<i>$1</i>')}</p>\n`).join('')],
  ['plain text', 'a.txt', (lines) => lines.map(plain).join('\n')],
];

describe.each(Object.entries(styles))('a bibliography in %s style', (_, lines) => {
  it.each(layouts)('is read from %s', async (_layout, name, write) => {
    const { entries, warnings } = await readFileOf(name, write(lines));
    const berg = [expect.stringMatching(/ Berg$/)];
    expect(warnings).toEqual([]);
    expect(entries).toMatchObject([
      { title: 'Growth of Zostera marina in cold water', authors: berg, year: 1998, volume: '3', pages: '1-9' },
      { title: expect.stringMatching(/^The making of a mud flat/), authors: berg, year: 2004 },
      { title: 'Oyster reefs as breakwaters', year: 2005, venue: 'Mud Letters', volume: '4', pages: '77-80' },
    ]);
  });
});

it('takes the italics of a book for its whole title', async () => {
  const { entries } = await readFileOf('a.docx', word([styles.APA![1]!, 'Lund, K. (2011). *Tides. A history*. Nord.']));
  expect(entries.map(({ title }) => title)).toEqual(['The making of a mud flat', 'Tides. A history']);
});

it('reports a paragraph of a bibliography that it does not read', async () => {
  const { warnings } = await readFileOf('a.md', [...styles.APA!, 'Lund, K. Personal letter'].join('\n\n'));
  expect(warnings).toEqual(['Line 7 looks like a reference but was not read as one: "Lund, K. Personal letter"']);
});

it('takes no sentence about a paper for a reference', async () => {
  const text =
    '- [Salt wedges under ice](https://doi.org/10.4321/a)\n\n# Notes\n\nA. Berg (1998) showed that tides mix.';
  expect((await readFileOf('a.md', text)).entries).toHaveLength(1);
});

it.each(['------', '\\bysame', '\\leavevmode\\vrule height 2pt depth -1.6pt width 23pt'])(
  'repeats the authors for %s in a .bbl',
  async (rule) => {
    const text = `\\bibitem{a} A.~Berg and E.~Holm, \\emph{Salt wedges in rivers}, Estuary Research \\textbf{3} (1998), 1--9.
      \\bibitem{b} ${rule}, \\emph{Sediment plumes after storms}, Mud Letters \\textbf{6} (2001), 11--19.`;
    expect((await readFileOf('a.bbl', text)).entries[1]).toMatchObject({
      title: 'Sediment plumes after storms',
      authors: ['A. Berg', 'E. Holm'],
      year: 2001,
    });
  },
);

it.each([
  ['{Berg}, A., \\& {Vik}, D. 2019, \\apj, 870, 11, \\dodoi{10.4321/a}', null, 'The Astrophysical Journal'],
  ['{Berg}, A., \\& {Vik}, D. 2019, \\unknown, 870, 11', null, 'unknown'],
  ['A.~Berg \\textit{et al.} [TIDE],\nPhys. Lett. B \\textbf{870} (2019), 11', null, 'Phys. Lett. B'],
  [
    "A.~Berg,\n%``Tidal modes in stars,''\nPhys. Lett. B \\textbf{870} (2019), 11",
    'Tidal modes in stars',
    'Phys. Lett. B',
  ],
])('invents no title for \\bibitem %s', async (item, title, venue) => {
  const [entry] = (await readFileOf('a.bbl', `\\bibitem{a}\n${item}`)).entries;
  expect([entry.authors[0], entry.title, entry.year]).toEqual(['A. Berg', title, 2019]);
  expect(entry).toMatchObject({ venue, volume: '870', pages: '11' });
});

it('reads references in the Chinese standard style', async () => {
  const text = `[1]陈静,赵磊,等.风暴后的悬沙羽流[J].海洋通报,2021,40(02):33-41.
[2] BERG A B, HOLM E. Salt wedges in tidal rivers[J]. Mud Letters, 2019, 3(1): 1-9.`;
  expect((await readFileOf('a.txt', text)).entries).toMatchObject([
    {
      title: '风暴后的悬沙羽流',
      authors: ['陈静', '赵磊'],
      year: 2021,
      venue: '海洋通报',
      volume: '40',
      pages: '33-41',
    },
    { title: 'Salt wedges in tidal rivers', authors: ['A. B. Berg', 'E. Holm'], year: 2019, venue: 'Mud Letters' },
  ]);
});

it.each([
  '- [ ] [[Salt wedges in tidal rivers]] (Berg 2019)',
  '- [x] [[@berg2019|Salt wedges in tidal rivers]] (Berg 2019)',
  '- [/] [[Papers/Salt wedges in tidal rivers#Summary]] (2019) #to-read ^a1b2c3',
  '- ==Salt wedges in tidal rivers== (2019) %%ask Eva%% [rating:: 4] 📅 2024-05-01',
  '-\u00a0Salt wedges in tidal rivers (2019)',
  '\u200b-\u2003Salt wed\u00adges in \u200etidal rivers (2019)',
])('leaves note syntax and invisible characters out of %j', async (line) => {
  expect((await readFileOf('a.md', `# Papers\n\n${line}\n`)).entries).toMatchObject([
    { title: 'Salt wedges in tidal rivers', year: 2019 },
  ]);
});

it.each([
  ['Commun. ACM 21, 7 (July 2019), 558–565.', '21', '7', '558-565'],
  ['Commun. ACM 21, 7 (July 1978).', '21', '7', undefined],
  ['Phys. Rev. 108, 1175 (1957).', '108', undefined, '1175'],
  ['Phys. Rev. Lett. 45, 1987 (1980).', '45', undefined, '1987'],
  ['J. Am. Chem. Soc. 2009, 131, 5678.', '131', undefined, '5678'],
  ['Lancet. 2017 Mar 4;389(10072):e1-9. doi: 10.4321/12-13', '389', '10072', 'e1-9'],
  ['Mud Letters, vol. 4, no. 2, pp. 77–80, Oct. 12-14, 2005', '4', '2', '77-80'],
  ['Das Zeichen, 27. Jg., Heft 4, S. 469–486', '27', '4', '469-486'],
  ["In Proc. 21st SOSP '07, pages 205–220, 2007", undefined, undefined, '205-220'],
  ['TOCS 26(2):4:1–4:26, 2008', '26', '2', '4:1-4:26'],
])('reads volume, issue and pages of %s', (text, volume, issue, pages) => {
  expect(readNumbers(text)).toEqual({ volume, issue, pages });
});

it('warns of BibTeX that was pasted into a document', async () => {
  const entry = (key: string) => `<p>@book{${key},</p><p>title={Tides and salt},</p><p>year={1990}</p><p>}</p>`;
  const { warnings } = await readFileOf(
    'notes.html',
    `<html><body><p>Berg, A. (1990). Harbor trouble. London: Routledge.</p>${entry('a')}${entry('b')}</body></html>`,
  );
  expect(warnings).toContain(
    'Line 1 begins BibTeX entries, which are misread as paragraphs. Save them in a .bib file.',
  );
});
