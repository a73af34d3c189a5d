/**
 * Rows of a Parquet file, read by DuckDB, which is installed only by those who need it: it takes 70 MB. They come as JSON, in
 * the shape that the same rows have in files of JSON Lines.
 */
import { StemmaError } from '../../../graph/model/errors.ts';
import type { JsonLine } from './json-lines.ts';

const packageName = '@duckdb/node-api';

/** What is used of the package. */
interface DuckDb {
  readonly DuckDBInstance: { create(path: string, options: Record<string, string>): Promise<Instance> };
}
interface Instance {
  connect(): Promise<Connection>;
  closeSync(): void;
}
interface Connection {
  stream(sql: string, values: readonly unknown[]): Promise<{ fetchChunk(): Promise<Chunk | null> }>;
  closeSync(): void;
}
interface Chunk {
  readonly rowCount: number;
  getColumnValues(column: number): readonly string[];
}

/**
 * @param columns the only ones that are read; those that the file lacks are absent. Default: all
 * @throws StemmaError `not-supported` without DuckDB, `bad-input` naming the file
 */
export async function* parquetRows(path: string, columns?: readonly string[]): AsyncGenerator<JsonLine> {
  const { DuckDBInstance } = await duckDb(path);
  const instance = await DuckDBInstance.create(':memory:', { threads: '2', memory_limit: '1GB' });
  const connection = await instance.connect();
  // A million abstracts would be most of the file.
  const chosen = columns === undefined ? `c <> 'abstract_inverted_index'` : `c IN ('${columns.join("', '")}')`;
  try {
    const rows = await connection.stream(
      `SELECT to_json(row)::VARCHAR FROM (SELECT COLUMNS(lambda c: ${chosen}) FROM read_parquet($1)) row`,
      [path],
    );
    let number = 0;
    for (let chunk = await rows.fetchChunk(); chunk !== null && chunk.rowCount > 0; chunk = await rows.fetchChunk()) {
      for (const json of chunk.getColumnValues(0)) yield { value: JSON.parse(json), where: `${path}, row ${++number}` };
    }
  } catch (cause) {
    throw new StemmaError('bad-input', `${path} cannot be read as Parquet: ${(cause as Error).message}.`, { cause });
  } finally {
    connection.closeSync();
    instance.closeSync();
  }
}

async function duckDb(path: string): Promise<DuckDb> {
  try {
    return await import(packageName);
  } catch (cause) {
    throw new StemmaError(
      'not-supported',
      `${path} is Parquet, which is read by DuckDB, and DuckDB is not installed.`,
      {
        hint: `In the folder of Stemma: npm install --no-save ${packageName} (70 MB). Or take the parts in JSON Lines.`,
        cause,
      },
    );
  }
}
