/** Translates errors of SQLite into errors that say what to do. */
import { type ErrorCode, StemmaError } from '../model/errors.ts';

interface Explanation {
  readonly code: ErrorCode;
  readonly what: (location: string) => string;
  readonly hint: string;
}

const explanations: readonly (readonly [RegExp, Explanation])[] = [
  [
    /^SQLITE_(BUSY|LOCKED)/,
    {
      code: 'store-busy',
      what: (location) => `The store ${location} is locked by another process.`,
      hint: 'Wait until the other command has finished, then try again.',
    },
  ],
  [
    /^SQLITE_FULL/,
    {
      code: 'store-unavailable',
      what: (location) => `The disk of ${location} is full; this step was not written.`,
      hint: 'Make room, or set STEMMA_HOME to a folder on another disk.',
    },
  ],
  [
    /^SQLITE_(READONLY|PERM|AUTH)/,
    {
      code: 'store-unavailable',
      what: (location) => `No permission to write to the store ${location}.`,
      hint: 'Its folder must be writable too. Set STEMMA_HOME to a folder that is.',
    },
  ],
  [
    /^SQLITE_CANTOPEN/,
    {
      code: 'store-unavailable',
      what: (location) => `The store ${location} cannot be opened.`,
      hint: 'Its folder must exist and be writable. Set STEMMA_HOME to one that is.',
    },
  ],
  [
    /^SQLITE_IOERR/,
    {
      code: 'store-unavailable',
      what: (location) => `Disk error while reading or writing ${location}.`,
      hint: 'Check the disk and its free space, then try again.',
    },
  ],
  [
    /^SQLITE_(CORRUPT|NOTADB|FORMAT)/,
    {
      code: 'store-damaged',
      what: (location) => `The file ${location} is damaged or not a Stemma store; it was left as it is.`,
      hint: 'stemma restore FILE replaces a damaged library with a backup. Without one, set STEMMA_HOME to a new folder and ingest the lists again.',
    },
  ],
];

/** Turns expected errors of the driver into a StemmaError; returns others, which are bugs, unchanged. */
export function translateError(error: unknown, location: string): unknown {
  if (!(error instanceof Error) || error instanceof StemmaError) return error;
  const found = explanations.find(([pattern]) => pattern.test(codeOf(error)));
  if (found === undefined) return error;
  const { code, what, hint } = found[1];
  return new StemmaError(code, what(location), { hint, cause: error });
}

export function isBusy(error: unknown): boolean {
  return error instanceof Error && /^SQLITE_BUSY/.test(codeOf(error));
}

/** For a file that cannot be opened the driver has an error of its own, with SQLite's number in its message only. */
function codeOf(error: Error): string {
  if (error.message.startsWith('ConnectionFailed')) return 'SQLITE_CANTOPEN';
  // The driver has no name for some extended codes, such as that of a read-only folder; their low byte is 8.
  if ('rawCode' in error && Number(error.rawCode) % 256 === 8) return 'SQLITE_READONLY';
  return 'code' in error && typeof error.code === 'string' ? error.code : '';
}
