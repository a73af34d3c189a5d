/**
 * Keeps the held graph in a file beside the database, so that a start need not read the whole store. The file is only a cache: one
 * that is damaged or does not fit the store is ignored and replaced.
 */
import { createHash } from 'node:crypto';
import { open, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { writeWhole } from '../../files/write-whole.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { HeldGraph } from './held-graph.ts';
import { encodeSnapshot, openSnapshot } from './snapshot-bytes.ts';

export interface SnapshotFile {
  /** Returns what was last written for this store. It may be older than the store. */
  read(): Promise<HeldGraph | undefined>;
  /** Writes in the background; a failure is a warning. */
  write(held: HeldGraph): void;
  /** Resolves when nothing is being written. */
  settled(): Promise<void>;
}

/** Raise this with each change to the shape of `HeldGraph`, or to how its words, names and hashes are made. */
const format = 22;
/** Temporary files older than this were left by a killed process. */
const abandonedMs = 3_600_000;

export function openSnapshotFile(
  store: GraphStore,
  folder: string,
  onWarning: (message: string) => void,
): SnapshotFile {
  const name = `${fingerprint(store)}.snapshot`;
  const file = join(folder, name);
  let writing: Promise<void> = Promise.resolve();

  async function save(held: HeldGraph): Promise<void> {
    try {
      const parts = encodeSnapshot({ stamp: name, held }, format);
      await writeWhole(file, parts, { flush: false });
      const drafts = (await readdir(folder)).filter((other) => other.includes(name) && other.endsWith('.tmp'));
      for (const draft of drafts) await removeAbandoned(join(folder, draft));
    } catch (error) {
      onWarning(
        `The snapshot ${file} could not be written: ${messageOf((error as Error).cause ?? error)}. The next start will take longer.`,
      );
    }
  }

  return {
    async read() {
      const bytes = await readIfThere(file, onWarning);
      if (bytes === undefined) return undefined;
      const opened = openSnapshot<{ stamp: string; held: HeldGraph }>(bytes, format);
      if (opened.ok) return opened.value.stamp === name ? opened.value.held : undefined;
      if (opened.reason !== undefined) onWarning(`The snapshot ${file} is ignored: ${opened.reason}.`);
      return undefined;
    },
    write(held) {
      // Write one after the other, so that the latest wins.
      writing = writing.then(() => save(held));
    },
    settled: () => writing,
  };
}

/** Two stores never share a file, even in one folder. */
function fingerprint(store: GraphStore): string {
  return createHash('sha256').update(`${store.kind} ${store.location}`).digest('hex').slice(0, 24);
}

async function removeAbandoned(file: string): Promise<void> {
  const age = await stat(file).then(
    ({ mtimeMs }) => Date.now() - mtimeMs,
    () => 0,
  );
  if (age > abandonedMs) await rm(file, { force: true });
}

async function readIfThere(file: string, onWarning: (message: string) => void): Promise<ArrayBuffer | undefined> {
  try {
    return await readWhole(file);
  } catch (error) {
    const isAbsent = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    if (!isAbsent) onWarning(`The snapshot ${file} cannot be read: ${messageOf(error)}.`);
    return undefined;
  }
}

/** Reads in large pieces: `readFile` takes small ones and refuses files above 2 GB. */
async function readWhole(file: string): Promise<ArrayBuffer> {
  const handle = await open(file);
  try {
    const bytes = new ArrayBuffer((await handle.stat()).size);
    for (let at = 0, read = 1; at < bytes.byteLength && read > 0; at += read) {
      read = (await handle.read(new Uint8Array(bytes, at, Math.min(2 ** 28, bytes.byteLength - at)))).bytesRead;
    }
    return bytes;
  } finally {
    await handle.close();
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
