/** The story of a subject, paper by paper. */
import { describePaper, type Story } from '../../../graph/index.ts';

export function storyInWords({ of, papers, main, steps, among }: Story, withEvidence = false): string {
  if (papers.length === 0) return `No paper of ${of.text} has a year.`;
  const lines = papers.flatMap((paper) => [
    `${main.includes(paper.id) ? '●' : '○'} ${describePaper(paper)}`,
    ...(paper.titleStatus === undefined || paper.read === undefined ? [] : [`      ${paper.read[0]}`]),
    ...steps
      .filter(({ citing }) => citing === paper.id)
      .map(({ says, takes, evidence }) => {
        const counts = withEvidence && evidence !== undefined ? `; ${evidence}` : '';
        return `      ${takes === null ? says : `${says}: ${takes}`}${counts}`;
      }),
  ]);
  const legend =
    main.length === 0
      ? 'The key works in order of time; no citation between them is known'
      : '● main path  ○ other key work';
  return [...lines, '', `${legend}; ${papers.length} of ${among} papers`].join('\n');
}
