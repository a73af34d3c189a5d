/** Tells whether a list belongs to another field than the other lists of its workspace. */
import { type GraphStore, StemmaError } from '../graph/index.ts';

/** Enough to recognise a field. */
const sample = { papers: 2000, citations: 50_000 };
/** Distant fields still share a few works, such as textbooks of statistics. */
const chanceOverlap = 0.02;

/** Compares the listed papers with their references. @throws StemmaError `not-found` */
export async function isUnrelated(graph: GraphStore, list: string): Promise<boolean> {
  const lists = (await graph.lists()).map(({ id }) => id);
  if (!lists.includes(list)) throw new StemmaError('not-found', `There is no list ${list}.`);
  if (lists.length === 1) return false;
  const own = await withReferences(graph, await listedIn(graph, [list]));
  if (own === null) return false;
  const sharesWith = (others: ReadonlySet<string>, size: number) =>
    [...own].filter((id) => others.has(id)).length >= chanceOverlap * size;
  const listed = await listedIn(
    graph,
    lists.filter((id) => id !== list),
  );
  // Often the listed papers tell, and their references need not be read.
  if (sharesWith(listed, own.size)) return false;
  const others = await withReferences(graph, listed);
  return others !== null && !sharesWith(others, Math.min(own.size, others.size));
}

async function listedIn(graph: GraphStore, lists: readonly string[]): Promise<Set<string>> {
  const contents = await Promise.all(lists.map((id) => graph.list(id)));
  return new Set(
    contents.flatMap((each) => each?.entries.flatMap(({ papers }) => papers).slice(0, sample.papers) ?? []),
  );
}

/** null when no reference is known: then nothing can be told. */
async function withReferences(graph: GraphStore, listed: ReadonlySet<string>): Promise<Set<string> | null> {
  const { citations } = await graph.expand([...listed], 'references', { limit: sample.citations });
  return citations.length === 0 ? null : new Set([...listed, ...citations.map(({ cited }) => cited)]);
}
