/** The atomic file writer: readers see the old content or the new, never a part. */
import { randomUUID } from 'node:crypto';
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
  const draft = join(dirname(path), `.${basename(path)}.${randomUUID().slice(0, 8)}.tmp`);
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(draft, content, { flush });
    await rename(draft, path);
  } catch (cause) {
    await rm(draft, { force: true }).catch(() => undefined);
    const { code, message } = cause as NodeJS.ErrnoException;
    throw new StemmaError('store-unavailable', `${path} cannot be written (${code ?? message}).`, { cause });
  }
}
