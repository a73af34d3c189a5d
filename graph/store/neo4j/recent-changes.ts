/**
 * Notes on the `:Stemma` node which papers the last transactions were about, so that whoever holds the graph reads only these anew.
 * `changedPapers` has their ids, oldest first; `changedCounts` says how many belong to each of the last versions. `marks` has
 * the number of each of those versions with a random text.
 */
import { int, type Record as Row } from 'neo4j-driver';
import { changedPapers } from '../changed-papers.ts';
import type { GraphChanges } from '../graph-store.ts';
import { texts } from './properties.ts';
import type { Writing } from './writing.ts';

/** Keep the notes small: every transaction rewrites them. */
const most = { papers: 5_000, versions: 100 } as const;

export const recentChanges =
  'MATCH (s:Stemma) RETURN s {.version, .changedPapers, .changedCounts, .changedUpTo, .marks} AS state';
const write = `MATCH (s:Stemma)
  SET s.version = s.version + 1, s.changedPapers = $papers, s.changedCounts = $counts
  WITH s SET s.changedUpTo = s.version, s.marks = $marks + (toString(toInteger(s.version)) + ' ' + randomUUID())
  RETURN s.version AS version`;

/** Counts a transaction that changed something. @returns the new version */
export async function noteChange(writing: Writing, changes: GraphChanges): Promise<number> {
  const [state] = await writing.run(recentChanges);
  const kept = changes.clear === true ? [] : [...notesIn(state), [...changedPapers(changes)]].slice(-most.versions);
  while (kept.reduce((sum, { length }) => sum + length, 0) > most.papers) kept.shift();
  const marks = texts(state?.get('state').marks).slice(-most.versions);
  const [row] = await writing.run(write, { marks, papers: kept.flat(), counts: kept.map(({ length }) => int(length)) });
  return row!.get('version');
}

/** Null: some of the transactions since then are not known any more. @param row of `recentChanges` */
export function changedSince(row: Row | undefined, version: number): string[] | null {
  const notes = notesIn(row);
  const behind = row?.get('state').version - version;
  return behind >= 0 && behind <= notes.length ? [...new Set(notes.slice(notes.length - behind).flat())] : null;
}

/** @param row of `recentChanges` */
export function markOf(row: Row | undefined, version: number): string | null {
  return texts(row?.get('state').marks).findLast((mark) => mark.startsWith(`${version} `)) ?? null;
}

/** The papers of each version; none when the notes or the version were edited by hand. */
function notesIn(row: Row | undefined): string[][] {
  const { version, changedPapers: papers, changedCounts: counts, changedUpTo } = row?.get('state') ?? {};
  const ids = [...texts(papers)];
  const isWhole = Array.isArray(counts) && counts.reduce((sum, count) => sum + count, 0) === ids.length;
  return isWhole && changedUpTo === version ? counts.map((count) => ids.splice(0, count)) : [];
}
