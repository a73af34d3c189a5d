/** The text of a list as it is stored. A long one, such as a database export, is compressed to a third. */
import { deflateSync, inflateSync } from 'node:zlib';
import { StemmaError } from '../../../graph/model/errors.ts';

/** Begins a compressed text, which follows in base64. A text that begins so itself is always compressed. */
const compressedMark = '\u0001zlib:';
/** In characters. */
const longFrom = 300_000;

export function toStoredText(text: string): string {
  const whole = text.replaceAll('\0', '');
  if (whole.length < longFrom && !whole.startsWith(compressedMark)) return whole;
  return compressedMark + deflateSync(whole, { level: 4 }).toString('base64');
}

/** @throws StemmaError `store-damaged` */
export function fromStoredText(stored: string, list: string): string {
  if (!stored.startsWith(compressedMark)) return stored;
  try {
    return inflateSync(Buffer.from(stored.slice(compressedMark.length), 'base64')).toString();
  } catch (cause) {
    throw new StemmaError('store-damaged', `The stored text of the list "${list}" is damaged.`, {
      hint: 'Ingest the list again, or restore a backup with stemma restore FILE.',
      cause,
    });
  }
}
