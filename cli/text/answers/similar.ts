/** Similar papers, each with the counts that speak for it. */
import type { SimilarAnswer } from '../../../graph/index.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { inColumns, usualPapers } from '../paper-lines.ts';

export function similarInWords({ papers }: SimilarAnswer, limit = usualPapers, list = inColumns): string {
  return list(
    papers
      .slice(0, limit)
      .map(({ paper, coCitations, sharedReferences }) => [
        paper,
        `cited together by ${coCitations}, ${counted(sharedReferences, 'reference')} shared`,
      ]),
  );
}
