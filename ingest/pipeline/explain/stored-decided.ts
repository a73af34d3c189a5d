/** What persons said of pairs of works, in all lists of a store, each with where it is said. */
import { parseDecisions } from '../../library/decisions/decisions.ts';
import type { Library } from '../../library/library.ts';

export interface DecidedPair {
  readonly pair: readonly [string, string];
  readonly list: string;
}

export interface StoredDecided {
  readonly same: readonly DecidedPair[];
  readonly different: readonly DecidedPair[];
}

export function storedDecided(library: Library): StoredDecided {
  const same: DecidedPair[] = [];
  const different: DecidedPair[] = [];
  for (const [list, json] of library.lists.decisions()) {
    const decisions = parseDecisions(json, `decisions of list ${list}`);
    same.push(...decisions.same.map((pair) => ({ pair, list })));
    different.push(...decisions.different.map((pair) => ({ pair, list })));
  }
  return { same, different };
}

/** The word on two works, each known by several keys; undefined when nobody spoke. */
export function decidedOf(
  pairs: readonly DecidedPair[],
  ofA: ReadonlySet<string>,
  ofB: ReadonlySet<string>,
): DecidedPair | undefined {
  return pairs.find(({ pair: [one, other] }) => (ofA.has(one) && ofB.has(other)) || (ofA.has(other) && ofB.has(one)));
}
