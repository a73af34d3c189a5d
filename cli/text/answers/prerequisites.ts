/** What to read before a paper or topic, and why. */
import { describePaper, type PrerequisitesAnswer } from '../../../graph/index.ts';
import { describeReasons } from '../reasons.ts';

export function prerequisitesInWords({ prerequisites, papers }: PrerequisitesAnswer, withEvidence: boolean): string {
  if (prerequisites.length === 0) return 'Nothing older is connected with it in this graph.';
  const byId = new Map(papers.map((each) => [each.id, each]));
  return prerequisites
    .flatMap((each, at) => [
      `${String(at + 1).padStart(3)}. ${describePaper(each.paper)}`,
      `       ${each.says}`,
      ...(withEvidence ? describeReasons(each, byId).map((reason) => `         ${reason}`) : []),
    ])
    .join('\n');
}
