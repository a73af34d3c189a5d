/** Decisions in force during an ingest: those in the files of its lists, and those that the library keeps for the others. */
import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import type { ReadingList } from '../../graph/model/reading-list.ts';
import { type ListDecisions, noDecisions, parseDecisions } from '../library/decisions/decisions.ts';
import { type DecisionsAt, findDecisions } from '../library/decisions/decisions-file.ts';
import type { Library } from '../library/library.ts';
import type { ListText, ReadLists } from './list-input.ts';

/** What an ingest is given of a list's decisions, instead of reading their file. */
export interface GivenDecisions {
  /** The file's text; null: there is no file. */
  readonly decisions?: string | null;
  /** For messages. */
  readonly decisionsFile?: string;
}

export interface DecidedLists {
  readonly lists: readonly (ListText & GivenDecisions)[];
  /** Where lists without a folder of their own have their decisions; absent: no file is read. */
  readonly home?: string;
}

/** The decisions on each list as the library keeps them, by list id. */
export function storedDecisions(library: Library): Map<string, DecisionsAt> {
  return new Map([...library.lists.decisions()].map(([id, json]) => [id, { json, path: `decisions of list ${id}` }]));
}

/** The same as they stand now: those in files replace those that were kept. */
export async function readListDecisions(
  library: Library,
  lists: ReadLists,
  { lists: inputs, home }: DecidedLists,
): Promise<Map<string, DecisionsAt>> {
  const decisions = storedDecisions(library);
  for (const [at, { list }] of lists.given.entries()) {
    const { decisions: json, decisionsFile, name } = inputs[at]!;
    const found = json === undefined && home !== undefined ? await findDecisions(list, home) : undefined;
    if (json !== undefined) decisions.set(list.id, { json, path: decisionsFile ?? `decisions of ${name}` });
    else if (found !== undefined && (found.json !== null || isHere(list))) decisions.set(list.id, found);
  }
  return decisions;
}

/** Whether a list is a file of this machine. Without a decisions file beside it, it has no decisions any more. */
export function isHere({ origin }: Pick<ReadingList, 'origin'>): boolean {
  return isAbsolute(origin) && existsSync(origin);
}

/** @throws StemmaError `bad-input` naming what does not fit */
export function parseListDecisions(decisions: ReadonlyMap<string, DecisionsAt>): Map<string, ListDecisions> {
  return new Map(
    [...decisions].flatMap(([id, { json, path }]) => (json === null ? [] : [[id, parseDecisions(json, path)]])),
  );
}

/** Stores what differs. A file that was taken away decides nothing any more, in later ingests of other lists neither. */
export function keepDecisions(library: Library, decisions: ReadonlyMap<string, DecisionsAt>): void {
  const kept = library.lists.decisions();
  for (const [list, { json }] of decisions) {
    const wanted = json ?? (kept.has(list) ? noDecisions : undefined);
    if (wanted !== undefined && wanted !== kept.get(list)) library.lists.writeDecisions(list, wanted);
  }
}
