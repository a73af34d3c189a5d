/** The story of a subject, paper by paper. */
import { describePaper, type Story } from '../../../graph/index.ts';

export function storyInWords({ of, papers, main, steps, among }: Story, withEvidence = false): string {
  if (papers.length === 0) return `No citation joins the papers of ${of.text}.`;
  const lines = papers.flatMap((paper) => [
    `${main.includes(paper.id) ? '●' : '○'} ${describePaper(paper)}`,
    ...steps
      .filter(({ citing }) => citing === paper.id)
      .map(({ says, takes, evidence }) => {
        const counts = withEvidence && evidence !== undefined ? `; ${evidence}` : '';
        return `      ${takes === null ? says : `${says}: ${takes}`}${counts}`;
      }),
  ]);
  return [...lines, '', `● main path  ○ key route; ${papers.length} of ${among} papers`].join('\n');
}
