/** Which citing works a run asks for. Pure, so that the run and its plan count the same requests. */

import { chunks } from '../../../graph/model/arrays.ts';
import type { CitingOptions, MetadataSource } from '../../sources/metadata-source.ts';
import { type PlannedAsking, sumPlanned } from '../../sources/source-planner.ts';

/** A number: that many of the most cited for each paper. `auto`: a sample that fits the keyless daily budget. */
export type CitationCount = number | 'auto';

export interface CitingRequest extends Omit<CitingOptions, 'orCiting'> {
  /** Record keys; a work counts if it cites any of them. */
  readonly cited: readonly string[];
  readonly limit: number;
}

/** Papers that one request may ask about. */
export const maxGroup = 50;

const sample = {
  /** The most cited: few seeds share `inAll`; in a list each gets `each`. */
  inAll: 200,
  each: 24,
  /** Beyond this, papers share requests, which bounds credits, time and memory. */
  maxRequests: 150,
  /** For a source that takes one paper a request, about a second each. */
  maxSingleRequests: 30,
  /** Recent works have had no time to be cited, so they are ranked among themselves. */
  recentYears: 2,
  recent: 50,
  maxRecentRequests: 10,
};

/**
 * @param keys this source's records of the seeds, the most cited first
 * @param run.seeds how many there are in all sources
 */
export function citingRequests(
  keys: readonly string[],
  { capabilities }: MetadataSource,
  run: { readonly citations: CitationCount; readonly seeds: number; readonly thisYear: number },
): CitingRequest[] {
  const { citations, seeds, thisYear } = run;
  if (citations !== 'auto') return citations === 0 ? [] : keys.map((key) => ({ cited: [key], limit: citations }));
  const limit = Math.max(sample.each, Math.floor(sample.inAll / seeds));
  if (capabilities.filtersCitations !== true) {
    return keys.slice(0, sample.maxSingleRequests).map((key) => ({ cited: [key], limit }));
  }
  const groups = (size: number, max: number) => [...chunks(keys, size)].slice(0, max);
  const size = Math.min(maxGroup, Math.ceil(keys.length / sample.maxRequests));
  const since = `${thisYear - sample.recentYears}-01-01`;
  return [
    ...groups(size, sample.maxRequests).map((cited) => ({ cited, limit })),
    ...groups(maxGroup, sample.maxRecentRequests).map((cited) => ({ cited, limit: sample.recent, since })),
  ];
}

export function plannedCiting(requests: readonly CitingRequest[], { planner }: MetadataSource): PlannedAsking {
  return sumPlanned(requests.flatMap(({ cited, limit }) => planner?.citations(cited.slice(0, 1), limit) ?? []));
}
