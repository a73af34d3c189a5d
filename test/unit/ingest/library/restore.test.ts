import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { restoreLibrary } from '../../../../ingest/library/backup/backup.ts';
import { openLibrary } from '../../../../ingest/library/open-library.ts';
import { temporaryFolder } from '../../../support/temporary-store.ts';

it.each([1, 3])('has a graph filled anew that followed a lost library for %i more changes', async (changes) => {
  const folder = await temporaryFolder();
  const backup = join(folder, 'backup.db');
  const lost = openLibrary({ path: join(folder, 'lost.db') });
  lost.copyInto(backup);
  for (let i = 0; i < changes; i++) await lost.transaction(async ({ notes }) => notes.note({ lists: ['later'] }));
  const followed = lost.notes.state();
  lost.close();

  const path = join(folder, 'stemma.db');
  await restoreLibrary(path, backup, new Date());
  const restored = openLibrary({ path });
  onTestFinished(() => restored.close());
  expect(restored.notes.state().library).toBe(followed.library);
  expect(restored.notes.since(followed.change)).toBeNull();
});
