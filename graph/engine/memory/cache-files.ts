/**
 * Keeps what takes long to compute in files beside the database: the snapshot of the held graph, and clusters. They are only a
 * cache: an entry that is damaged, or was made by other code or from other data, is ignored and replaced.
 */
import { hash } from 'node:crypto';
import { open, readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { writeWhole } from '../../files/write-whole.ts';
import { messageOf } from '../../model/errors.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { encodeSnapshot, openSnapshot } from './snapshot-bytes.ts';

export interface CacheEntry {
  readonly kind: 'snapshot' | 'clusters';
  /** Tells entries of one kind apart. */
  readonly question?: string;
  /** Names the data that the entry was made from. An entry for other data replaces it. */
  readonly data?: string;
}

export interface CacheFiles {
  read<T>(entry: CacheEntry): Promise<T | undefined>;
  /** Writes in the background; a failure is a warning. */
  write(entry: CacheEntry, value: unknown): void;
  /** Resolves when nothing is being written. */
  settled(): Promise<void>;
}

/** `bundle.mjs` sets this to a hash of the sources, so that no build uses the entries of another. */
declare const STEMMA_BUILD: number | undefined;
const build = typeof STEMMA_BUILD === 'undefined' ? 0 : STEMMA_BUILD;

const cacheFile = /^\.?[0-9a-f]{24}(?:-[0-9a-f]{24})?\.(?:snapshot|clusters)(?:\.\w+\.tmp)?$/;
const maxEntries = 8;
const hour = 3_600_000;
/** Older temporary files were left by a killed process. Other stores' files are made again if they are still wanted. */
const maxAge = { temporary: hour, otherStore: 30 * 24 * hour } as const;

export function isCacheFile(name: string): boolean {
  return cacheFile.test(name);
}

export function openCacheFiles(store: GraphStore, folder: string, onWarning: (message: string) => void): CacheFiles {
  // A database in this folder keeps its cache when the folder is copied or renamed.
  const place = dirname(store.location) === resolve(folder) ? basename(store.location) : store.location;
  const owner = shortHash(`${store.kind} ${place}`);
  const nameOf = ({ kind, question }: CacheEntry): string =>
    `${owner}${question === undefined ? '' : `-${shortHash(question)}`}.${kind}`;
  const stampOf = (entry: CacheEntry): string => `${nameOf(entry)} ${entry.data ?? ''}`;
  let writing: Promise<void> = Promise.resolve();

  async function save(entry: CacheEntry, value: unknown): Promise<void> {
    const file = join(folder, nameOf(entry));
    try {
      await writeWhole(file, encodeSnapshot({ stamp: stampOf(entry), value }, build), { flush: false });
      await prune(folder, owner);
    } catch (error) {
      const reason = messageOf((error as Error).cause ?? error);
      onWarning(`The cache file ${file} could not be written: ${reason}. The next start will take longer.`);
    }
  }

  return {
    async read<T>(entry: CacheEntry) {
      const file = join(folder, nameOf(entry));
      const bytes = await readIfThere(file, onWarning);
      if (bytes === undefined) return undefined;
      const opened = openSnapshot<{ stamp: string; value: T }>(bytes, build);
      if (opened.ok) return opened.value.stamp === stampOf(entry) ? opened.value.value : undefined;
      if (opened.reason !== undefined) onWarning(`The cache file ${file} is ignored: ${opened.reason}.`);
      return undefined;
    },
    write(entry, value) {
      // Write one after the other, so that the latest wins.
      writing = writing.then(() => save(entry, value));
    },
    settled: () => writing,
  };
}

function shortHash(text: string): string {
  return hash('sha256', text).slice(0, 24);
}

/** Keeps the owner's snapshot and its newest other entries. */
async function prune(folder: string, owner: string): Promise<void> {
  const names = (await readdir(folder)).filter((name) => isCacheFile(name) && name !== `${owner}.snapshot`);
  const files = await Promise.all(
    names.map(async (name) => {
      const written = await stat(join(folder, name)).catch(() => undefined);
      return { name, age: Date.now() - (written?.mtimeMs ?? Date.now()) };
    }),
  );
  let own = 0;
  for (const { name, age } of files.sort((a, b) => a.age - b.age)) {
    const isUnused = name.startsWith(owner)
      ? ++own > maxEntries
      : age > maxAge[name.endsWith('.tmp') ? 'temporary' : 'otherStore'];
    if (isUnused) await rm(join(folder, name), { force: true });
  }
}

async function readIfThere(file: string, onWarning: (message: string) => void): Promise<ArrayBuffer | undefined> {
  try {
    return await readWhole(file);
  } catch (error) {
    const isAbsent = (error as NodeJS.ErrnoException).code === 'ENOENT';
    if (!isAbsent) onWarning(`The cache file ${file} cannot be read: ${messageOf(error)}.`);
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
