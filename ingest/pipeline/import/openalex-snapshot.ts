/**
 * Works of the OpenAlex snapshot, in parts of JSON Lines or Parquet. Only those that are wanted become papers; each file is read
 * one work at a time.
 */
import { readdir, stat } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { nameKey } from '../../../graph/lineage/facts/name-index.ts';
import { StemmaError } from '../../../graph/model/errors.ts';
import { fold } from '../../../graph/model/folding.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import { mapWorks, sink } from '../../sources/openalex/mapping.ts';
import { jsonLines } from './json-lines.ts';
import { parquetRows } from './parquet-rows.ts';
import { type ReadGraph, readyPaper } from './ready-graph.ts';

export interface WantedWorks {
  /** Words in the name of a topic or keyword of the work; one of them is enough. */
  readonly topics?: readonly string[];
  /** Words in the name of its venue; one of them is enough. */
  readonly venues?: readonly string[];
  readonly from?: number;
  readonly to?: number;
  /** Numbers of works, as `worksNear` finds them. */
  readonly near?: ReadonlySet<number>;
}

/** The parts in a folder, or below `works` where it has such a folder; a file is its own only part. */
export async function snapshotParts(path: string): Promise<string[]> {
  const found = await stat(path).catch(() => undefined);
  if (found === undefined) throw new StemmaError('not-found', `There is no file or folder ${path}.`);
  if (!found.isDirectory()) return [path];
  const below = await readdir(path, { recursive: true });
  // Beside the parts lie tables of ids, such as `deleted_ids.csv.gz`.
  const parts = below.filter((name) => /(?<!\.csv)\.(gz|jsonl|ndjson|parquet)$/.test(name));
  if (parts.length === 0)
    throw new StemmaError('bad-input', `${path} has no parts of a snapshot (.gz, .jsonl or .parquet).`);
  const ofWorks = parts.filter((name) => name.split(sep).includes('works'));
  return (ofWorks.length > 0 ? ofWorks : parts).map((name) => join(path, name));
}

/** Reads wanted works as papers, with what they cite, wanted or not. */
export function readSnapshot(wanted: WantedWorks, thisYear: number): ReadGraph {
  const isWanted = chooser(wanted);
  const ifNear = (line: string) => {
    const number = workNumber(usualBeginning.exec(line)?.[1]);
    return number !== null && wanted.near?.has(number) === false ? '' : line;
  };
  return async function* read(path) {
    for await (const { value } of isParquet(path)
      ? parquetRows(path)
      : jsonLines(path, (line) => withoutAbstract(ifNear(line)))) {
      const number = workNumber(value.id);
      if (number === null || number === sinkNumber || !isWanted(number, value as Work)) continue;
      const record = mapWorks({ ...value, abstract_inverted_index: null }, { thisYear }).items[0]?.record;
      if (record === undefined) {
        yield { untitled: `W${number}` };
        continue;
      }
      const { key: _, source: __, provenance: ___, ...described } = record;
      const paper = readyPaper(`W${number}`, { described: { ...described, status: 'full' } });
      yield { paper, references: referencesOf(value).map((cited) => `W${cited}`) };
    }
  };
}

