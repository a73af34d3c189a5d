/**
 * One transaction's worth of changes, in the order that the contract gives. Every step reads what is there and writes only what
 * differs, so the whole may run again from the start when the server asks for it.
 */
import type { ManagedTransaction } from 'neo4j-driver';
import type { ApplyResult, GraphChanges } from '../graph-store.ts';
import { noteChange } from './recent-changes.ts';
import { removeCitationsOf, writeCitations } from './write-citations.ts';
import { nameInLines, removeLists, writeLines, writeLists } from './write-lists.ts';
import { movePapers, removePapers, writeAliases, writePapers } from './write-papers.ts';
import { linkSystems, writeSystems } from './write-systems.ts';
import { Writing } from './writing.ts';

export const setOrigin = 'MATCH (s:Stemma) SET s.library = $library, s.change = toInteger($change)';

/** Writing to the node holds its lock until the transaction ends: writers, and readers of the whole, take turns. */
export const takeTurn = `MATCH (s:Stemma) SET s.turn = true REMOVE s.turn
  RETURN s.version AS version, s.library IS NULL AS isFilling, EXISTS { (:Line) } OR EXISTS { (:System) } AS refersToPapers`;

/**
 * @returns besides, whether the graph is being filled; then the origin is not set yet
 * @throws StemmaError `bad-input` naming the first alias or citation whose paper does not exist
 */
export async function applyChanges(
  transaction: ManagedTransaction,
  changes: GraphChanges,
  cleared: { readonly papers: number; readonly citations: number },
): Promise<ApplyResult & { readonly isFilling: boolean }> {
  const [state] = (await transaction.run(takeTurn)).records;
  const isFilling: boolean = state?.get('isFilling') ?? true;
  const writing = new Writing(transaction, isFilling);
  const version: number = state?.get('version') ?? 0;
  writing.changed = cleared.papers > 0;
  const { moves = [], removePapers: gone = [] } = changes;
  await movePapers(writing, moves);
  const removedCitations = await removeCitationsOf(writing, gone);
  const removedPapers = await removePapers(writing, gone);
  await removeLists(writing, changes.removeLists ?? []);
  const { fresh, ...papers } = await writePapers(writing, changes.papers ?? []);
  await writeAliases(writing, changes);
  const citations = await writeCitations(writing, changes.citations ?? [], changes.whole);
  if (state?.get('refersToPapers')) {
    const renamed = [...fresh, ...moves.map(({ to }) => to)];
    await nameInLines(writing, renamed);
    await linkSystems(writing, renamed);
  }
  await writeLists(writing, changes.lists ?? []);
  await writeLines(writing, changes.lines ?? []);
  if (changes.systems !== undefined) await writeSystems(writing, changes.systems);
  if (changes.origin !== undefined && !isFilling) await writing.run(setOrigin, { ...changes.origin });
  return {
    isFilling,
    papers: { ...papers, removed: removedPapers + cleared.papers },
    citations: { ...citations, removed: citations.removed + removedCitations + cleared.citations },
    version: writing.changed ? await noteChange(writing, changes) : version,
  };
}
