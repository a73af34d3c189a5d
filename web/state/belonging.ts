/** Which subject a paper belongs to, and how subjects and sections are called. */

import { capitalized } from '../../graph/model/phrasing.ts';
import type { Cluster } from '../api/client.ts';

export type NamedCluster = Pick<Cluster, 'terms' | 'number'>;

export function clusterOfPapers(clusters: readonly Cluster[]): ReadonlyMap<string, number> {
  return new Map(clusters.flatMap(({ number, members }) => members.map((id) => [id, number] as const)));
}

/** Name of a cluster: the words by which its titles differ. */
export function clusterName({ terms, number }: NamedCluster): string {
  if (terms.length === 0) return `Cluster ${number + 1}`;
  const words = terms.slice(0, 2).join(', ');
  return capitalized(words);
}

/** How a section is written: its headings, outermost first. */
export function sectionName(section: readonly string[]): string {
  return section.join(' / ');
}
