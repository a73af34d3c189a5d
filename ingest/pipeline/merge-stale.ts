/** Applies today's rules to the works that an earlier release merged. A schema step has noted which. */
import { checkDecided } from '../library/decisions/decisions-check.ts';
import type { Library } from '../library/library.ts';
import { parseListDecisions, storedDecisions } from './list-decisions.ts';
import { updateLibrary } from './update-library.ts';

/**
 * Commits part by part, so that a killed run goes on where it was.
 * @param patience how long to wait for another writer, in milliseconds
 */
export async function mergeStale(
  library: Library,
  onProgress: (done: number, total: number) => void,
  patience?: number,
): Promise<void> {
  const total = library.evidence.staleCount();
  if (total > 0) onProgress(0, total);
  for (let left = total; left > 0; ) {
    await library.transaction(async (writer) => {
      const decisions = new Map(parseListDecisions(storedDecisions(writer)));
      const formerly = checkDecided(decisions).decided;
      const evidence = { records: [], references: [] };
      await updateLibrary(writer, { evidence, decisions, formerly, sources: [], searched: new Map(), someStale: true });
    }, patience);
    left = library.evidence.staleCount();
    onProgress(total - left, total);
  }
}
