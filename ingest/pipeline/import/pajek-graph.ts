/** Pajek networks (`.net`) and projects (`.paj`): `*Vertices` with labels, then arcs or edges as pairs, lists or a matrix. */
import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { StemmaError } from '../../../graph/model/errors.ts';
import { decodeStream } from '../../read/entry/encoding.ts';
import { type ReadyItem, readyPaper } from './ready-graph.ts';

/** Reads line number `row` of a section; null: it does not fit. */
type ReadRow = (line: string, row: number) => ReadyItem[] | null;

const pair: ReadRow = (line) => citations(line.split(/\s+/).slice(0, 2), 2);
const list: ReadRow = (line) => citations(line.split(/\s+/), 1);
const sections = new Map<string, ReadRow>([
  ['vertices', vertex],
  ['arcs', pair],
  ['edges', pair],
  ['arcslist', list],
  ['edgeslist', list],
  ['matrix', matrixRow],
]);
/** Parts of a project that have a `*Vertices` section of values. */
const valueParts = new Set(['partition', 'vector', 'permutation', 'cluster', 'hierarchy']);

export async function* readPajek(path: string, warn: (message: string) => void): AsyncGenerator<ReadyItem> {
  const onLegacy = (encoding: string) => warn(`${path} is not UTF-8 and was read as ${encoding}; check its accents.`);
  const input = Readable.from(decodeStream(createReadStream(path), onLegacy));
  let section: string | null = null;
  let [number, row, isNetwork] = [0, 0, true];
  try {
    for await (const raw of createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })) {
      number++;
      const line = raw.trim();
      if (line.startsWith('*')) {
        [section, row] = [/\w*/.exec(line.slice(1))![0].toLowerCase(), 0];
        isNetwork = section === 'network' || (isNetwork && !valueParts.has(section));
      } else if (isNetwork && line !== '' && !line.startsWith('%')) {
        yield* readRow(section, line, ++row, `${path}, line ${number}`);
      }
    }
  } finally {
    input.destroy();
  }
}

function readRow(section: string | null, line: string, row: number, where: string): ReadyItem[] {
  const items = section === null ? null : sections.get(section)?.(line, row);
  if (items !== null) return items ?? [];
  const expected =
    section === null ? '"*Vertices"' : section === 'vertices' ? 'a number and a label' : 'numbers of vertices';
  throw new StemmaError('bad-input', `${where}: expected ${expected}, found "${line.slice(0, 60)}".`);
}

/** A label with exactly one year, such as "LAMPORT L, 1978, COMMUN ACM", dates its paper. */
function vertex(line: string): ReadyItem[] | null {
  const match = /^(\d+)(?:\s+(?:"([^"]*)"|(\S+)))?/.exec(line);
  if (match === null) return null;
  const title = match[2] ?? match[3] ?? null;
  const years = title?.match(/(?<!\d)(?:1[89]|20)\d\d(?!\d)/g) ?? [];
  return [{ paper: readyPaper(match[1]!, { title, year: years.length === 1 ? Number(years[0]) : null }) }];
}

function matrixRow(line: string, row: number): ReadyItem[] | null {
  const weights = line.split(/\s+/).map(Number);
  if (weights.some(Number.isNaN)) return null;
  return citations([row, ...weights.flatMap((weight, at) => (weight === 0 ? [] : at + 1))].map(String), 1);
}

/** From the first vertex to each of the others. A minus sign is no part of a vertex's number. */
function citations(vertices: readonly string[], minLength: number): ReadyItem[] | null {
  if (vertices.length < minLength || !vertices.every((text) => /^-?\d+$/.test(text))) return null;
  const [citing = '', ...targets] = vertices.map((text) => text.replace('-', ''));
  return targets.map((cited) => ({ citation: { citing, cited } }));
}
