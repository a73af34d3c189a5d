/** How large a list and the parts of its records may be, on every way in. `docs/limits.md` has all limits. */
import { StemmaError } from './errors.ts';
import { printNumber } from './print-number.ts';

/** About 40,000 entries with abstracts. */
export const maxListBytes = 50_000_000;
/** Files that the server ingests in one job. */
export const maxFilesInJob = 20;

/** @throws StemmaError `too-large` */
export function checkListSize(name: string, bytes: number): void {
  if (bytes <= maxListBytes) return;
  const message = `${name} is larger than the limit of ${maxListBytes / 1e6} MB for a list.`;
  throw new StemmaError('too-large', message, { hint: 'Split it into several files.' });
}

/** In characters. The 5,000 authors of a physics paper take a tenth of a field. */
const maxLengths = { title: 10_000, field: 2_000_000 };

/** @param where file and line @throws StemmaError `too-large` */
export function checkLength(part: keyof typeof maxLengths, value: unknown, where: string): void {
  if (typeof value !== 'string' || value.length <= maxLengths[part]) return;
  const [length, limit] = [value.length, maxLengths[part]].map(printNumber);
  throw new StemmaError('too-large', `${where}: a ${part} has ${length} characters; the limit is ${limit}.`, {
    hint: 'Look for a quotation mark or brace that is not closed.',
  });
}
