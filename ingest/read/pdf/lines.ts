/** Joins the glyphs of a page into lines. The order of the content stream is kept: it is nearly always the reading order. */

export interface TextStyle {
  readonly size: number;
  /** Points from the top of the page. */
  readonly baseline: number;
  /** Quarter turns, counterclockwise. */
  readonly turns: number;
  /** As watermarks are. */
  readonly isDiagonal: boolean;
  /** Part of an included graphic (a form XObject), where it may be cropped away. */
  readonly isEmbedded: boolean;
}

export interface Glyph {
  readonly code: number;
  readonly left: number;
  readonly right: number;
  readonly style: TextStyle;
  /** A space precedes it. */
  readonly isSpaced: boolean;
}

export interface Line {
  /** A superscript is enclosed in ⟦ and ⟧; a wide gap is a tab. */
  readonly text: string;
  /** From 1. */
  readonly page: number;
  readonly left: number;
  readonly right: number;
  readonly baseline: number;
  /** The font size of most of its glyphs, and the largest of a letter. */
  readonly size: number;
  readonly maxSize: number;
  readonly turns: number;
  readonly isEmbedded: boolean;
}

export interface Page {
  readonly width: number;
  readonly height: number;
  readonly lines: readonly Line[];
}

/** PDFium's code for a hyphen at the end of a line, and TeX's ligatures in fonts without a Unicode map (OT1 and T1). */
const controlCodes: Readonly<Record<number, string>> = {
  ...{ 2: '-', 9: ' ', 21: '–', 22: '—' },
  ...{ 11: 'ff', 12: 'fi', 13: 'fl', 14: 'ffi', 15: 'ffl' },
  ...{ 27: 'ff', 28: 'fi', 29: 'fl', 30: 'ffi', 31: 'ffl' },
};
const combiningMarks = '\u0300\u0301\u0302\u0303\u0304\u0306\u0307\u0308\u030a\u030b\u030c\u0327\u0328';
const accents = new Map([...'`´ˆ˜¯˘˙¨˚˝ˇ¸˛'].map((accent, at) => [accent.charCodeAt(0), combiningMarks[at]!]));
/** Type 3 fonts report sizes below this, which say nothing. */
const minFontSize = 2;

export function toLines(glyphs: readonly Glyph[], page: number, width: number): Line[] {
  const rows: Glyph[][] = [];
  let last: Glyph | undefined;
  for (const glyph of glyphs) {
    if (glyph.style.isDiagonal) continue;
    const isAccent = accents.has(glyph.code);
    if (last === undefined || (!isAccent && startsLine(glyph, last, width))) rows.push([]);
    rows.at(-1)!.push(glyph);
    if (!isAccent) last = glyph;
  }
  return rows.map((row) => toLine(row, page)).filter(({ text }) => text !== '');
}

function startsLine(glyph: Glyph, last: Glyph, width: number): boolean {
  const size = Math.max(glyph.style.size, last.style.size);
  const em = size < minFontSize ? 10 : size;
  const gap = glyph.left - last.right;
  const crossesGutter = gap > 1.3 * em && last.right < width * 0.51 && glyph.left > width * 0.49;
  const isShifted = Math.abs(glyph.style.baseline - last.style.baseline) > 0.65 * em;
  // Superscripts are never that much smaller.
  const isUnrelated = size > 16 && size > 2.5 * Math.min(glyph.style.size, last.style.size);
  return (
    isShifted ||
    isUnrelated ||
    crossesGutter ||
    gap < -3 * em ||
    glyph.style.turns !== last.style.turns ||
    glyph.style.isEmbedded !== last.style.isEmbedded
  );
}

function toLine(row: readonly Glyph[], page: number): Line {
  const { size: stated, baseline, turns, isEmbedded } = mainStyle(row);
  const isSized = stated >= minFontSize;
  const size = isSized ? stated : (2.1 * row.reduce((sum, { left, right }) => sum + right - left, 0)) / row.length;
  let maxSize = size;
  let right = 0;
  for (const glyph of row) {
    if (glyph.code > 64 && glyph.code < 91) maxSize = Math.max(maxSize, glyph.style.size);
    right = Math.max(right, glyph.right);
  }
  return {
    text: textOf(row, size, baseline),
    page,
    left: row[0]!.left,
    right,
    baseline,
    size,
    maxSize,
    turns,
    isEmbedded,
  };
}

