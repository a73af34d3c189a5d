/** A slice of the OpenAlex snapshot into the library: what is wanted by name and year, or what lies near a reading list. */
import { hash } from 'node:crypto';
import { StemmaError } from '../../../graph/model/errors.ts';
import type { Stores } from '../../library/stores.ts';
import { type ImportOptions, importGraph } from './import-graph.ts';
import { readSnapshot, snapshotParts, type WantedWorks, workNumber, worksNear } from './openalex-snapshot.ts';
import type { ImportReport } from './store-staged.ts';

export interface SnapshotSlice extends Omit<WantedWorks, 'near'> {
  /** Id of a reading list in the library: only papers near its papers are wanted. */
  readonly like?: string;
  /** How many citations away from them; default 1. */
  readonly steps?: number;
}

/** @throws StemmaError `not-found` for a file or list, `bad-input` naming file and line, or when no work is wanted */
export async function importSnapshot(
  stores: Stores,
  paths: readonly string[],
  { like, steps = 1, ...wanted }: SnapshotSlice,
  options: Pick<ImportOptions, 'onProgress'> = {},
): Promise<ImportReport> {
  // Folders are named by date. The newest comes first, so that its version of a work counts.
  const parts = (await Promise.all(paths.map(snapshotParts))).flat().sort().reverse();
  const onPart = (file: number, files: number) => options.onProgress?.({ step: 'search', file, files });
  const near = like === undefined ? undefined : await worksNear(parts, await papersOfList(stores, like), steps, onPart);
  const read = readSnapshot({ ...wanted, ...(near === undefined ? {} : { near }) }, new Date().getFullYear());
  const key = JSON.stringify([wanted, near && hash('sha256', new Uint8Array(Float64Array.from(near).buffer))]);
  return importGraph(stores, parts, { ...options, name: 'openalex', slice: { read, key } });
}

async function papersOfList({ library, graph }: Stores, list: string) {
  const entries = library.lists.find(list)?.entries;
  if (entries === undefined) {
    const ids = library.lists.all().map(({ id }) => id);
    throw new StemmaError('not-found', `There is no list ${list}.`, {
      hint: ids.length === 0 ? 'Add it first: stemma ingest LIST' : `Lists: ${ids.join(', ')}.`,
    });
  }
  const papers = [...(await graph.papers([...new Set(entries.flatMap((entry) => entry.papers))])).values()];
  const known = papers.map(({ identifiers }) => identifiers);
  return {
    works: new Set(known.flatMap(({ openalex }) => workNumber(openalex) ?? [])),
    dois: new Set(known.flatMap(({ doi }) => doi ?? [])),
  };
}
