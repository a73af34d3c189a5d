import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { documentHtml } from '../../../../ingest/read/office/docx.ts';
import { linkTo, zipOf } from '../../../support/office-files.ts';
import { readFileOf } from '../../../support/read-file.ts';

/** The same paper in each file; its name begins with the format. */
const folder = new URL('../../../fixtures/formats/', import.meta.url);
const sample = (name: string) => readFileSync(new URL(name, folder), 'utf8');
const paper = {
  title: 'Tidal mixing in shallow estuaries',
  authors: ['Jürgen Müller', 'Anna van der Berg'],
  year: 2019,
  doi: '10.4321/a_1',
};

it.each(readdirSync(folder))('recognizes and reads %s, also as Windows saves it', async (name) => {
  const windows = Buffer.from(`\uFEFF${sample(name).replace(/\r?\n/g, '\r\n')}`, 'utf16le');
  for (const content of [sample(name), windows])
    expect(await readFileOf('pasted', content)).toMatchObject({
      format: name.split('.')[0],
      entries: [paper],
      warnings: [],
    });
});

it('reads tags that were copied from a web page, with no-break spaces', async () => {
  expect((await readFileOf('a.nbib', sample('medline.nbib').replaceAll(' ', '\u00a0'))).entries).toMatchObject([paper]);
});

it.each(['cochrane.txt', 'medline.nbib', 'ovid.txt'])('reads %s with the colour codes of a terminal', async (name) => {
  const colored = sample(name).replace(/^.*Tidal.*$/m, '\u001b[1;31m$&\u001b[0m');
  expect((await readFileOf(name, colored)).entries).toMatchObject([paper]);
});

it('reads the tags of Ovid after a word processor made their hyphens dashes', async () => {
  expect((await readFileOf('a.txt', sample('ovid.txt').replace('TI  - ', 'TI  – '))).entries).toMatchObject([paper]);
});

it("writes the capitals of Web of Science's surnames in the usual way", async () => {
  const { entries } = await readFileOf('a.bib', '@article{ WOS:1, Author = {GARCIA-MOLINA, H.}, Title = {Sagas}}');
  expect(entries[0].authors).toEqual(['H. Garcia-Molina']);
});

it('says when an export is cut off', async () => {
  expect((await readFileOf('a', sample('wos.txt').slice(0, -20))).warnings.join()).toContain('may be cut off');
  await expect(readFileOf('a', sample('endnote-xml.xml').slice(0, -80))).rejects.toThrow('cut off');
});

it('reads headings, lists and both kinds of link in a Word document, and keeps its text as text', async () => {
  const run = (text: string) => `<w:r><w:t>${text}</w:t></w:r>`;
  const mark = (type: string) => `<w:r><w:fldChar w:fldCharType="${type}"/></w:r>`;
  const item = (xml: string) => `<w:p><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>${xml}</w:p>`;
  const field = '<w:r><w:instrText> HYPERLINK "https://doi.org/10.4321/b" </w:instrText></w:r>';
  const file = zipOf({
    'word/styles.xml': '<w:style w:styleId="berschrift1"><w:name w:val="heading 1"/></w:style>',
    'word/_rels/document.xml.rels': linkTo('https://doi.org/10.4321/a'),
    'word/document.xml': `<w:body><w:p><w:pPr><w:pStyle w:val="berschrift1"/></w:pPr>${run('Week &lt;b&gt;')}</w:p>
      ${item(`<w:hyperlink r:id="link">${run('Tidal mix')}<w:del>${run('x')}</w:del>${run('ing in estuaries')}</w:hyperlink>`)}
      ${item(mark('begin') + field + mark('separate') + run('Salt wedges under ice') + mark('end'))}</w:body>`,
  });
  expect(await documentHtml(file, 'a')).toContain('<h2>Week &lt;b&gt;</h2>');
  expect((await readFileOf('a.docx', file)).entries).toMatchObject([
    { title: 'Tidal mixing in estuaries', doi: '10.4321/a' },
    { title: 'Salt wedges under ice', doi: '10.4321/b' },
  ]);
});
