/** What `stemma check` found in one file, for all formats. */
import type { CheckReport, Since } from '../ingest/index.ts';

/** A list that was checked, as the formats print it. */
export interface CheckedFile extends CheckReport {
  /** As a person in this folder names it. */
  readonly path: string;
  /** Findings that are left out because the list's decisions accept them. */
  readonly accepted: number;
  /** What an earlier version had already, and what it alone had; null when there was none to compare with. */
  readonly since: Omit<Since, 'added'> | null;
  /** The changes as a unified diff; empty when there are none. */
  readonly patch: string;
}

/** Whether the hosts answered for all of the list, for a part, or not at all. */
export function coverageOf({ online, notLookedUp, unchecked }: CheckReport): 'all' | 'part' | 'none' {
  const sources = Object.values(online.requests);
  // The first source is asked for nearly everything: if it needed no request, the cache had the list.
  const isSilent = (sources[0]?.failed ?? 0) > 0 && sources.every(({ answered }) => answered === 0);
  if (online.noNetwork || isSilent || unchecked.some(({ why }) => why === 'no network')) return 'none';
  return online.missing.length > 0 || notLookedUp > 0 || unchecked.some(({ didAnswer }) => !didAnswer) ? 'part' : 'all';
}
