/** CSV and its relatives as spreadsheets save them: finds separator and header, and cleans the cells. */
import type { Options } from 'csv-parse';
import { StemmaError } from '../../../graph/model/errors.ts';
import { type Columns, isDoi, isUrl, isWosHeader, isYear } from './columns.ts';

export interface Row {
  /** Where it begins, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** How many known column names a row has. */
export type HeaderScore = (cells: readonly string[]) => number;

const separators = ['\t', ',', ';', '|'];
/** A header is looked for in so many rows. */
export const headerRows = 50;
export const maxColumns = 2000;
const maxRowBytes = 2_000_000;

/** The row with the most column names before the data begin; -1 if there is none. */
export function findHeader(rows: readonly (readonly string[])[], score: HeaderScore): number {
  const isValue = (cell: string) => isDoi(cell) || isUrl(cell) || /^\d{4}(?:-\d\d)*$/.test(cell);
  const scores = rows.slice(0, headerRows).map((cells, at) => {
    const count = score(cells);
    // A single known word in a row of data is a value, such as the type "Article".
    const isData = cells.some(isValue) || rows.slice(0, at).some((above) => above.length > 1 && above.some(isValue));
    return count === 1 && isData ? 0 : count;
  });
  return scores.indexOf(Math.max(1, ...scores));
}

/** The separator that gives the best header, else the most regular rows; with that header's cells. */
export function sniffTable(text: string, score: HeaderScore): { separator: string; header: readonly string[] } {
  const lines = text.slice(0, 100_000).split(/[\r\n]+/, headerRows);
  const candidates = separators.map((separator) => {
    const masked = lines.map((line) =>
      line.replace(/"([^"]*)"/g, (_, cell: string) => cell.replaceAll(separator, ' ')),
    );
    const rows = masked.map((line) => line.split(separator, maxColumns).map((cell) => cell.trim()));
    const header = rows[findHeader(rows, score)] ?? [];
    const widths = rows.map(({ length }) => length).filter((width) => width > 1);
    const regular = Math.max(0, ...widths.map((width) => widths.filter((other) => other === width).length));
    // The commas of running text have a space behind them.
    const isProse =
      header.length < 2 &&
      separator !== '\t' &&
      masked.every((line) =>
        line
          .split(separator)
          .slice(1)
          .every((cell) => cell[0] === ' '),
      );
    return { separator, header, names: score(header), regular: isProse || header.length === 1 ? 0 : regular };
  });
  return candidates.sort((a, b) => b.names - a.names || b.regular - a.regular)[0]!;
}

export function parserOptions(text: string, score: HeaderScore): Options {
  const { separator, header } = sniffTable(text, score);
  return {
    delimiter: separator,
    record_delimiter: ['\r\n', '\n', '\r'],
    // Web of Science never quotes, so a quotation mark there belongs to the title, unless a spreadsheet saved the file.
    quote:
      separator === '\t' && isWosHeader(header) && !/(?:^|\t)"(?:TI|[^"\t]*(?:""|; )[^\t]*)"\t/.test(text)
        ? false
        : '"',
    ltrim: separator !== '\t',
    relax_quotes: true,
    relax_column_count: true,
    // Beyond the width of an Excel sheet separators count as text, so that the limit of a row applies to them.
    ignore_last_delimiters: 16_384,
    max_record_size: maxRowBytes,
  };
}

/** Numbers and cleans the records of one file, and words the parser's errors. */
export class RowReader {
  readonly #file: string;
  #line = 1;

  constructor(file: string) {
    this.#file = file;
  }

  /** @returns null for a row of empty cells */
  read(record: readonly string[]): Row | null {
    const line = this.#line;
    // The parser keeps the marks of a cell whose closing quote is in the wrong place: here, in a later row.
    if (record.some((cell) => /^"[^"\n]*\n[^"]*"\p{L}/u.test(cell))) throw this.#unclosed();
    this.#line++;
    for (const cell of record) this.#line += cell.match(/\r\n?|\n/g)?.length ?? 0;
    const cells = record.map(cleanCell);
    const width = cells.findLastIndex(Boolean) + 1;
    if (width > maxColumns)
      throw new StemmaError('too-large', `${this.#file}, line ${line}: a row may have ${maxColumns} columns.`);
    // A table copied from a chat or a README brings its code fence.
    const isEmpty = width === 0 || (width === 1 && /^```\w*$/.test(cells[0]!));
    return isEmpty ? null : { line, cells: cells.slice(0, maxColumns) };
  }

  explain(error: unknown): unknown {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'CSV_QUOTE_NOT_CLOSED') return this.#unclosed();
    if (code === 'CSV_MAX_RECORD_SIZE')
      return new StemmaError(
        'too-large',
        `${this.#file}, line ${this.#line}: a row may have ${maxRowBytes / 1e6} MB.`,
        {
          hint: 'Look for a quotation mark that is not closed.',
        },
      );
    return error instanceof StemmaError || code === undefined
      ? error
      : new StemmaError('bad-input', `${this.#file}: ${message}.`, { cause: error });
  }

  #unclosed(): StemmaError {
    return new StemmaError('bad-input', `${this.#file}, line ${this.#line}: a quotation mark is not closed.`, {
      hint: 'The file may be cut off. Inside a quoted cell, write a quotation mark twice.',
    });
  }
}

/** Removes invisible characters, and what keeps a spreadsheet from calculating: `="0123"`, `'=text`. */
function cleanCell(written: string): string {
  const cell = written
    .replace(/[\u200B\u2060\uFEFF]/g, '')
    .normalize('NFC')
    .trim();
  if (!/^['="]/.test(cell)) return cell;
  const quoted = /^="([^"]*)"$/.exec(cell)?.[1];
  return quoted ?? cell.replace(/^'(?='*[=+@\t\r-]|\d+$)/, '');
}

/** Whether a separator inside an unquoted cell has pushed the later cells out of their columns. */
export function isShifted(cells: readonly string[], header: readonly string[], columns: Columns): boolean {
  if (header.length === 0 || !cells.slice(header.length).some(Boolean)) return false;
  const [year = -1] = columns.get('year') ?? [];
  const [title] = columns.get('title') ?? [];
  return title !== undefined && !(year > title && isYear(cells[year]!));
}

export const shiftedRow =
  'the row has more cells than the header; put quotation marks around cells that contain the separator';
