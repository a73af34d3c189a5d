/** `papers.csv` (id, title, year, …) with `citations.csv` (citing, cited): columns by name, in any order. */
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { pipeline, Readable } from 'node:stream';
import { StemmaError } from '../../../graph/model/errors.ts';
import { others, toAuthor } from '../../../graph/model/name-parts.ts';
import { decodeStream } from '../../read/entry/encoding.ts';
import { readPeople } from '../../read/entry/people.ts';
import { foldHeader } from '../../read/records/fields.ts';
import { issuedOn, unclearYear } from '../../read/records/record-entry.ts';
import { fieldsOfRow, namedColumns } from '../../read/table/columns.ts';
import {
  findHeader,
  headerRows,
  isShifted,
  parserOptions,
  type Row,
  RowReader,
  shiftedRow,
} from '../../read/table/delimited.ts';
import { sheetsOf } from '../../read/table/table.ts';
import { type ReadyItem, readyPaper, toYear } from './ready-graph.ts';

/** The other columns are those of any table of papers. */
const columnNames = {
  id: ['id', 'paper', 'key', 'node', 'paperid'],
  citing: ['citing', 'source', 'from', 'citingid', 'citingpaper', 'citingdoi'],
  cited: ['cited', 'target', 'to', 'citedid', 'citedpaper', 'citeddoi'],
} as const;

type Warn = (warning: string) => void;

/** A table with a column for the citing and one for the cited paper holds citations, any other papers. */
export function readCsv(path: string, warn: Warn): AsyncGenerator<ReadyItem> {
  const onLegacy = (encoding: string) => warn(`${path} is not UTF-8 and was read as ${encoding}; check its accents.`);
  return itemsOf(() => decodeStream(createReadStream(path), onLegacy), path, warn);
}

export async function* readWorkbook(path: string, warn: Warn): AsyncGenerator<ReadyItem> {
  const { workbookText } = await import('../../read/office/xlsx.ts');
  for (const { title, text } of sheetsOf(await workbookText(await readFile(path), path)))
    yield* itemsOf(() => Readable.from([text]), title === '' ? path : `${path}, sheet "${title}"`, warn);
}

async function* itemsOf(open: () => AsyncIterable<string>, file: string, warn: Warn): AsyncGenerator<ReadyItem> {
  const { parse } = await import('csv-parse');
  const reader = new RowReader(file);
  const first: Row[] = [];
  let toItem: ((row: Row) => ReadyItem | undefined) | undefined;
  const begin = () => {
    const at = Math.max(
      0,
      findHeader(
        first.map(({ cells }) => cells),
        knownColumns,
      ),
    );
    toItem = rowMapper(first[at]!, file, warn);
    return first.slice(at + 1).flatMap((row) => toItem!(row) ?? []);
  };
  try {
    // An error waits behind the records before it, so that its line is known.
    const parser = parse({ ...parserOptions(await headOf(open()), knownColumns), skip_records_with_error: true });
    parser.on('skip', (error) => parser.push(error));
    for await (const record of pipeline(open(), parser, () => {})) {
      if (record instanceof Error) throw record;
      const row = reader.read(record);
      const item = row && toItem?.(row);
      if (item) yield item;
      else if (row !== null && toItem === undefined && first.push(row) === headerRows) yield* begin();
    }
    if (toItem === undefined && first.length > 0) yield* begin();
  } catch (error) {
    throw reader.explain(error);
  }
}

async function headOf(pieces: AsyncIterable<string>): Promise<string> {
  for await (const piece of pieces) return piece;
  return '';
}

/** -1 when there is none. */
function columnOf(header: readonly string[], role: keyof typeof columnNames): number {
  const names = header.map(foldHeader);
  return columnNames[role].map((name) => names.indexOf(name)).find((at) => at >= 0) ?? -1;
}

function holdsCitations(header: readonly string[]): boolean {
  return columnOf(header, 'citing') >= 0 && columnOf(header, 'cited') >= 0;
}

function knownColumns(cells: readonly string[]): number {
  return namedColumns(cells).size + 2 * Number(holdsCitations(cells)) + Number(columnOf(cells, 'id') >= 0);
}

/** The mapper returns undefined for a repeated header. */
function rowMapper(header: Row, file: string, warn: Warn): (row: Row) => ReadyItem | undefined {
  const toItem = holdsCitations(header.cells) ? citationMapper(header, file) : paperMapper(header, file, warn);
  return (row) => (header.cells.every((cell, at) => cell === row.cells[at]) ? undefined : toItem(row));
}

function citationMapper(header: Row, file: string): (row: Row) => ReadyItem {
  const [from, to] = [columnOf(header.cells, 'citing'), columnOf(header.cells, 'cited')];
  return ({ line, cells: { [from]: citing, [to]: cited } }) => {
    if (citing && cited) return { citation: { citing, cited } };
    throw new StemmaError('bad-input', `${file}, line ${line}: expected a citing and a cited paper.`);
  };
}

function paperMapper(header: Row, file: string, warn: Warn): (row: Row) => ReadyItem {
  const columns = namedColumns(header.cells);
  const idColumn = columnOf(header.cells, 'id');
  if (idColumn < 0 && !columns.has('doi')) {
    const found = header.cells.join(',').slice(0, 80);
    throw new StemmaError(
      'bad-input',
      `${file}, line ${header.line}: expected the names of columns, found "${found}".`,
      {
        hint: 'Papers need a column "id" or "doi"; citations need "citing" and "cited". stemma ingest reads other tables.',
      },
    );
  }
  if (columns.has('references')) warn(`${file}: its column of references is not imported; stemma ingest reads it.`);
  return ({ line, cells }) => {
    const fields = fieldsOfRow(cells, columns);
    const { title = null, venue = null, doi = null } = fields;
    const id = idColumn < 0 ? (doi ?? fields.id ?? title) : cells[idColumn];
    if (!id) throw new StemmaError('bad-input', `${file}, line ${line}: expected an id.`);
    if (isShifted(cells, header.cells, columns))
      throw new StemmaError('bad-input', `${file}, line ${line}: ${shiftedRow}.`);
    const year = toYear(fields.year ?? fields.date) ?? issuedOn(fields)[0] ?? null;
    const problem = unclearYear(fields, year);
    if (problem !== false) warn(`${file}, line ${line}: ${problem}`);
    const authors = readPeople(fields.authors).map((name) => (name === others ? { name: 'et al.' } : toAuthor(name)));
    return { paper: readyPaper(id, { title: title?.replace(/\s+/g, ' ') ?? null, year, authors, venue, doi }) };
  };
}
