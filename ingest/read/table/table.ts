/** Reads a table of papers, one a row: CSV or TSV from a database or typed by hand, and the sheets of a workbook. */
import { createRequire } from 'node:module';
import { StemmaError } from '../../../graph/model/errors.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { TextFormat } from '../entry/format.ts';
import type { ReadListResult } from '../entry/read-item.ts';
import type { Field, FieldRecord } from '../records/fields.ts';
import { recordList } from '../records/record-list.ts';
import { type Columns, fieldsOfRow, namedColumns, withInferredColumns } from './columns.ts';
import {
  findHeader,
  headerRows,
  isShifted,
  parserOptions,
  type Row,
  RowReader,
  shiftedRow,
  sniffTable,
} from './delimited.ts';

/** In the text of a workbook, a line of this mark and a name begins each sheet. */
export const sheetMark = '\f';

const namingFields: readonly Field[] = ['title', 'citation', 'doi', 'arxiv', 'pmid', 'pmcid', 'url'];
const sampleRows = 100;
const knownColumns = (cells: readonly string[]) => namedColumns(cells).size;
const namesPapers = (columns: Columns) => namingFields.some((field) => columns.has(field));

export const table: TextFormat = {
  endings: ['csv', 'tsv', 'tab'],
  mediaTypes: ['text/csv', 'text/tab-separated-values'],
  hasRecords: true,
  detect(head) {
    const { separator, header } = sniffTable(head.trimStart().split('\n', 5).join('\n'), knownColumns);
    const columns = namedColumns(header);
    // Tables with bars are Markdown's or Org's, and a sentence may name "title, authors, year" too.
    const isHeader =
      columns.size >= 5 || (columns.size >= 2 && header.every((cell) => /^(?![#%*<-])[^:]{0,25}$/.test(cell)));
    return separator !== '|' && isHeader && namesPapers(columns);
  },
  load: csvParser,
  read: readTable,
};

function csvParser(): typeof import('csv-parse/sync') {
  return createRequire(import.meta.url)('csv-parse/sync');
}

function readTable(written: string, { name }: { readonly name: string }): ReadListResult {
  const text = checkBibliographyText(written.replace(/\r+\n|\r/g, '\n'), name);
  const warnings: string[] = [];
  if (!text.startsWith(sheetMark)) return recordList(recordsOf(rowsOf(text, name), name, warnings), name, warnings);
  const sheets = sheetsOf(text).map(({ title, text: sheet }) => {
    const rows = rowsOf(sheet, name);
    return { title, rows, hasHeader: namesPapers(namedColumns(rows[headerOf(rows)]?.cells ?? [])) };
  });
  const wanted = sheets.some(({ hasHeader }) => hasHeader) ? sheets.filter(({ hasHeader }) => hasHeader) : sheets;
  for (const { title } of sheets.filter((sheet) => !wanted.includes(sheet)))
    warnings.push(`${name}: the sheet "${title}" has no column of titles or identifiers, and is left out.`);
  const records = wanted.flatMap(({ title, rows }) =>
    recordsOf(rows, `${name}, sheet "${title}"`, warnings).map(({ line, fields }) => ({
      line,
      fields: wanted.length > 1 ? { section: title, ...fields } : fields,
    })),
  );
  return recordList(records, name, warnings);
}

/** A single table is one sheet without title. */
export function sheetsOf(text: string): { title: string; text: string }[] {
  if (!text.startsWith(sheetMark)) return [{ title: '', text }];
  return text
    .split(sheetMark)
    .slice(1)
    .map((sheet) => {
      const end = sheet.indexOf('\n');
      return { title: sheet.slice(0, end), text: sheet.slice(end + 1) };
    });
}

function rowsOf(text: string, name: string): Row[] {
  const reader = new RowReader(name);
  const rows: Row[] = [];
  const keep = (record: string[]) => {
    const row = reader.read(record);
    if (row !== null) rows.push(row);
    return null;
  };
  try {
    csvParser().parse(text.trimEnd(), { ...parserOptions(text, knownColumns), on_record: keep });
  } catch (error) {
    throw reader.explain(error);
  }
  return rows;
}

function headerOf(rows: readonly Row[]): number {
  return findHeader(
    rows.slice(0, headerRows).map(({ cells }) => cells),
    knownColumns,
  );
}

function recordsOf(rows: readonly Row[], name: string, warnings: string[]): FieldRecord[] {
  let { header, columns, body } = layoutOf(rows, name, warnings);
  return body.flatMap(({ line, cells }): FieldRecord | [] => {
    const fields = fieldsOfRow(cells, columns);
    // Exports that were joined repeat their header, perhaps with other columns.
    if (cells.every((cell, at) => cell === (header[at] ?? ''))) return [];
    if (!/\d/.test(fields.year ?? '') && cells.some((cell) => /title$|^TI$/i.test(cell)) && knownColumns(cells) >= 3) {
      [header, columns] = [cells, namedColumns(cells)];
      return [];
    }
    if (isShifted(cells, header, columns)) {
      warnings.push(`${name}, line ${line}: ${shiftedRow}. It was read as plain text.`);
      return { line, fields: { citation: cells.filter(Boolean).join(', ') } };
    }
    const isTotal = /^(?:grand )?(?:totals?|sum)$/i.test(fields.title ?? '') && fields.authors === undefined;
    const isNamed = namingFields.some((field) => field in fields) || (fields.authors && fields.year);
    if (isNamed && !isTotal) return { line, fields };
    warnings.push(`${name}, line ${line}: no title or identifier; left out: ${cells.join(' ').trim().slice(0, 200)}`);
    return [];
  });
}

function layoutOf(rows: readonly Row[], name: string, warnings: string[]) {
  const known = headerOf(rows);
  // A header in unknown words is the only row without a digit.
  const hasDigit = ({ cells }: Row) => cells.length > 1 && cells.some((cell) => /\d/.test(cell));
  const isUnknownHeader = rows.length > 1 && !hasDigit(rows[0]!) && rows[0]!.cells.every(Boolean) && hasDigit(rows[1]!);
  const at = known < 0 && isUnknownHeader ? 0 : known;
  const [header, body] = [rows[at]?.cells ?? [], rows.slice(at + 1)];
  if (at < 0 && body.every(({ cells }) => cells.length === 1))
    return { header, body, columns: namedColumns(['citation']) };
  const named = namedColumns(header);
  const columns = withInferredColumns(
    named,
    header,
    body.slice(0, sampleRows).map(({ cells }) => cells),
  );
  if (!namesPapers(columns)) {
    const found = (rows[Math.max(at, 0)]?.cells ?? []).join(', ').slice(0, 100);
    throw new StemmaError(
      'bad-input',
      `${name}: no column holds titles or identifiers. The table begins with "${found}".`,
      {
        hint: 'Call a column "title" or "doi". Tables of citing and cited papers are read by stemma import.',
      },
    );
  }
  const [title] = named.has('title') ? [] : (columns.get('title') ?? []);
  if (title !== undefined)
    warnings.push(`${name}: no column is called "title"; titles were taken from column ${title + 1}.`);
  const rivals = header.filter((cell) => /^(?:title|year|doi)$/i.test(cell)).map((cell) => cell.toLowerCase());
  for (const twice of new Set(rivals.filter((cell, index) => rivals.indexOf(cell) < index)))
    warnings.push(`${name}: two columns are called "${twice}"; the first was read.`);
  return { header, columns, body };
}
