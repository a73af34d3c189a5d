/** Texts that were made to cost much: what one of them costs is compared with an ordinary list of the same length. */
import { describe, expect, it } from 'vitest';
import type { ListFormat } from '../../../../ingest/read/formats.ts';
import { readListText } from '../../../../ingest/read/read-list-text.ts';
import { readWithinLimits } from '../../../../ingest/read/reading-limits.ts';

const length = 24_000;

const ordinary: Record<string, string> = {
  markdown: repeat('- [The part-time parliament](https://example.org/a.pdf). L. Lamport, 1998\n'),
  html: `<!doctype html><ul>${repeat('<li><a href="a.pdf">The part-time parliament</a>, 1998')}`,
  bibtex: repeat('@article{a, title = {The part-time parliament}, author = {Lamport, L.}, year = 1998}\n'),
  ris: repeat('TY  - JOUR\nTI  - The part-time parliament\nAU  - Lamport, L.\nPY  - 1998\nER  - \n'),
  'csl-json': `[${repeat('{"title": "The part-time parliament", "author": [{"family": "Lamport"}]},')}{}]`,
  'zotero-rdf': `<rdf:RDF>${repeat('<bib:Article><dc:title>The part-time parliament</dc:title></bib:Article>')}</rdf:RDF>`,
  text: repeat('L. Lamport. The part-time parliament. TOCS, 1998.\n'),
};

/** What is repeated, and what stands before it. */
const hostile: [what: string, format: ListFormat, unit: string, start?: string][] = [
  ['links without an address', 'html', '<a>', '<!doctype html>'],
  ['links without words', 'html', '<a href="a">', '<!doctype html><li>'],
  ['gaps between empty elements', 'html', '<b></b> <i></i> ', '<!doctype html><li>'],
  ['formats that are opened and never closed', 'html', '<b><i>', '<!doctype html><li>'],
  ['tables in tables', 'html', '<table><td>', '<!doctype html>'],
  ['brackets', 'markdown', '[[a](', '- '],
  ['labels', 'markdown', '[a]: b\n'],
  [
    'links to one long address',
    'markdown',
    '- [a] and what else its author wrote in 1998\n',
    `[a]: https://example.org/${'a'.repeat(100_000)}\n\n`,
  ],
  ['volumes and brackets behind a name', 'text', 'vol. 1(', 'A. Author. '],
  ['an address', 'text', 'a', 'https://example.org/'],
  ['names', 'text', 'A, B. ', 'A. Author. '],
  ['braces that are not closed', 'bibtex', '@a{b,c={'],
  ['names that are joined', 'bibtex', ' and a', '@article{k, title = {Paxos}, author = {a'],
  ['commands', 'bibtex', "\\'{", '@article{k, title = {'],
  ['records that do not begin', 'ris', 'ER  - \n', 'TY  - JOUR\n'],
  ['brackets', 'csl-json', '['],
  ['elements that are not closed', 'zotero-rdf', '<a>', '<rdf:RDF>'],
];

function repeat(unit: string): string {
  return unit.repeat(Math.ceil(length / unit.length));
}

/** Of processor time, in milliseconds; a refusal of the text counts as an answer. */
function cost(text: string, format: ListFormat): number {
  const once = () => {
    const before = process.cpuUsage();
    try {
      readListText(text, { name: 'hostile', format });
    } catch (error) {
      expect(error).toMatchObject({ code: expect.stringMatching(/^(?:bad-input|too-large)$/) });
    }
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  };
  return Math.min(once(), once());
}

const costs = new Map<ListFormat, number>();
function ordinaryCost(format: ListFormat): number {
  const known = costs.get(format) ?? cost(ordinary[format], format);
  costs.set(format, known);
  return known;
}

describe('a text costs about what its length costs', () => {
  // Formats that take a few milliseconds are compared with fifty.
  it.each(hostile)('when it is full of %s (%s)', (_what, format, unit, start = '') => {
    expect(cost(start + repeat(unit), format)).toBeLessThan(5 * Math.max(50, ordinaryCost(format)));
  });
});

describe('a text that costs more', () => {
  it('is given up when its time is over, in whatever it is', () => {
    const endless = () => [/^(a+)+$/.test(`${'a'.repeat(50)}b`)];
    expect(() => readWithinLimits('a.md', 50, endless)).toThrow(/^a\.md takes too long/);
  });

  it.each([
    ['headings', 'markdown', `## ${'a'.repeat(100_000)}\n\n`, '- a paper\n'],
    ['shared fields', 'bibtex', `@xdata{x, note = {${'a'.repeat(100_000)}}}\n`, '@book{k, title = {T}, xdata = {x}}\n'],
  ] as const)('is refused when thousands of entries repeat its %s', (_what, format, long, unit) => {
    expect(() => readListText(long + unit.repeat(1000), { name: 'a', format })).toThrow(/^a grows too much/);
  });

  it('with abbreviations that double thirty times is read without the last of them', () => {
    const doubled = Array.from({ length: 30 }, (_, at) => `@string{s${at + 1} = s${at} # s${at}}`);
    const text = `@string{s0 = "ten letters"}\n${doubled.join('\n')}\n@book{k, title = {Paxos}, note = s30}`;
    const { items, warnings } = readListText(text, { name: 'a.bib', format: 'bibtex' });
    expect(items[0]!.mentions[0]!.title).toBe('Paxos');
    expect(warnings.join('\n').length).toBeLessThan(10_000);
  });
});
