/** Owns turning steps from a frontier, one row a paper, into citations in the order that stores promise. */

import type { Record as Row } from 'neo4j-driver';
import { firstOfEach } from '../../model/arrays.ts';
import type { NeighbourDirection } from '../../model/citation.ts';
import { compareCodePoints } from '../code-points.ts';
import type { Expansion } from '../graph-store.ts';

type Ends = Expansion['citations'][number];

/** Rows of `near`, a paper of the frontier, and `far`, the ids at the other ends. By citing, then cited id. */
export function stepsToCitations(rows: readonly Row[], direction: NeighbourDirection): Ends[] {
  const citations = rows.flatMap((row): Ends[] => {
    const near: string = row.get('near');
    const far: string[] = row.get('far');
    return far.map((id) => (direction === 'references' ? { citing: near, cited: id } : { citing: id, cited: near }));
  });
  return citations.sort((a, b) => compareCodePoints(a.citing, b.citing) || compareCodePoints(a.cited, b.cited));
}

/** Changes since the server counted may have brought more than the limit. */
export function cutExpansion(citations: readonly Ends[], limit: number): Expansion {
  return { citations: citations.slice(0, limit), truncated: citations.length > limit };
}

/** Keeps the first of citations between the same papers: users can create a second relationship in Neo4j. */
export function distinct<T extends { readonly citing: string; readonly cited: string }>(citations: readonly T[]): T[] {
  return firstOfEach(citations, ({ citing, cited }) => `${citing}\n${cited}`);
}
