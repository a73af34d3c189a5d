/** Applies today's rules to the works that an earlier release merged. A schema step has noted which. */
import { checkDecided } from '../library/decisions/decisions-check.ts';
import type { Library } from '../library/library.ts';
import { parseListDecisions, storedDecisions } from './list-decisions.ts';
import { updateLibrary } from './update-library.ts';

/** @param patience how long to wait for another writer, in milliseconds */
export async function mergeStale(library: Library, patience?: number): Promise<void> {
  if (library.evidence.staleCount() === 0) return;
  await library.transaction(async (writer) => {
    const decisions = new Map(parseListDecisions(storedDecisions(writer)));
    const formerly = checkDecided(decisions).decided;
    const evidence = { records: [], references: [] };
    await updateLibrary(writer, { evidence, decisions, formerly, sources: [], searched: new Map() });
  }, patience);
}
