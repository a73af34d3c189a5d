import { StemmaError } from '../model/errors.ts';

/** Throws the error for a file that the user named and that could not be opened or read. */
export function throwUnreadable(path: string, cause: unknown): never {
  const { code, message } = cause as NodeJS.ErrnoException;
  if (code === 'ENOENT') throw new StemmaError('not-found', `There is no file ${path}.`, { cause });
  if (code === 'EISDIR') throw new StemmaError('bad-input', `${path} is a folder; expected a file.`, { cause });
  throw new StemmaError('bad-input', `${path} cannot be read (${code ?? message}).`, { cause });
}
