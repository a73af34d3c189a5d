/**
 * New decisions brought into the library and the graph at once. Ids that nobody has, and what is taken back, need the sources,
 * and so an ingest.
 */
import { isDeepStrictEqual } from 'node:util';
import type { StoredEntry } from '../../../graph/model/reading-list.ts';
import { noDecisions, parseDecisions } from '../../library/decisions/decisions.ts';
import { checkDecided } from '../../library/decisions/decisions-check.ts';
import type { DecisionsAt } from '../../library/decisions/decisions-file.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import { followIfThere } from '../follow-library.ts';
import { keepDecisions, parseListDecisions, storedDecisions } from '../list-decisions.ts';
import { paperOf } from '../resolve-lists.ts';
import { updateLibrary } from '../update-library.ts';

export interface ChangedEntry {
  readonly before: StoredEntry;
  readonly after: StoredEntry;
}

/**
 * Reads decisions and list, and stores what follows, in one transaction.
 * @param readFile gives the decisions file as it is by then
 * @param patience how long to wait for another writer, in milliseconds
 * @returns the entries that changed, or null when nothing was stored and an ingest is needed
 * @throws StemmaError `store-busy`; `bad-input` when the file cannot be read
 */
export async function settle(
  stores: Stores,
  listId: string,
  readFile: () => Promise<DecisionsAt>,
  patience?: number,
): Promise<readonly ChangedEntry[] | null> {
  const work = async (library: Library) => settleNow(library, listId, await readFile());
  const changed = await stores.library.transaction(work, patience);
  if (changed !== null) await followIfThere(stores);
  return changed;
}

async function settleNow(library: Library, listId: string, file: DecisionsAt): Promise<readonly ChangedEntry[] | null> {
  const stored = library.lists.find(listId);
  if (stored === undefined || file.json === null) return null;
  const former = storedDecisions(library);
  const now = parseDecisions(file.json, file.path);
  const before = parseDecisions(former.get(listId)?.json ?? noDecisions, `decisions of list ${listId}`);
  if ([...before.entries.keys()].some((key) => !now.entries.has(key))) return null;
  const named = [...now.entries.values()].flatMap(({ papers = [] }) => papers);
  if (named.some((id) => paperOf(library, id) === undefined)) return null;
  const decisions = new Map([...former, [listId, file] as const]);
  await updateLibrary(library, {
    evidence: { records: [], references: [] },
    decided: [stored.list],
    decisions: parseListDecisions(decisions),
    formerly: checkDecided(parseListDecisions(former)).decided,
    sources: [],
    searched: new Map(),
  });
  keepDecisions(library, decisions);
  const after = new Map(library.lists.entries(listId).map((entry) => [entry.key, entry]));
  return stored.entries.flatMap((entry) => {
    const changed = after.get(entry.key);
    return changed === undefined || isSameOutcome(entry, changed) ? [] : [{ before: entry, after: changed }];
  });
}

function isSameOutcome(a: StoredEntry, b: StoredEntry): boolean {
  const outcome = ({ status, decidedBy, papers }: StoredEntry) => [status, decidedBy, papers];
  return isDeepStrictEqual(outcome(a), outcome(b));
}
