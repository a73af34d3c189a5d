import { mkdir, utimes, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Connection } from '../../../../graph/sqlite/connection.ts';
import { decisionsPathAtHome } from '../../../../ingest/library/decisions/decisions-file.ts';
import type { Stores } from '../../../../ingest/library/stores.ts';
import { examine } from '../../../../ingest/pipeline/doctor/examine.ts';
import { ingest } from '../../../../ingest/pipeline/ingest.ts';
import { textList } from '../../../../ingest/pipeline/list-input.ts';
import { contentsOf } from '../../../support/library-contents.ts';
import { smallBibliography, smallList } from '../../../support/small-bibliography.ts';
import { citation, storedPaper } from '../../../support/store-fixtures.ts';
import { temporaryStores } from '../../../support/temporary-store.ts';

async function filled(): Promise<Stores & { home: string }> {
  const stores = await temporaryStores();
  await ingest(stores, {
    lists: [await textList(Buffer.from(smallList), 'list.md', 'list.md')],
    sources: [smallBibliography()],
    collections: [],
  });
  return { ...stores, home: dirname(stores.library.location) };
}

describe('the doctor', () => {
  it('finds nothing wrong after an ingest', async () => {
    expect(await examine(await filled(), { mend: false })).toEqual([]);
  });

  it('names what differs between graph and library, leaves it, and mends it when asked to', async () => {
    const stores = await filled();
    const before = await contentsOf(stores);
    const [one, two, three] = before.papers;
    const [list] = before.shown;
    await stores.graph.apply({
      removePapers: [one!.id],
      papers: [{ ...two!, title: 'Another title' }, storedPaper('doi:10.1/nobody')],
      citations: [citation(three!.id, 'doi:10.1/nobody')],
      removeLists: [list!.list.id],
    });
    const damaged = await contentsOf(stores);
    const [finding, ...others] = await examine(stores, { mend: false });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ state: 'open', advice: expect.stringContaining('--mend') });
    for (const id of [one!.id, two!.id, three!.id, 'doi:10.1/nobody', list!.list.id])
      expect(finding!.found).toContain(id);
    expect(await contentsOf(stores)).toEqual(damaged);
    expect(await examine(stores, { mend: true })).toMatchObject([{ state: 'mended' }]);
    expect(await contentsOf(stores)).toEqual(before);
    expect(await examine(stores, { mend: false })).toEqual([]);
  });

  it('builds a damaged index of the file again when asked to', async () => {
    const stores = await filled();
    const other = new Connection(stores.library.location);
    // The index keeps its entries, and is said to be one on another column.
    other.exec(`PRAGMA writable_schema = ON;
      UPDATE sqlite_schema SET sql = replace(sql, '(work)', '(component)') WHERE name = 'forms_by_work';
      PRAGMA schema_version = 1000;
      PRAGMA writable_schema = RESET`);
    other.close();
    expect(await examine(stores, { mend: false })).toMatchObject([
      { state: 'open', found: expect.stringContaining('forms_by_work') },
    ]);
    expect(await examine(stores, { mend: true })).toMatchObject([{ state: 'mended' }]);
  });

  it('names decisions that cannot be read, ingests that did not end, and what killed runs left', async () => {
    const stores = await filled();
    const { home, library } = stores;
    const job = { id: 'ingest:list.md', kind: 'ingest', startedAt: '2026-01-01', finishedAt: null, detail: '' };
    await library.writeJobs([{ ...job, status: 'running' }]);
    const [abandoned, recent] = [join(home, 'cache', 'old.part'), join(home, 'cache', 'new.part')];
    const decisions = decisionsPathAtHome('list.md', home);
    for (const file of [abandoned, recent, decisions]) {
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, '{\n"version": 1,\n');
    }
    await utimes(abandoned, 0, 0);
    expect(await examine(stores, { mend: false })).toMatchObject([
      { state: 'open', found: expect.stringMatching(/\.stemma\.json:3: not JSON/) },
      { state: 'note', found: expect.stringContaining('Consensus') },
      { state: 'note', found: expect.stringContaining(abandoned) },
    ]);
  });
});
