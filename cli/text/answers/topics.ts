/** Clusters in two levels, with their key papers. */
import { type Cluster, type ClustersAnswer, labelsOf, type Paper } from '../../../graph/index.ts';
import { counted } from '../../../graph/model/phrasing.ts';

export function topicsInWords({ clusters }: ClustersAnswer): string {
  return clusters
    .map(({ terms, members, recorded, keyPapers, parts }) => {
      const size = counted(Math.max(members.length, recorded), 'paper');
      return [`${nameOf(terms)} (${size}): ${examples(keyPapers)}`, ...parts.map(partLine)].join('\n');
    })
    .join('\n\n');
}

function partLine({ terms, keyPapers }: Cluster['parts'][number]): string {
  return `  ${nameOf(terms)}: ${examples(keyPapers)}`;
}

function nameOf(terms: readonly string[]): string {
  return terms.slice(0, 3).join(', ');
}

function examples(papers: readonly Paper[]): string {
  return [...labelsOf(papers).values()].join(', ');
}
