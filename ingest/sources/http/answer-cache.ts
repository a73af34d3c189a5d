/**
 * Raw answers on disk, so that a second run asks nothing and a better mapping costs no requests. One compressed file an
 * answer, named by a hash of the request without anything of who asked; written beside and renamed, so that a killed run
 * leaves no half file. A damaged file counts as absent. Calls are synchronous, since a trip through the thread pool costs
 * more than such a small file.
 */

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { writeWholeSync } from '../../../graph/files/write-whole.ts';
import { StemmaError } from '../../../graph/model/errors.ts';

export interface CachedAnswer {
  readonly status: number;
  /** Milliseconds since 1970. */
  readonly fetchedAt: number;
  readonly body: string;
}

export interface AnswerCache {
  /** @param source one of ours, names a folder */
  read(source: string, key: string): Promise<CachedAnswer | undefined>;
  write(source: string, key: string, answer: CachedAnswer): Promise<void>;
}

/** Answers of this age are removed; only offline runs would still take them. */
const longestKeptMs = 180 * 24 * 3600 * 1000;

/** A cache in this folder, which is made when it is first written to. */
export function diskCache(folder: string): AnswerCache {
  const swept = new Set<string>();
  const fileOf = (source: string, key: string) => join(folder, source, key.slice(0, 2), `${key}.json.gz`);
  return {
    async read(source, key) {
      const file = fileOf(source, key);
      // Far cheaper than the error of a failed read.
      if (!existsSync(file)) return undefined;
      try {
        return asAnswer(JSON.parse(gunzipSync(readFileSync(file)).toString('utf8')));
      } catch {
        return undefined;
      }
    },
    async write(source, key, answer) {
      const file = fileOf(source, key);
      try {
        writeWholeSync(file, gzipSync(JSON.stringify(answer)));
        if (swept.has(dirname(file))) return;
        swept.add(dirname(file));
        removeOld(dirname(file), answer.fetchedAt - longestKeptMs);
      } catch (cause) {
        throw new StemmaError('store-unavailable', `Answers cannot be kept in ${folder}: ${(cause as Error).message}`, {
          hint: 'Free some space, or set STEMMA_HOME to a folder that can be written to.',
          cause,
        });
      }
    },
  };
}

/** A folder at a time, when it is written to anyway, so that no run reads the whole cache. */
function removeOld(folder: string, before: number): void {
  for (const name of readdirSync(folder)) {
    const file = join(folder, name);
    // Another process may have removed it.
    const mtimeMs = statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? before;
    if (mtimeMs < before) rmSync(file, { force: true });
  }
}

function asAnswer(value: unknown): CachedAnswer | undefined {
  const { status, fetchedAt, body } = value as Partial<CachedAnswer>;
  if (typeof status !== 'number' || typeof fetchedAt !== 'number' || typeof body !== 'string') return undefined;
  return { status, fetchedAt, body };
}
