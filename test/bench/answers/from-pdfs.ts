/** The corpus' systems papers, ingested from their PDFs alone and measured against the bundled field's citations and labels. */
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { openStore } from '../../../graph/index.ts';
import type { Citation } from '../../../graph/model/citation.ts';
import { ingest, openLibrary, readListFile, type Stores, withPdfsRead } from '../../../ingest/index.ts';
import type { Field } from './field.ts';
import { readLines } from './files.ts';
import { findDescent } from './withheld.ts';

/** @returns null when the folder has no `gold.jsonl` */
export async function measurePdfs(field: Field, corpus: string) {
  const gold = readLines<{ file: string; group: string }>(corpus, 'gold.jsonl');
  if (gold === null) return null;
  const folder = await mkdtemp(join(tmpdir(), 'stemma-bench-'));
  const path = join(folder, 'stemma.db');
  const stores = { library: openLibrary({ path }), graph: await openStore(path) };
  try {
    for (const { file, group } of gold)
      if (group.startsWith('systems')) await symlink(resolve(corpus, file), join(folder, file));
    const ids = await ingestFolder(stores, folder, field);
    const expected = await mutualCitations(field, ids);
    const { citations } = stores.library.papers.connected([...ids.values()]);
    const found = new Set(citations.map(({ citing, cited }) => `${citing} ${cited}`));
    return {
      expected: expected.length,
      found: expected.filter(({ citing, cited }) => found.has(`${citing} ${cited}`)).length,
      metadata: await findDescent(stores.graph, 'metadata', expected),
      text: await findDescent(stores.graph, 'mentions', expected),
    };
  } finally {
    await stores.graph.close();
    stores.library.close();
    await rm(folder, { recursive: true });
  }
}

/** @returns the papers' ids by their ids in the bundled field, whose keys name the files */
async function ingestFolder(stores: Stores, folder: string, { idOf }: Field): Promise<Map<string, string>> {
  const list = await withPdfsRead(await readListFile(folder));
  await ingest(stores, { lists: [list], collections: [], sources: [] });
  return new Map(
    list.pdfs!.read.map(({ name, key }) => [
      idOf.get(basename(name, '.pdf')) ?? name,
      stores.library.papers.ofRecords([key])[0]!.id,
    ]),
  );
}

async function mutualCitations({ engine }: Field, ids: ReadonlyMap<string, string>): Promise<Citation[]> {
  const mutual: Citation[] = [];
  for (const [bundled, citing] of ids) {
    for (const citation of (await engine.store.neighbours(bundled, 'references', { limit: 1000 })).items) {
      const cited = ids.get(citation.cited);
      if (cited !== undefined) mutual.push({ ...citation, citing, cited });
    }
  }
  return mutual;
}
