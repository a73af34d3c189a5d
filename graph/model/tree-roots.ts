/** Chooses the papers from which the tree of a subject grows. */
import type { LineageDirection } from './citation.ts';

/** Papers of a topic that join its key works as roots toward older papers: classics often have no known references. */
const typicalPapers = 12;

/** Returns the key works of a topic that has some, else all papers of the subject. */
export function treeRoots(
  { papers, keyWorks }: { readonly papers: readonly string[]; readonly keyWorks?: number },
  direction: LineageDirection,
): readonly string[] {
  if (keyWorks === undefined) return papers;
  return papers.slice(0, direction === 'descendants' ? keyWorks : keyWorks + typicalPapers);
}
