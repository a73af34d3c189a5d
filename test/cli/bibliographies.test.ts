import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

const jabref = String.raw`% Encoding: UTF-8
@string{tocs = "ACM Trans. Comput. Syst."}

@Article{lam98,
  author   = {Lamport, Leslie},
  title    = {The Part-Time Parliament},
  journal  = tocs,
  year     = {1998},
  keywords = {consensus, must read},
  comment  = {Read {\"u}ber and over.},
  groups   = {Consensus},
}

@Misc{own, title = {My notes}, howpublished = {Drawer 3}, year = 2020, isbn = {978-3-16-148410-0}}

@Comment{jabref-meta: grouping:
0 AllEntriesGroup:;
1 StaticGroup:Work\;0\;1\;\;\;\;;
2 StaticGroup:Consensus\;0\;1\;\;\;\;;
}
`;

it('a library comes back as it was but for the DOIs that it lacked, and in other formats with keys, tags, notes and groups', async () => {
  const home = await temporaryFolder();
  await writeFile(join(home, 'mine.bib'), jabref);
  expect((await runCli(['ingest', 'mine.bib'], { home })).code).toBe(0);
  const exported = async (format: string) =>
    (await runCli(['export', '--list', 'mine', '--format', format], { home })).stdout;
  expect(await exported('bibtex')).toBe(
    jabref.replace('@Article{lam98,\n', '@Article{lam98,\n  doi = {10.1145/279227.279229},\n'),
  );
  const ris = await exported('ris');
  for (const line of [
    'ID  - lam98',
    'KW  - must read',
    'RN  - Read über and over.',
    'DO  - 10.1145/279227.279229',
    'T2  - Drawer 3',
  ])
    expect(ris.split('\r\n')).toContain(line);

  await writeFile(join(home, 'zotero.json'), await exported('csl-json'));
  await writeFile(
    join(home, 'list.md'),
    '# Papers\n\n## Agreement\n\n- [The Part-Time Parliament](https://a.org/x.pdf), hard.\n',
  );
  await runCli(['ingest', 'zotero.json', 'list.md'], { home });
  const lists = (await runCli(['lists'], { home })).stdout;
  expect(lists).toContain('zotero');
  const fromMarkdown = (await runCli(['export', '--list', 'papers'], { home })).stdout;
  expect(fromMarkdown).toContain(String.raw`1 ExplicitGroup:Agreement\;0\;lam98\;;`);
  const fromJson = (await runCli(['export', '--list', 'zotero'], { home })).stdout;
  expect(fromJson).toMatch(/@article\{lam98,[^@]*keywords = \{consensus, must read\}[^@]*@misc\{own,/);
});