const sinkNumber = workNumber(sink);
const usualBeginning = /^\{"id": ?"([^"\\]*)", ?"doi": ?(?:null|"[^"\\]*")/;
const usualReferences = /"referenced_works": ?\[(?:"[\w\s:/.",]*)?\]/;
const usualAbstract = /"abstract_inverted_index": ?\{(?:"[^"\\]*(?:\\.[^"\\]*)*": ?\[[\d, ]*\],? ?){1,5000}\}/;

/** Abstracts are not kept, and each of their words is a key, which makes them the slowest part to parse. */
function withoutAbstract(line: string): string {
  return line.replace(usualAbstract, '"abstract_inverted_index":null');
}

/** Keeps id, DOI and references. A line in an unusual shape stays whole. */
function linksOnly(line: string): string {
  const [beginning, references] = [usualBeginning.exec(line), usualReferences.exec(line)];
  return beginning === null || references === null ? line : `${beginning[0]},${references[0]}}`;
}

function isParquet(part: string): boolean {
  return part.endsWith('.parquet');
}

/** What a choice looks at; any part may be missing or null. */
interface Work {
  readonly publication_year?: number | null;
  readonly primary_topic?: Named;
  readonly keywords?: readonly Named[] | null;
  readonly primary_location?: { readonly source?: Named } | null;
}

type Named = { readonly display_name?: string | null } | null;

function chooser({ near, topics, venues, from, to }: WantedWorks): (number: number, work: Work) => boolean {
  const [hasTopic, hasVenue] = [namedBy(topics?.map((topic) => `${nameKey(topic)}s?`)), namedBy(venues?.map(fold))];
  return (number, { publication_year: year, primary_topic: topic, keywords, primary_location: place }) => {
    if (near !== undefined && !near.has(number)) return false;
    if (from !== undefined && (year == null || year < from)) return false;
    if (to !== undefined && (year == null || year > to)) return false;
    return hasVenue([place?.source]) && hasTopic([topic, keywords].flat());
  };
}

/** @param phrases regular expressions for folded text */
function namedBy(phrases: readonly string[] | undefined): (named: readonly (Named | undefined)[]) => boolean {
  if (phrases === undefined) return () => true;
  const pattern = new RegExp(` (?:${phrases.join('|')}) `);
  return (named) =>
    named.some((one) => typeof one?.display_name === 'string' && pattern.test(` ${fold(one.display_name)} `));
}

/** Below what a `Set` can hold. */
const mostNear = 16_000_000;

/**
 * Finds the works that are up to `steps` citations away from some papers, in both directions, they themselves included. Reads all
 * parts once for each step, and once before if DOIs are given.
 * @param start DOIs are in canonical form, without `doi:`
 * @throws StemmaError `too-large`
 */
export async function worksNear(
  parts: readonly string[],
  start: { readonly works: ReadonlySet<number>; readonly dois: ReadonlySet<string> },
  steps: number,
  onPart: (file: number, files: number) => void,
): Promise<Set<number>> {
  const toFind = start.dois.size === 0 ? [] : parts;
  let begun = 0;
  const next = () => onPart(++begun, toFind.length + steps * parts.length);
  let near = new Set(start.works);
  for await (const { number, value } of linksIn(toFind, next)) {
    const doi =
      typeof value.doi === 'string' ? value.doi.toLowerCase().replace(/^https?:\/\/(dx\.)?doi\.org\//, '') : '';
    if (start.dois.has(doi)) near.add(number);
  }
  for (let step = 1; step <= steps; step++) {
    const wider = new Set(near);
    for await (const { number, value } of linksIn(parts, next)) {
      const references = referencesOf(value);
      if (near.has(number)) for (const cited of references) wider.add(cited);
      else if (references.some((cited) => near.has(cited))) wider.add(number);
      if (wider.size > mostNear) throw tooManyNear(step);
    }
    near = wider;
  }
  return near;
}

function tooManyNear(steps: number): StemmaError {
  const message = `More than ${printNumber(mostNear)} works lie within ${steps} steps of the list.`;
  return new StemmaError('too-large', message, { hint: 'Take fewer steps, or choose by --topic.' });
}

/** Works with at least their id, DOI and references. */
async function* linksIn(parts: readonly string[], onPart: () => void) {
  for (const part of parts) {
    onPart();
    const rows = isParquet(part) ? parquetRows(part, ['id', 'doi', 'referenced_works']) : jsonLines(part, linksOnly);
    for await (const { value } of rows) {
      const number = workNumber(value.id);
      if (number !== null) yield { number, value };
    }
  }
}

function referencesOf({ referenced_works: links }: Record<string, unknown>): number[] {
  if (!Array.isArray(links)) return [];
  return links.map(workNumber).filter((number): number is number => number !== null && number !== sinkNumber);
}

/** 42 for `https://openalex.org/W42`. */
export function workNumber(id: unknown): number | null {
  const digits = typeof id === 'string' ? /(?:^|[/:])W(\d{1,15})$/i.exec(id)?.[1] : undefined;
  return digits === undefined ? null : Number(digits);
}
