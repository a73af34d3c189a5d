/** What `stemma check` found in one file, for all formats. */
import type { CheckReport, Since } from '../../ingest/index.ts';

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
