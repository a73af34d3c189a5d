/** Why a paper is a prerequisite, in the same words as on the page. */
import { type Paper, type PrerequisitesAnswer, reasonsInWords, shorten } from '../../graph/index.ts';

type Prerequisite = PrerequisitesAnswer['prerequisites'][number];

export function describeReasons(prerequisite: Prerequisite, papers: ReadonlyMap<string, Paper>): string[] {
  return reasonsInWords(prerequisite, (id) => {
    const paper = papers.get(id);
    return paper === undefined ? id : (paper.shortName ?? shorten(paper.title, 40));
  });
}
