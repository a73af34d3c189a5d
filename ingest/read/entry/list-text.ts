/**
 * From bytes to text that a parser may be given: the encoding is checked, what is no text is refused by name, and the
 * size is bounded before the parser runs.
 */
import { StemmaError } from '../../../graph/model/errors.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import { lineCounter } from './line-counter.ts';

/**
 * Characters. remark takes about 5 s and 400 MB for a megabyte of dense list (measured on 2 cores), four times that in
 * the worst case; the largest curated lists have half a megabyte.
 */
export const longestList = 2_000_000;
/** Nesting beyond this is no list that a person wrote; remark's time grows with its square. */
export const deepestNesting = 200;

const signatures: readonly (readonly [prefix: string, what: string])[] = [
  ['%PDF-', 'a PDF file'],
  ['PK\u0003\u0004', 'a ZIP archive, but no complete .xlsx or .docx file'],
  ['\u00d0\u00cf\u0011\u00e0', 'an old or password-protected Office file; save it as .xlsx or .docx without password'],
  ['{\\rtf', 'an RTF document; save it as .docx'],
  ['\u001f\u008b', 'a gzip archive'],
  ['\u0089PNG', 'a PNG image'],
  ['\u00ff\u00d8\u00ff', 'a JPEG image'],
  ['SQLite format 3', 'an SQLite database; to read a Zotero library, start Zotero and ingest "zotero:"'],
  ['\u007fELF', 'a program'],
];

/** @param head the first characters, or the first bytes as Latin-1 */
export function refuseBinary(head: string, name: string): void {
  const known = signatures.find(([prefix]) => head.startsWith(prefix));
  if (known !== undefined) throw notText(name, `it is ${known[1]}`);
}

/**
 * Checks text before it is parsed and returns it without byte order mark and with `\n` line ends.
 * @throws StemmaError `bad-input` for binary content or absurd nesting, `too-large` beyond `limit` characters.
 */
export function checkListText(text: string, name: string, limit: number): string {
  if (text.length > limit) throw tooLarge(name, text.length, 'characters', limit);
  refuseBinary(text, name);
  const nul = text.indexOf('\u0000');
  if (nul >= 0) throw notText(name, `line ${lineCounter(text)(nul)} contains a NUL character, so it is a binary file`);
  if (replacementShare(text) > 0.01) throw notText(name, 'it is not valid UTF-8');
  const clean = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  refuseAbsurdNesting(clean, name);
  refuseDenseMarkup(clean, name, maxMarksInLine);
  return clean;
}

/** Signs that may open a tag, a link or emphasis. The parsers keep about a kilobyte for each; real lists have one in 25 characters. */
const maxMarks = 200_000;
const maxMarksInLine = 20_000;

/** @throws StemmaError `too-large` before a parser spends time and memory on the text */
export function refuseDenseMarkup(text: string, name: string, maxInLine = maxMarks): void {
  let [line, inLine, inAll] = [1, 0, 0];
  for (const [sign] of text.matchAll(/[<[*`\n]/g)) {
    if (sign === '\n') [line, inLine] = [line + 1, 0];
    else if (++inAll > maxMarks || ++inLine > maxInLine) {
      const [limit, unit] = inAll > maxMarks ? [maxMarks, 'list'] : [maxInLine, 'line'];
      throw new StemmaError(
        'too-large',
        `${name}, line ${line}: a ${unit} may have at most ${printNumber(limit)} markup signs (< [ * \`).`,
        { hint: `Split the ${unit}.` },
      );
    }
  }
}

function refuseAbsurdNesting(text: string, name: string): void {
  let start = 0;
  for (let line = 1; start < text.length; line++) {
    const end = text.indexOf('\n', start);
    const stop = end < 0 ? text.length : end;
    if (nesting(text, start, stop) > deepestNesting) {
      throw new StemmaError('bad-input', `${name}, line ${line}: nested more than ${deepestNesting} levels deep`, {
        hint: 'Flatten the list; this is hardly what its author meant.',
      });
    }
    start = stop + 1;
  }
}

/** Containers that a line can open: its markers, and a level for every two columns before a marker. */
function nesting(text: string, start: number, stop: number): number {
  let columns = 0;
  let markers = 0;
  let at = start;
  for (; at < stop; at++) {
    const char = text[at]!;
    if (char === ' ' || char === '\t') columns++;
    else if (char === '>') markers++;
    else if ((char === '-' || char === '*' || char === '+') && /^\s?$/.test(text[at + 1] ?? '')) markers++;
    else break;
  }
  if (markers === 0) return 0;
  // Nothing but dashes or stars is a rule.
  if (at === stop && /^[-\s]*$|^[*\s]*$/.test(text.slice(start, stop))) return 0;
  return columns === 0 && text[start] !== '>' ? 0 : markers + Math.max(0, columns - markers) / 2;
}

function replacementShare(text: string): number {
  if (!text.includes('\uFFFD')) return 0;
  return (text.split('\uFFFD').length - 1) / text.length;
}

function notText(name: string, what: string): StemmaError {
  return new StemmaError('bad-input', `${name} is not a list: ${what}`, {
    hint: 'stemma ingest --help names the formats that are read.',
  });
}

function tooLarge(name: string, size: number, unit: string, limit = longestList): StemmaError {
  return new StemmaError('too-large', `${name} has ${size} ${unit}; a list may have at most ${limit} characters`, {
    hint: 'Split the list into several files.',
  });
}
