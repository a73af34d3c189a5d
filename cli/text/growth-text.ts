/** The results of `expand` and `update` as text. */
import { describePaper } from '../../graph/index.ts';
import { citersHere, expansionInWords, updateInWords } from '../../graph/model/coverage.ts';
import { labelOf } from '../../graph/model/paper-label.ts';
import type { ExpandReport, UpdateReport } from '../../ingest/index.ts';

export function describeExpansion({ expanded, graphBehind }: ExpandReport): string {
  if (graphBehind !== null) return `The library has it; the graph follows later: ${graphBehind}`;
  return expanded
    .map((paper) => `${describePaper(paper)}\n  ${expansionInWords(paper)} ${citersHere(paper)}`)
    .join('\n');
}

export function describeUpdate(report: UpdateReport): string {
  const papers = report.newPapers.map(
    (paper) => `${describePaper(paper)}\n  ${paper.id}, cites ${paper.cites.map(labelOf).join(', ')}`,
  );
  return [...papers, updateInWords(report)].join('\n');
}
