/** From the server's family trees to the one picture that map and list draw. */
import { withStrengths } from '../../graph/layout/stemma-rows.ts';
import type { Paper, StemmaAnswer } from '../api/client.ts';
import type { Answer, AnswerCitation, AnswerPaper } from '../state/answer.ts';
import { joinedTrees } from './joined-trees.ts';

const rootAt = { side: 'root', parent: null, why: null } as const;

/** One or two family trees that share their roots. @param key of the picture */
export function stemmaAnswer(answers: readonly StemmaAnswer[], key: string): Omit<Answer, 'more'> {
  const roots = new Map<string, AnswerPaper>();
  for (const { paper, hidden, listed } of answers.flatMap((answer) => answer.roots)) {
    roots.set(paper.id, { ...rootAt, paper, listed, hidden: hidden + (roots.get(paper.id)?.hidden ?? 0) });
  }
  const trees = answers.map(({ query, papers }) => {
    const side = query.direction === 'descendants' ? ('newer' as const) : ('older' as const);
    return papers
      .filter(({ paper }) => !roots.has(paper.id))
      .map((each): AnswerPaper => ({ ...rootAt, ...each, side }));
  });
  const citations = distinctCitations(answers);
  return {
    kind: 'stemma',
    key,
    papers: [...roots.values(), ...joinedTrees(trees.flat(), new Set(roots.keys()), citations)],
    citations,
    highlighted: null,
    truncated: sumOfCuts(answers),
    inPassing: { newer: passingIn(answers, 'descendants'), older: passingIn(answers, 'ancestors') },
    completeness: sumOfCompleteness(answers, roots.size),
    scope: sumOfScopes(answers),
  };
}

function passingIn(answers: readonly StemmaAnswer[], direction: StemmaAnswer['query']['direction']): number {
  return answers.find(({ query }) => query.direction === direction)?.inPassing ?? 0;
}

/** A citation that is in both trees keeps its greater strength. */
function distinctCitations(answers: readonly StemmaAnswer[]): AnswerCitation[] {
  const byKey = new Map<string, AnswerCitation>();
  for (const { citing, cited, quote, strength } of answers.flatMap(withStrengths)) {
    const key = `${citing}\n${cited}`;
    if (strength > (byKey.get(key)?.strength ?? 0))
      byKey.set(key, { citing, cited, ...(quote && { quote }), strength });
  }
  return [...byKey.values()];
}

function sumOfCuts(answers: readonly StemmaAnswer[]): Answer['truncated'] {
  const cut = answers.filter(({ truncated }) => truncated !== null);
  if (cut.length === 0) return null;
  const shown = answers.reduce((sum, { papers }) => sum + papers.length, 0);
  const total = answers.reduce((sum, { truncated, papers }) => sum + (truncated?.total ?? papers.length), 0);
  return { shown, total, rule: cut[0]!.truncated!.rule };
}

function sumOfScopes(answers: readonly StemmaAnswer[]): Answer['scope'] {
  const scopes = answers.flatMap(({ scope }) => (scope === null ? [] : [scope]));
  const [first] = scopes;
  if (first === undefined) return null;
  return {
    reason: (scopes.find(({ truncated }) => truncated) ?? first).reason,
    truncated: scopes.some(({ truncated }) => truncated),
    approximate: [...new Set(scopes.flatMap(({ approximate }) => approximate))],
  };
}

/** The roots are counted in every answer; here once. */
function sumOfCompleteness(answers: readonly StemmaAnswer[], roots: number): Answer['completeness'] {
  const [first] = answers;
  if (answers.length === 1 && first !== undefined) return first.completeness;
  const known = first?.roots.filter(({ paper }) => isKnown(paper)).length ?? 0;
  const repeats = Math.max(0, answers.length - 1);
  const sum = (name: 'papers' | 'papersWithReferences') =>
    answers.reduce((total, { completeness }) => total + completeness[name], 0);
  return {
    papers: sum('papers') - repeats * roots,
    papersWithReferences: sum('papersWithReferences') - repeats * known,
  };
}

function isKnown({ referencesStatus }: Paper): boolean {
  return referencesStatus === 'known' || referencesStatus === 'partial';
}