/** The style at the upper quartile of sizes, so that a long superscript does not count as the line's own size. */
function mainStyle(row: readonly Glyph[]): TextStyle {
  const { style } = row[row.length >> 1]!;
  if (row.every((glyph) => glyph.style.size <= style.size)) return style;
  return row.toSorted((a, b) => b.style.size - a.style.size)[row.length >> 2]!.style;
}

function textOf(row: readonly Glyph[], size: number, baseline: number): string {
  const accented = placeAccents(row);
  const parts: string[] = [];
  let last: Glyph | undefined;
  let wasRaised = false;
  for (const glyph of row) {
    const letter = accented?.get(glyph) ?? letterOf(glyph.code);
    if (letter === '') continue;
    const isRaised = glyph.style.size < 0.87 * size && baseline - glyph.style.baseline > 0.15 * size;
    const gap = last === undefined ? 0 : (glyph.left - last.right) / size;
    const isSpaced = glyph.isSpaced && (accented === null || gap > 0.05);
    if (wasRaised && !isRaised) parts.push('⟧');
    if (gap > 0.95) parts.push('\t');
    else if (isSpaced || gap > (glyph.style.size < minFontSize ? 0.3 : glyph.style === last?.style ? 0.2 : 0.12))
      parts.push(' ');
    if (isRaised && !wasRaised) parts.push('⟦');
    parts.push(letter);
    wasRaised = isRaised;
    last = glyph;
  }
  if (wasRaised) parts.push('⟧');
  return parts
    .join('')
    .replace(/-?\u00ad-?/g, '-')
    .replace(/--$/, '-')
    .replace(/ {2,}/g, ' ')
    .trim()
    .normalize('NFC');
}

/** TeX draws an accent as a glyph of its own, anywhere in the line. Maps the letter under it to both, and the accent to nothing. */
function placeAccents(row: readonly Glyph[]): Map<Glyph, string> | null {
  let placed: Map<Glyph, string> | null = null;
  for (const accent of row) {
    const mark = accents.get(accent.code);
    if (mark === undefined) continue;
    const middle = (accent.left + accent.right) / 2;
    const base = row.find(({ code, left, right }) => !accents.has(code) && left < middle && middle < right);
    if (base === undefined) continue;
    placed ??= new Map();
    placed.set(accent, '').set(base, letterOf(base.code).replace('ı', 'i') + mark);
  }
  return placed;
}

function letterOf(code: number): string {
  if (code < 32) return controlCodes[code] ?? '';
  if (code < 127) return String.fromCharCode(code);
  // Adobe's private codes for small capitals and old-style figures.
  if (code > 0xf720 && code < 0xf77b) return String.fromCharCode(code - 0xf700);
  const letter = code > 0x10ffff ? '' : String.fromCodePoint(code);
  if (/[\p{Cc}\p{Co}\u200b-\u200f\u2060\ufeff\ufffe\uffff⟦⟧]/u.test(letter)) return '';
  if (/[‐‑]/.test(letter)) return '-';
  return /[\sﬀ-ﬆ０-９［］（），．]/.test(letter) ? letter.normalize('NFKC') : letter;
}

/** The text without the marks of superscripts and gaps. */
export function plain(text: string): string {
  return text.replace(/[⟦⟧]/g, '').replace(/\s+/g, ' ').trim();
}

/** Whether `line` is lower than `above` in the same column. */
export function isBelow(line: Line, above: Line): boolean {
  const overlaps = line.left < above.right + 2 * line.size && line.right > above.left - 2 * line.size;
  return line.page === above.page && line.baseline > above.baseline && overlaps;
}

/** The median font size of the text. */
export function usualSize(lines: readonly Line[]): number {
  let left = lines.reduce((sum, { text }) => sum + text.length, 0) / 2;
  return lines.toSorted((a, b) => a.size - b.size).find(({ text }) => (left -= text.length) <= 0)?.size ?? 10;
}
