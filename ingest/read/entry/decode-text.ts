/** Bytes of a bibliography or list as text; binary and oversized files are refused. */

import { StemmaError } from '../../../graph/model/errors.ts';
import { checkListSize, maxListBytes } from '../../../graph/model/input-limits.ts';
import { FileDecoder } from './encoding.ts';
import { checkListText, refuseBinary } from './list-text.ts';

export interface DecodedText {
  readonly text: string;
  readonly encoding: string;
}

const headLength = 1000;

/** @throws StemmaError `bad-input` for a binary file, `too-large` beyond `maxListBytes` bytes */
export function decodeText(
  content: Uint8Array,
  name: string,
  { charset = null }: { charset?: string | null } = {},
): DecodedText {
  checkListSize(name, content.length);
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.byteLength);
  refuseBinary(bytes.toString('latin1', 0, 16), name);
  const decoder = new FileDecoder(bytes, charset);
  const text = decoder.decode(bytes);
  // Any bytes are text in an old encoding; control characters show that they are not.
  const controls = text.slice(0, headLength).replace(/\P{Cc}|\s/gu, '');
  if (decoder.encoding !== 'utf-8' && controls.length > 2)
    throw new StemmaError('bad-input', `${name} is not a text file.`, { hint: 'Give the list as text, in UTF-8.' });
  return { text, encoding: decoder.encoding };
}

/**
 * A bibliography's text without byte order mark, with `\n` line ends.
 * @throws StemmaError `bad-input` for binary content, `too-large` beyond `maxListBytes`
 */
export function checkBibliographyText(text: string, name: string): string {
  checkListSize(name, text.length);
  // A lone carriage return ends a line only in the files of old Macs, which have nothing else.
  const lone = text.includes('\n') ? '' : '\n';
  const clean = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, (end) => (end === '\r' ? lone : '\n'));
  // Signatures of binary files stand at the beginning, NUL anywhere.
  checkListText(clean.slice(0, headLength).replace(/^[ \t>*+-]+/gm, ''), name, maxListBytes);
  const nul = clean.indexOf('\u0000');
  if (nul >= 0) {
    const line = clean.slice(0, nul).split('\n').length;
    throw new StemmaError('bad-input', `${name}, line ${line}: a NUL character; this is a binary file, not a list.`);
  }
  return clean;
}
