/** An Excel workbook as tab-separated text. Each row keeps its number as its line; its links follow in a last column. */

import { StemmaError } from '../../../graph/model/errors.ts';
import { maxListBytes } from '../../../graph/model/input-limits.ts';
import { select, textOf, type XmlElement } from '../entry/xml.ts';
import { serialDate } from '../records/dates.ts';
import { maxColumns } from '../table/delimited.ts';
import { sheetMark } from '../table/table.ts';
import { type OfficePackage, openPackage } from './package.ts';

interface Workbook {
  readonly file: string;
  readonly parts: OfficePackage;
  readonly strings: readonly string[];
  /** By style number. */
  readonly isDateStyle: readonly boolean[];
  /** Days to add to a date: workbooks of old Macs count from 1904. */
  readonly epoch: number;
  /** Counts characters of the result: one shared string can fill a million cells. @throws StemmaError `too-large` */
  grow(length: number): void;
}

interface SheetRow {
  readonly cells: string[];
  readonly links: string[];
}

const workbookPart = 'xl/workbook.xml';

export async function workbookText(bytes: Buffer, file: string): Promise<string> {
  const book = await openWorkbook(bytes, file);
  const targets = await book.parts.relations(workbookPart);
  const sheets: { name: string; text: string }[] = [];
  for (const sheet of await book.parts.map(workbookPart, ['sheet'], ({ attributes }) => attributes)) {
    if (/hidden/i.test(sheet.state ?? '')) continue;
    const text = sheetText(await readSheet(book, targets.get(sheet['r:id']) ?? ''), book);
    if (text !== '') sheets.push({ name: oneLine(sheet.name ?? ''), text });
  }
  return sheets.length === 1
    ? sheets[0]!.text
    : sheets.map(({ name, text }) => `${sheetMark}${name}\n${text}\n`).join('');
}

async function openWorkbook(bytes: Buffer, file: string): Promise<Workbook> {
  const parts = await openPackage(bytes, file);
  const [is1904] = await parts.map(workbookPart, ['workbookPr'], ({ attributes }) =>
    /1|true/.test(attributes.date1904 ?? ''),
  );
  const [isDateStyle = []] = await parts.map('xl/styles.xml', ['styleSheet'], dateStyles);
  const strings = await parts.map('xl/sharedStrings.xml', ['si'], richText);
  let size = 0;
  const grow = (length: number) => {
    size += length;
    if (size > maxListBytes)
      throw new StemmaError('too-large', `${file} holds more than the limit of ${maxListBytes / 1e6} MB of text.`);
  };
  return { file, parts, strings, isDateStyle, epoch: is1904 ? 1462 : 0, grow };
}

/** Formats 14 to 17 and 22 are the built-in dates. */
function dateStyles(styles: XmlElement): boolean[] {
  const own = select(styles, 'numFmts/numFmt').filter(({ attributes }) => /yy/i.test(attributes.formatCode ?? ''));
  const dates = new Set(['14', '15', '16', '17', '22', ...own.map(({ attributes }) => attributes.numFmtId)]);
  return select(styles, 'cellXfs/xf').map(({ attributes }) => dates.has(attributes.numFmtId));
}

/** The rows that have content, by number. */
async function readSheet(book: Workbook, part: string): Promise<Map<number, SheetRow>> {
  const urls = await book.parts.relations(part);
  const rows = new Map<number, SheetRow>();
  let number = 0;
  await book.parts.map(part, ['row', 'hyperlink'], (element) => {
    const { r, ref = '', 'r:id': id } = element.attributes;
    if (element.name === 'hyperlink') return void rows.get(Number(/\d+/.exec(ref)))?.links.push(urls.get(id) ?? '');
    number = Math.max(number + 1, Number.parseInt(r ?? '', 10) || 0);
    const row = readRow(element, book);
    if (row.cells.length > 0) rows.set(number, row);
  });
  return rows;
}

function readRow(element: XmlElement, book: Workbook): SheetRow {
  const row: SheetRow = { cells: [], links: [] };
  let column = 0;
  for (const cell of select(element, 'c')) {
    const letters = [...(/^[A-Z]+/.exec(cell.attributes.r ?? '')?.[0] ?? '')];
    column = letters.reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) || column + 1;
    const text = cellText(cell, book);
    if (text === '') continue;
    if (column > maxColumns) throw new StemmaError('too-large', `${book.file}: a row may have ${maxColumns} columns.`);
    book.grow(text.length);
    row.cells[column - 1] = text;
    row.links.push(...(/HYPERLINK\("([^"]+)"\s*[,;)]/.exec(textOf(select(cell, 'f')[0]))?.slice(1) ?? []));
  }
  return row;
}

function cellText(cell: XmlElement, { strings, isDateStyle, epoch }: Workbook): string {
  const { t: type = 'n', s: style } = cell.attributes;
  if (type === 'inlineStr') return select(cell, 'is').map(richText).join('');
  const value = textOf(select(cell, 'v')[0]);
  if (value === '' || type === 'e') return '';
  if (type === 's') return strings[Number(value)] ?? '';
  if (type !== 'n') return oneLine(value);
  const number = Number(value);
  // A year typed into a date cell is no day in 1905.
  if (isDateStyle[Number(style)] && number > 2100 && number < 100_000) return serialDate(number + epoch);
  return String(Number(number.toPrecision(15)));
}

/** Without the phonetic hints of Japanese text. Excel writes control characters as `_x000D_`. */
function richText(element: XmlElement): string {
  const text = [...select(element, 't'), ...select(element, 'r/t')].map(textOf).join('');
  return oneLine(text.replace(/_x00[01][\dA-F]_/g, ' '));
}

function oneLine(text: string): string {
  return text.replace(/[\t\n\r\f]+/g, ' ');
}

function sheetText(rows: ReadonlyMap<number, SheetRow>, book: Workbook): string {
  const width = [...rows.values()].reduce((max, { cells }) => Math.max(max, cells.length), 0);
  const quoted = (cell = '') => (cell === '' ? '' : `"${cell.replaceAll('"', '""')}"`);
  let [text, line] = ['', 1];
  for (const [number, { cells, links }] of rows) {
    const urls = oneLine(links.join(' '));
    book.grow(number - line + width + urls.length);
    text +=
      '\n'.repeat(number - line) +
      [...Array.from({ length: width }, (_, at) => quoted(cells[at])), quoted(urls)].join('\t');
    line = number;
  }
  return text;
}
