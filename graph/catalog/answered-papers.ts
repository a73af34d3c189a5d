/** The papers that an answer is made of, to export them: what was asked about first, then what was found. */
import type { SystemsAnswer } from '../answers/comparison.ts';
import type { Lineage } from '../answers/lineage.ts';
import type { Paper } from '../answers/paper.ts';
import type { Answers } from './answer-question.ts';
import type { Answered } from './ask.ts';

const idsOf = (papers: readonly Pick<Paper, 'id'>[]) => papers.map(({ id }) => id);
const idsIn = (items: readonly { readonly paper: Pick<Paper, 'id'> }[]) => items.map(({ paper }) => paper.id);
const systems = ({ of, items }: SystemsAnswer) => [...of.papers, ...items.flatMap(({ paper }) => paper ?? [])];
const lineage = ({ roots, papers }: Lineage) => [...idsOf(roots), ...idsIn(papers)];

/** What a question's answer names as papers; the reasons that it gives may name others. */
const named: { readonly [A in keyof Answers]: (answer: Answers[A]) => readonly string[] } = {
  descendants: lineage,
  ancestors: lineage,
  prerequisites: ({ roots, prerequisites }) => [...idsOf(roots), ...idsIn(prerequisites)],
  similar: ({ root, papers }) => [root.id, ...idsIn(papers)],
  systems,
  authors: ({ items }) => items.flatMap(({ papers }) => idsOf(papers)),
  'most-cited': ({ items }) => idsIn(items),
  plan: ({ stages }) => stages.flatMap(({ papers }) => idsIn(papers)),
  path: ({ paths }) => paths.flat(),
  compare: ({ papers, common, restsOnlyFirst, restsOnlySecond, buildOnBoth, onlyFirst, onlySecond }) =>
    [papers, common, restsOnlyFirst, restsOnlySecond, buildOnBoth, onlyFirst, onlySecond].flatMap(idsOf),
  story: ({ papers }) => idsOf(papers),
  subjects: ({ clusters }) => clusters.flatMap(({ members }) => members),
  paper: (answer) => {
    if ('system' in answer) return systems(answer);
    return 'items' in answer ? idsOf(answer.items) : [answer.id];
  },
};

/** Each id once. */
export function answeredPapers<A extends keyof Answers>({ question, answer }: Answered<A>): string[] {
  const ask: A = question.ask;
  return [...new Set(named[ask](answer))];
}

/** Those that were found: without the papers of which it was asked what builds on them, is like them, or comes before them. */
export function foundPapers(answered: Answered): string[] {
  const { answer } = answered;
  const roots = 'roots' in answer ? answer.roots : 'root' in answer ? [answer.root] : [];
  const asked = new Set(idsOf(roots));
  return answeredPapers(answered).filter((id) => !asked.has(id));
}
