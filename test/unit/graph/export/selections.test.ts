/** From files that users bring, through a library, to exports. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openStemma } from '../../../../app/index.ts';
import { runCli } from '../../../support/run-cli.ts';
import { temporaryFolder } from '../../../support/temporary-store.ts';

async function libraryOf(files) {
  const home = await temporaryFolder();
  const stemma = await openStemma({ home, offline: true });
  onTestFinished(() => stemma.close());
  for (const [name, text] of Object.entries(files)) await writeFile(join(home, name), text);
  await stemma.ingest(Object.keys(files).map((name) => join(home, name)));
  return { home, stemma };
}

const item = (title, family, more = {}) => ({
  type: 'article-journal',
  title,
  author: [{ family, given: 'Ann' }],
  issued: 2019,
  'container-title': 'Coasts',
  ...more,
});
const items = [
  item('Tidal mixing in estuaries', 'Berg'),
  item('Salt wedges under ice', 'Lind'),
  item('Parsing List<T> quickly', 'Okoro'),
];

it('exports each entry of a list on one line, and gives a DOI to its own entry only', async () => {
  const { stemma } = await libraryOf({
    'compact.json': JSON.stringify({ items }),
    'known.json': JSON.stringify([{ ...items[1], DOI: '10.4321/salt' }]),
  });
  const ris = await stemma.export({ list: 'compact', format: 'ris' });
  expect(ris.match(/(?<=TI {2}- ).*/g)).toEqual(items.map(({ title }) => title));
  const own = JSON.parse(await stemma.export({ list: 'compact', format: 'csl-json' }));
  expect(own).toEqual({ items: items.with(1, { ...items[1], DOI: '10.4321/salt' }) });
});

it('leaves out the papers of another list', async () => {
  const { stemma } = await libraryOf({ 'all.json': JSON.stringify(items), 'known.json': JSON.stringify([items[1]]) });
  for (const selection of [{ ids: items.map(({ title }) => title) }, { list: 'all' }]) {
    const ris = await stemma.export({ ...selection, notIn: 'known', format: 'ris' });
    expect(ris.match(/(?<=TI {2}- ).*/g).sort()).toEqual([items[2].title, items[0].title]);
  }
});

it('says which lines of a list are left out', async () => {
  const { stemma } = await libraryOf({ 'papers.txt': 'A. Berg. Tidal mixing in unknown estuaries. Coasts, 2019.\n' });
  expect(await stemma.export({ list: 'papers' })).toContain('% Left out because no paper is matched: line 1 ');
});

it('appends what a file lacks, by identity, and leaves its bytes alone', async () => {
  const { home } = await libraryOf({ 'a.json': JSON.stringify(items) });
  const before = Buffer.from(
    '% Müller\r\n@ARTICLE{mine, author="A. Berg", title="{Tidal} Mixing in Estuaries", year=2019}\r\n' +
      '@book{Lind2019salt, author={Bo Lind}, title={Salt: a history}, year=2019}',
    'latin1',
  );
  await writeFile(join(home, 'refs.bib'), before);
  const append = () => runCli(['export', '--all', '--append', 'refs.bib'], { home });
  expect((await append()).stderr).toMatch(/2 added, 1 already there.*berg2019tidal as mine.*lind2019salt-2/s);
  expect((await append()).stderr).toContain('0 added, 3 already there');
  const after = await readFile(join(home, 'refs.bib'));
  expect(after.subarray(0, before.length)).toEqual(before);
  expect(
    String(after)
      .match(/(?<=^@article\{).*(?=,\r\n)/gm)
      .sort(),
  ).toEqual(['lind2019salt-2', 'okoro2019parsing']);
  const refused = await runCli(['export', '--all', '--append', 'a.json'], { home });
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('not a BibTeX file') });
});

it('tells authors with one surname and initial apart, and takes "et al." for nobody', async () => {
  const names = ['Wei Wang', 'Wenjing Wang', 'Wei Wang et al.'];
  const { stemma } = await libraryOf({
    'a.json': JSON.stringify(items.map((one, at) => ({ ...one, author: [names[at]], DOI: `10.4321/${at}` }))),
  });
  const of = { text: 'all', kind: 'section', papers: names.map((_, at) => `doi:10.4321/${at}`) };
  const { answer } = await stemma.ask({ ask: 'authors', of });
  expect(answer.items.map(({ name, papers }) => `${name} ${papers.length}`)).toEqual(['Wei Wang 2', 'Wenjing Wang 1']);
  expect((await stemma.export({ ask: 'papers by Wenjing Wang' })).match(/^@.*/gm)).toEqual(['@article{wang2019salt,']);
});
