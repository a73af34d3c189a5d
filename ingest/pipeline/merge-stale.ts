/** Applies today's readers and rules to what an earlier release read and merged. A schema step has noted which. */
import { StemmaError } from '../../graph/model/errors.ts';
import { checkDecided } from '../library/decisions/decisions-check.ts';
import type { Library } from '../library/library.ts';
import type { PaperMention } from '../read/entry/read-item.ts';
import { parseListDecisions, storedDecisions } from './list-decisions.ts';
import { listKey } from './list-evidence.ts';
import type { ReadList } from './list-input.ts';
import { readWhole } from './stored-lines.ts';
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
  const count = () => library.evidence.staleCount() + library.lists.stale().length;
  const total = count();
  if (total > 0) onProgress(0, total);
  for (let left = total; left > 0; ) {
    await library.transaction(async (writer) => {
      const decisions = new Map(parseListDecisions(storedDecisions(writer)));
      const formerly = checkDecided(decisions).decided;
      const evidence = { records: [], references: [] };
      const reread = nextStaleList(writer);
      await updateLibrary(writer, {
        evidence,
        reread,
        decisions,
        formerly,
        sources: [],
        searched: new Map(),
        someStale: true,
      });
    }, patience);
    left = count();
    onProgress(total - left, total);
  }
}

/** A list that today's reader refuses stays as it was read. */
function nextStaleList(library: Library): ReadList | undefined {
  const [id] = library.lists.stale();
  if (id === undefined) return undefined;
  library.lists.takeStale(id);
  try {
    return withoutNewKeys(library, readWhole(library, id));
  } catch (error) {
    if (error instanceof StemmaError) return undefined;
    throw error;
  }
}

/** Manuscripts use the keys that were exported. A key that only today's reader finds counts when its file is ingested again. */
function withoutNewKeys(library: Library, read: ReadList): ReadList {
  const stored = library.evidence.records(library.evidence.keysFrom(`${listKey(read.list)}#`));
  const known = new Set<string | undefined>(Array.from(stored.values(), ({ citationKey }) => citationKey));
  const kept = (mention: PaperMention): PaperMention => {
    if (mention.record === undefined || known.has(mention.record.citationKey)) return mention;
    const { citationKey: _, ...record } = mention.record;
    return { ...mention, record };
  };
  return { ...read, items: read.items.map((item) => ({ ...item, mentions: item.mentions.map(kept) })) };
}
