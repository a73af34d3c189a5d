/** How large an answer is and how much it rests on, in words. Pure. */

import { capitalized, counted } from '../../../graph/model/phrasing.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import type { Answer } from '../../state/answer.ts';
import { isSystemId } from '../../state/system-id.ts';

/** The roots of a tree are not counted, since they were asked. */
function papersFound({ papers, kind }: Answer): number {
  return papers.filter(({ side, paper }) => kind !== 'stemma' || (side !== 'root' && !isSystemId(paper.id))).length;
}

/** "90 of 97 papers", "77 papers". */
export function answerSize(answer: Answer): string {
  const [found, { truncated }] = [papersFound(answer), answer];
  if (truncated === null || truncated.total <= found) return counted(found, 'paper');
  return `${printNumber(found)} of ${counted(truncated.total, 'paper')}`;
}

/** How many papers were left out because a citation in passing is no descent, and the total that a list of descendants or ancestors counts; null when there are none. */
export function leftOutAsPassing(answer: Answer): string | null {
  const { inPassing, truncated } = answer;
  const { newer = 0, older = 0 } = inPassing ?? {};
  const parts = [
    ...(newer === 0 ? [] : [`${printNumber(newer)} more only cite these in passing`]),
    ...(older === 0 ? [] : [`${printNumber(older)} more are only cited in passing`]),
  ];
  const all = (truncated?.total ?? papersFound(answer)) + newer + older;
  return parts.length === 0 ? null : `${parts.join(', ')}: ${printNumber(all)} in all.`;
}

/** How many reference lists the answer lacks; null when it has all. */
export function provisional({ completeness }: Answer): string | null {
  const { papers, papersWithReferences } = completeness;
  if (papers === 0 || papersWithReferences >= papers) return null;
  const share = `the reference lists of ${papersWithReferences} of ${counted(papers, 'paper')} are known`;
  return papersWithReferences * 2 < papers ? `Provisional: only ${share}.` : `${capitalized(share)}.`;
}

/** That an answer was made from a part of the graph, and what may be missing or otherwise for it. */
export function partLookedAt({ truncated, approximate }: NonNullable<Answer['scope']>): string {
  const farther = truncated ? ' What lies farther may be missing.' : '';
  const otherwise = approximate.length === 0 ? '' : ` The whole graph might say otherwise: ${approximate.join(', ')}.`;
  return `Only a part of the graph was looked at.${farther}${otherwise}`;
}
