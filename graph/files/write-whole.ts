/** The atomic file writer: readers see the old content or the new, never a part. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { StemmaError } from '../model/errors.ts';

/**
 * Replaces a file, and creates its folder if needed. A failure leaves the file unchanged.
 * @param options.flush false for caches, which need not survive a power failure
 * @throws StemmaError `store-unavailable`
 */
export async function writeWhole(
  path: string,
  content: string | Uint8Array | Iterable<Uint8Array>,
  { flush = true }: { readonly flush?: boolean } = {},
): Promise<void> {
  const draft = draftOf(path);
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(draft, content, { flush });
    await rename(draft, path);
  } catch (cause) {
    await rm(draft, { force: true }).catch(() => undefined);
    throw notWritten(path, cause);
  }
}

/** The same without flushing, for small cache files: a trip through the thread pool costs more than writing them. */
export function writeWholeSync(path: string, content: string | Uint8Array): void {
  const draft = draftOf(path);
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(draft, content);
    renameSync(draft, path);
  } catch (cause) {
    if (existsSync(draft)) rmSync(draft);
    throw notWritten(path, cause);
  }
}

function draftOf(path: string): string {
  return join(dirname(path), `.${basename(path)}.${randomUUID().slice(0, 8)}.tmp`);
}

function notWritten(path: string, cause: unknown): StemmaError {
  const { code, message } = cause as NodeJS.ErrnoException;
  return new StemmaError('store-unavailable', `${path} cannot be written (${code ?? message}).`, { cause });
}
