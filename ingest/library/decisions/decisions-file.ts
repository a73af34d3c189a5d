/** Where a list's decisions lie: beside a local list, else in the home folder. */
import { constants } from 'node:fs';
import { access, readFile } from 'node:fs/promises';
import { basename, dirname, extname, isAbsolute, join } from 'node:path';
import { StemmaError } from '../../../graph/model/errors.ts';
import type { ReadingList } from '../../../graph/model/reading-list.ts';
import { fileNameOf } from '../lists/list-ids.ts';

/** `lists/systems.md` has its decisions in `lists/systems.md.stemma.json`. */
export function decisionsPath(listPath: string): string {
  return `${listPath}.stemma.json`;
}

/** The name from before, without the list's ending: lists that differ in it only shared one file. */
function formerPath(listPath: string): string {
  return decisionsPath(listPath.slice(0, listPath.length - extname(listPath).length));
}

/** Where version 0.1 kept them. Such a file counts unless its "list" names another list. */
export function formerDecisionsPaths({ id, origin }: Pick<ReadingList, 'id' | 'origin'>, home: string): string[] {
  const byId = decisionsPath(join(home, 'lists', id));
  if (!isAbsolute(origin)) return [byId];
  // A posted list was a file in the home, which may have been moved since.
  const moved = basename(dirname(origin)) === 'lists' ? [formerPath(join(home, 'lists', basename(origin)))] : [];
  return [...new Set([formerPath(origin), ...moved, byId])];
}

/** For lists without a place of their own: addresses, standard input, what comes with Stemma, read-only folders. */
export function decisionsPathAtHome(origin: string, home: string): string {
  return decisionsPath(join(home, 'lists', fileNameOf(origin)));
}

export interface DecisionsAt {
  /** Where they are, or where they are to be written when there are none. */
  readonly path: string;
  /** The file's text; null when there is none. */
  readonly json: string | null;
}

/** @throws StemmaError `bad-input` when there is a file that cannot be read */
export async function findDecisions(
  { id, origin }: Pick<ReadingList, 'id' | 'origin'>,
  home: string,
): Promise<DecisionsAt> {
  const atHome = decisionsPathAtHome(origin, home);
  const beside = isAbsolute(origin) ? [decisionsPath(origin)] : [];
  for (const path of [...beside, atHome]) {
    const json = await readText(path);
    if (json !== null) return { path, json };
  }
  for (const path of formerDecisionsPaths({ id, origin }, home)) {
    const json = await readText(path);
    if (json !== null && (listNamedIn(json) ?? id) === id) return { path, json };
  }
  return { path: beside[0] !== undefined && (await isWritable(dirname(origin))) ? beside[0] : atHome, json: null };
}

/** What may stand beside a list about it, under the name of today and the one from before. */
export async function decisionsTexts(origin: string): Promise<(string | null)[]> {
  return isAbsolute(origin) ? Promise.all([decisionsPath(origin), formerPath(origin)].map(readText)) : [];
}

function listNamedIn(json: string): unknown {
  try {
    return (JSON.parse(json) as { list?: unknown } | null)?.list;
  } catch {
    return undefined;
  }
}

/** @throws StemmaError `bad-input` when there is a file that cannot be read */
export async function readText(path: string): Promise<string | null> {
  return readFile(path, 'utf8').catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT' || cause.code === 'ENOTDIR') return null;
    throw new StemmaError('bad-input', `${path} cannot be read (${cause.code ?? cause.message}).`, { cause });
  });
}

async function isWritable(folder: string): Promise<boolean> {
  return access(folder, constants.W_OK).then(
    () => true,
    () => false,
  );
}
