/** Why a paper stands where it does in a family tree, as a sentence for the picture and for the list beside it. Pure. */
import { pictureLabel } from '../../graph/layout/picture-labels.ts';
import type { Answer, AnswerCitation, AnswerPaper } from './answer.ts';

/** The reason says what the newer paper does with the older one, "it": "extends it: with logs", "mentions it 3 times". */
const older = /^([^:;]*?)\bit\b/;

/**
 * "COPS extends PNUTS: …", whichever of the two is shown under the other.
 * @returns null for roots, in the field, and where nothing is said
 */
export function whyShown({ papers }: Pick<Answer, 'papers'>, item: AnswerPaper): string | null {
  const above = papers.find(({ paper }) => paper.id === item.parent)?.paper;
  if (item.why === null || above === undefined) return null;
  const [newerName, olderName] = [pictureLabel(item.paper), pictureLabel(above)];
  const [subject, object] = item.side === 'older' ? [olderName, newerName] : [newerName, olderName];
  return older.test(item.why)
    ? `${subject} ${item.why.replace(older, (_, verb: string) => verb + object)}`
    : `${subject} and ${object}: ${item.why}`;
}

export function whyInTree(answer: Pick<Answer, 'papers'>, id: string): string | null {
  const item = answer.papers.find(({ paper }) => paper.id === id);
  return item === undefined ? null : whyShown(answer, item);
}

/** The citation between a paper and its parent, if it has a quotation. */
function quotedBranch(
  { citations }: Pick<Answer, 'citations'>,
  { paper, parent, side }: AnswerPaper,
): AnswerCitation | undefined {
  const [from, to] = side === 'older' ? [parent, paper.id] : [paper.id, parent];
  return citations.find(({ citing, cited, quote }) => quote !== undefined && citing === from && cited === to);
}

/** `whyShown` under the paper's own name: "extends PNUTS: …", "Dynamo extends it: …". */
export function whyListed({ papers }: Pick<Answer, 'papers'>, { parent, side, why: all }: AnswerPaper): string | null {
  const why = all === null ? null : withoutCounts(all);
  const above = papers.find(({ paper }) => paper.id === parent);
  if (why === null || above === undefined) return why;
  const name = pictureLabel(above.paper);
  if (!older.test(why)) return above.side === 'root' ? why : `shown under ${name}: ${why}`;
  return side === 'older' ? `${name} ${why}` : why.replace(older, (_, verb: string) => verb + name);
}

/** Counts of shared references and citers are evidence: pointing at the branch shows them. */
function withoutCounts(why: string): string {
  const rest = why.split('; ').filter((part) => !/^\d+ (?:references are shared|papers cite both)$/.test(part));
  return rest.length === 0 ? 'cites it' : rest.join('; ');
}

/** A paper of a tree as the list shows it. */
export function listedInTree(answer: Pick<Answer, 'papers' | 'citations'>, item: AnswerPaper) {
  return {
    paper: item.paper,
    isListed: item.listed === true,
    says: whyListed(answer, item),
    quoted: quotedBranch(answer, item),
  };
}
