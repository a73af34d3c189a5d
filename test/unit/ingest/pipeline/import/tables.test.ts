import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadEnvironmentFile } from '../../../../../app/config.ts';
import { importGraph } from '../../../../../ingest/pipeline/import/import-graph.ts';
import { sheetOf, workbookOf } from '../../../../support/office-files.ts';
import { temporaryFolder, temporaryStores } from '../../../../support/temporary-store.ts';

it.each([
  ['excel.csv', Buffer.from('My papers;;\r\nid;title;date\n;;\r\n10.4321/a;Kräfte im Watt;14/03/2019\r', 'latin1')],
  ['scopus.csv', 'Document Title,Publication Year,DOI,Source\nKräfte im Watt,2019,10.4321/a,Scopus\n'],
  ['windows.jsonl', Buffer.from('\uFEFF{"id": "10.4321/a", "title": "Kräfte im Watt", "year": 2019}\r\n', 'utf16le')],
  ['book.xlsx', workbookOf({ A: sheetOf(['doi', 'title', 'year'], ['10.4321/a', 'Kräfte im Watt', '2019']) })],
])('imports the paper of %s', async (name, content) => {
  const [stores, path] = [await temporaryStores(), join(await temporaryFolder(), name)];
  await writeFile(path, content);
  expect(await importGraph(stores, [path], { name: 'a' })).toMatchObject({ papers: 1 });
  expect([...stores.library.papers.find(['doi:10.4321/a']).values()]).toMatchObject([
    { title: 'Kräfte im Watt', year: 2019 },
  ]);
});

it.each(['utf8', 'utf16le'] as const)(
  'reads the first line of a .env in %s with a byte order mark',
  async (encoding) => {
    const folder = await temporaryFolder();
    onTestFinished(() => void delete process.env.FIRST_SETTING);
    await writeFile(join(folder, '.env'), '\uFEFFFIRST_SETTING=Müller\r\n', encoding);
    loadEnvironmentFile(folder);
    expect(process.env.FIRST_SETTING).toBe('Müller');
  },
);
