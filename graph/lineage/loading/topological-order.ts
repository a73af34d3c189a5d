/**
 * Owns numbering papers so that what must come before comes before, as close to a given rank as that allows.
 *
 * Source: A. B. Kahn (1962), "Topological sorting of large networks", Comm. ACM 5(11), doi:10.1145/368996.369025, with
 * a heap instead of a list: of all papers that may come next, the one with the smallest rank does.
 */
import type { CompressedRows } from '../arrays/compressed-rows.ts';
import { PaperHeap } from './paper-heap.ts';

/**
 * The place of each paper; papers are given by rank. Row u of `later` holds the papers that must come after u.
 *
 * @param later acyclic
 */
export function topologicalPlaces(later: CompressedRows): Uint32Array {
  const { offsets, targets } = later;
  const count = offsets.length - 1;
  const missing = new Uint32Array(count);
  for (let e = 0; e < targets.length; e++) missing[targets[e]!]!++;
  const places = new Uint32Array(count);
  const ready = new PaperHeap(count, (a, b) => a - b);
  // Go through the ranks in order. Only papers that had to wait when it was their turn pass through the heap.
  let turn = 0;
  for (let place = 0; place < count; place++) {
    if (ready.isEmpty) while (missing[turn]! > 0) turn++;
    const u = ready.isEmpty ? turn++ : ready.pop();
    places[u] = place;
    const end = offsets[u + 1]!;
    for (let e = offsets[u]!; e < end; e++) {
      const v = targets[e]!;
      if (--missing[v]! === 0 && v < turn) ready.push(v);
    }
  }
  return places;
}
