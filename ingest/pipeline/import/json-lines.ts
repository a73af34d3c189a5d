/** Files with one JSON object a line, packed with gzip or not. */
import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { StemmaError } from '../../../graph/model/errors.ts';
import { decodeStream } from '../../read/entry/encoding.ts';

export interface JsonLine {
  readonly value: Record<string, unknown>;
  /** File and line, for messages. */
  readonly where: string;
}

/**
 * @param shorten gives the JSON to parse in place of a line, or an empty text to skip the line
 * @throws StemmaError `bad-input` naming file and line
 */
export async function* jsonLines(path: string, shorten = (line: string) => line): AsyncGenerator<JsonLine> {
  let number = 0;
  for await (const raw of linesOf(path)) {
    number++;
    const line = shorten(raw.trim());
    if (line !== '') yield { value: parseLine(line, path, number), where: `${path}, line ${number}` };
  }
}

const chunkSize = 1 << 20;
/** Works with thousands of authors have a few megabytes. */
const longestLine = 50_000_000;

async function* linesOf(path: string): AsyncGenerator<string> {
  const file = createReadStream(path, { highWaterMark: chunkSize });
  const chunks: AsyncIterable<Buffer> = path.endsWith('.gz')
    ? pipeline(file, createGunzip({ chunkSize }), () => {})
    : file;
  let begun = '';
  try {
    for await (const text of decodeStream(chunks)) {
      const lines = text.split('\n');
      lines[0] = begun + lines[0];
      begun = lines.pop()!;
      if (begun.length > longestLine) throw new Error(`a line has over ${longestLine / 1e6} MB`);
      yield* lines;
    }
  } catch (cause) {
    throw new StemmaError('bad-input', `${path} cannot be read to its end: ${(cause as Error).message}.`, { cause });
  } finally {
    file.destroy();
  }
  yield begun;
}

function parseLine(line: string, path: string, number: number): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(line);
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Record<string, unknown>;
  } catch (cause) {
    throw new StemmaError('bad-input', `${path}, line ${number}: not JSON (${(cause as Error).message}).`, { cause });
  }
  throw new StemmaError('bad-input', `${path}, line ${number}: expected a JSON object.`);
}
