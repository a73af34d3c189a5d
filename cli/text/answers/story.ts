/** The story of a subject, paper by paper. */
import { describePaper, type Story } from '../../../graph/index.ts';

export function storyInWords({ of, papers, main, steps, among }: Story): string {
  if (papers.length === 0) return `No citation joins the papers of ${of.text}.`;
  const lines = papers.flatMap((paper) => [
    `${main.includes(paper.id) ? '●' : '○'} ${describePaper(paper)}`,
    ...steps
      .filter(({ citing }) => citing === paper.id)
      .map(({ says, takes }) => `      ${takes === null ? says : `${says}: ${takes}`}`),
  ]);
  return [...lines, '', `● main path  ○ key route; ${papers.length} of ${among} papers`].join('\n');
}
