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
  const own = await withReferences(graph, [list]);
  const others = await withReferences(
    graph,
    lists.filter((id) => id !== list),
  );
  if (own === null || others === null) return false;
  const shared = [...own].filter((id) => others.has(id)).length;
  return shared < chanceOverlap * Math.min(own.size, others.size);
}

/** null when no reference is known: then nothing can be told. */
async function withReferences(graph: GraphStore, lists: readonly string[]): Promise<Set<string> | null> {
  const contents = await Promise.all(lists.map((id) => graph.list(id)));
  const listed = contents.flatMap(
    (each) => each?.entries.flatMap(({ papers }) => papers).slice(0, sample.papers) ?? [],
  );
  const { citations } = await graph.expand([...new Set(listed)], 'references', { limit: sample.citations });
  return citations.length === 0 ? null : new Set([...listed, ...citations.map(({ cited }) => cited)]);
}
