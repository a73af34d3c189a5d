/** What two subjects have in common, and on which more was built. */
import type { Comparison } from '../../../answers/comparison.ts';
import { capitalized } from '../../../model/phrasing.ts';

type Compared = Pick<Comparison, 'of' | 'and' | 'papers' | 'totals' | 'systems'>;

/** "Both are about consensus. More papers build on Paxos, more systems on Raft." */
export function comparisonSummary({ of, and, papers, totals, systems }: Compared): string {
  const topic = sharedTopic([of, and].map(({ papers: own }) => papers.filter(({ id }) => own.includes(id))));
  const nameOf = (difference: number) => (difference === 0 ? null : difference > 0 ? of.text : and.text);
  const papersOn = nameOf(totals.onlyFirst - totals.onlySecond);
  const systemsOn = nameOf(systems.onlyFirst.length - systems.onlySecond.length);
  const sentences = [topic === undefined ? '' : `both are about ${topic}`, builtOn(papersOn, systemsOn)];
  // Dynamo uses vector clocks, but cites Lamport alone.
  if (of.kind === 'topic' || and.kind === 'topic')
    sentences.push('this counts citations: a paper may use a topic without citing its papers');
  return sentences
    .filter((sentence) => sentence !== '')
    .map((sentence) => `${capitalized(sentence)}.`)
    .join(' ');
}

function builtOn(papers: string | null, systems: string | null): string {
  if (papers === null) return systems === null ? '' : `more systems build on ${systems}`;
  if (papers === systems) return `more papers and systems build on ${papers}`;
  return `more papers build on ${papers}${systems === null ? '' : `, more systems on ${systems}`}`;
}

/** The first topic of the first side's papers that the second side's have too. */
function sharedTopic(sides: readonly Comparison['papers'][]): string | undefined {
  const [ofFirst = [], ofSecond = []] = sides.map((side) => side.flatMap(({ topics = [] }) => topics));
  return ofFirst.find((topic) => ofSecond.includes(topic));
}
