/** What the subject of an answer is, before the answer. */
import type { Statement } from '../../../graph/answers/paper.ts';
import { labelOf } from '../../../graph/index.ts';
import { statementOrigin, statementText } from '../../../graph/model/statement-words.ts';

export function withOpening(answer: object, text: string): string {
  const { opening = [] }: { readonly opening?: readonly Statement[] } = answer;
  const paragraphs = opening.map(
    (each) => `${statementText(each)}\n(${statementOrigin(each)} ${each.papers.map(labelOf).join(', ')})`,
  );
  return [...paragraphs, text].join('\n\n');
}
