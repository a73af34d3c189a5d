/** Names for subjects: the topics that their papers carry, as people of the field call them. */
import { writtenName } from '../../../lineage/facts/name-index.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';

const mostNames = 3;
const covered = 0.6;

/**
 * Topics until most of the papers have one of them, each time the one that covers most new papers and is rarer elsewhere.
 * Empty when few of the papers carry any.
 * @param all the papers of all subjects, to tell what is special here
 */
export function subjectNames(
  { topics }: Pick<PaperFacts, 'topics'>,
  members: readonly number[],
  all: readonly number[],
): string[] {
  const { offsets, targets } = topics.ofPaper;
  const topicsOf = (paper: number) => targets.subarray(offsets[paper]!, offsets[paper + 1]!);
  const countsIn = (papers: readonly number[]) => {
    const counts = new Map<number, number>();
    for (const paper of papers) for (const topic of topicsOf(paper)) counts.set(topic, (counts.get(topic) ?? 0) + 1);
    return counts;
  };
  const carrying = members.filter((paper) => topicsOf(paper).length > 0);
  if (carrying.length < members.length / 2) return [];
  const [here, everywhere] = [countsIn(members), countsIn(all)];
  const lift = (topic: number) => here.get(topic)! / members.length / (everywhere.get(topic)! / all.length);
  const names: string[] = [];
  let left = carrying;
  while (names.length < mostNames && left.length > (1 - covered) * carrying.length) {
    const [best] = [...countsIn(left)]
      .map(([topic, count]) => ({ topic, score: count * Math.log(lift(topic)) }))
      .sort((a, b) => b.score - a.score || a.topic - b.topic);
    if (best === undefined || best.score <= 0) break;
    names.push(writtenName(topics, best.topic));
    left = left.filter((paper) => !topicsOf(paper).includes(best.topic));
  }
  return names;
}
