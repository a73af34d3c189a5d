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
import type { LookedUpEntry } from '../look-up-again.ts';
import { paperOf } from '../resolve-lists.ts';
import type { OnSlow } from '../stored-lines.ts';
import { updateLibrary } from '../update-library.ts';

export type ChangedEntry = LookedUpEntry;

class SlowChange extends Error {}

/**
 * Reads decisions and list, and stores what follows, in one transaction.
 * @param readFile gives the decisions file as it is by then
 * @param options.patience how long to wait for another writer, in milliseconds
 * @param options.onlyQuick stores nothing if a large list would have to be read or looked up
 * @returns the entries that changed, or null when nothing was stored and an ingest is needed
 * @throws StemmaError `store-busy`; `bad-input` when the file cannot be read
 */
export async function settle(
  stores: Stores,
  listId: string,
  readFile: () => Promise<DecisionsAt>,
  { patience, onlyQuick = false }: { readonly patience?: number; readonly onlyQuick?: boolean } = {},
): Promise<readonly ChangedEntry[] | null> {
  const onSlow = () => {
    if (onlyQuick) throw new SlowChange();
  };
  const work = async (library: Library) => settleNow(library, listId, await readFile(), onSlow);
  const changed = await stores.library.transaction(work, patience).catch((error: unknown) => {
    if (error instanceof SlowChange) return null;
    throw error;
  });
  if (changed !== null) await followIfThere(stores);
  return changed;
}

async function settleNow(
  library: Library,
  listId: string,
  file: DecisionsAt,
  onSlow: OnSlow,
): Promise<readonly ChangedEntry[] | null> {
  if (library.lists.head(listId) === undefined || file.json === null) return null;
  const former = storedDecisions(library);
  const now = parseDecisions(file.json, file.path);
  const before = parseDecisions(former.get(listId)?.json ?? noDecisions, `decisions of list ${listId}`);
  if ([...before.entries.keys()].some((key) => !now.entries.has(key))) return null;
  const named = [...now.entries.values()].flatMap(({ papers = [] }) => papers);
  if (named.some((id) => paperOf(library, id) === undefined)) return null;
  const decisions = new Map([...former, [listId, file] as const]);
  const { entries } = await updateLibrary(library, {
    evidence: { records: [], references: [] },
    decided: { list: listId, before },
    onSlow,
    decisions: parseListDecisions(decisions),
    formerly: checkDecided(parseListDecisions(former)).decided,
    sources: [],
    searched: new Map(),
  });
  keepDecisions(library, decisions);
  return entries.filter((entry) => !isSameOutcome(entry.before, entry.after));
}

function isSameOutcome(a: StoredEntry, b: StoredEntry): boolean {
  const outcome = ({ status, decidedBy, papers }: StoredEntry) => [status, decidedBy, papers];
  return isDeepStrictEqual(outcome(a), outcome(b));
}
