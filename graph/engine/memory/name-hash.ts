import { fnv1a } from '../../model/hash.ts';

/** Hashes a folded name, so that papers can be compared by their names without holding them in memory. */
export function nameHash(name: string): number {
  return fnv1a(name) >>> 1;
}
