/** Why a paper of a story follows from the earlier ones. */
import { pictureLabel, withPictureLabels } from '../../../graph/layout/picture-labels.ts';
import type { Story } from '../../api/client.ts';

const list = new Intl.ListFormat('en', { type: 'conjunction' });

/** One sentence for each step that is known to be more than a citation, and one for all others. */
export function reasonsOf({ steps, papers }: Pick<Story, 'steps' | 'papers'>, id: string): string[] {
  const own = steps.filter(({ citing }) => citing === id);
  const labelOf = (cited: string): string => pictureLabel(papers.find((paper) => paper.id === cited)!);
  const said = own.map((step) => ({ ...step, says: withPictureLabels(step.says, papers) }));
  const plain = said.filter(({ says, takes, cited }) => takes === null && says.endsWith(` cites ${labelOf(cited)}`));
  return [
    ...said
      .filter((step) => !plain.includes(step))
      .map(({ says, takes }) => (takes === null ? says : `${says}: ${takes}`)),
    ...(plain.length === 0 ? [] : [`Cites ${list.format(plain.map(({ cited }) => labelOf(cited)))}`]),
  ];
}

/** The counts behind a paper's steps, one line each; empty if there are none. */
export function evidenceOf({ steps, papers }: Pick<Story, 'steps' | 'papers'>, id: string): string {
  const lines = steps.flatMap(({ citing, says, evidence }) =>
    citing === id && evidence !== undefined ? `${withPictureLabels(says, papers)}: ${evidence}` : [],
  );
  return lines.join('\n');
}
