/** How complete the reference data behind an answer is. */
import type { Completeness, Paper } from '../../answers/paper.ts';

export function completenessOf(papers: readonly Pick<Paper, 'referencesStatus'>[]): Completeness {
  const known = papers.filter(({ referencesStatus: status }) => status === 'known' || status === 'partial');
  return { papersWithReferences: known.length, papers: papers.length };
}
