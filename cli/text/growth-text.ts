/** The results of `expand`, `fetch-titles` and `update` as text. */
import { describePaper } from '../../graph/index.ts';
import { citersHere, expansionInWords, updateInWords } from '../../graph/model/coverage.ts';
import { labelOf } from '../../graph/model/paper-label.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import type { ExpandReport, TitlesReport, UpdateReport } from '../../ingest/index.ts';

export function describeExpansion({ expanded, graphBehind }: ExpandReport): string {
  if (graphBehind !== null) return `The library has it; the graph follows later: ${graphBehind}`;
  return expanded
    .map((paper) => `${describePaper(paper)}\n  ${expansionInWords(paper)} ${citersHere(paper)}`)
    .join('\n');
}

export function describeTitles({ titles: { asked, found } }: TitlesReport): string {
  if (asked === 0) return 'No work lacks its record.';
  return `Found the records of ${printNumber(found)} of ${printNumber(asked)} cited works.`;
}

export function describeUpdate(report: UpdateReport): string {
  const papers = report.newPapers.map(
    (paper) => `${describePaper(paper)}\n  ${paper.id}, cites ${paper.cites.map(labelOf).join(', ')}`,
  );
  return [...papers, updateInWords(report)].join('\n');
}
