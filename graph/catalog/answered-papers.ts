/** The papers that an answer is made of, to export them. */
import { papersOf } from './answer-question.ts';
import type { Answered } from './ask.ts';
import type { NamedPaper } from './definition.ts';

const idOf = (named: NamedPaper) => (typeof named === 'string' ? named : 'paper' in named ? named.paper.id : named.id);

function idsOf({ question, answer }: Answered): { readonly roots: string[]; readonly papers: string[] } {
  const { roots, papers } = papersOf(question.ask);
  return { roots: roots?.(answer).map(idOf) ?? [], papers: papers(answer).map(idOf) };
}

/** Returns the ids of the papers asked about, then of those found, each once. */
export function answeredPapers(answered: Answered): string[] {
  const { roots, papers } = idsOf(answered);
  return [...new Set([...roots, ...papers])];
}

/** Returns the ids of the papers found, without those that were asked about. */
export function foundPapers(answered: Answered): string[] {
  const { roots, papers } = idsOf(answered);
  const asked = new Set(roots);
  return [...new Set(papers)].filter((id) => !asked.has(id));
}
