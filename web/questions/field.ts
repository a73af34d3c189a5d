/** The whole field: what the page begins with. */
import type { FieldAnswer } from '../api/client.ts';
import { numberIn, unless } from '../state/address.ts';
import { type Answer, inField } from '../state/answer.ts';
import type { Kind, Question } from '../state/question.ts';

export interface FieldQuestion {
  readonly ask: 'field';
  /** Papers drawn at most. */
  readonly papers: number;
}

const ordinaryPapers = 300;
/** More than so many the server does not give, and nobody could tell apart. */
export const mostPapers = 3000;

export function fieldOf(papers = ordinaryPapers): FieldQuestion {
  return { ask: 'field', papers };
}

/** Takes any address: it stands last among the kinds. */
export const fieldKind: Kind<FieldQuestion, Answer> = {
  ask: 'field',
  fromAddress: (query) => fieldOf(numberIn(query, 'papers', 1, mostPapers) ?? ordinaryPapers),
  toAddress: ({ papers }) => ({ papers: unless(papers, ordinaryPapers) }),
  load: async (api, { papers }, abort) => fieldPicture(await api.field(papers, abort), fieldOf),
  title: () => 'The whole field',
  papers: ({ papers }) => papers.map(({ paper }) => paper),
};

/** @param withMore the same question with so many papers drawn */
export function fieldPicture(
  { query, papers, citations, truncated, completeness }: FieldAnswer,
  withMore: (papers: number) => Question,
): Answer {
  const most = Math.min(truncated?.total ?? 0, mostPapers);
  return {
    kind: 'field',
    key: `field ${query.limit}`,
    papers: papers.map((each) => ({ ...inField, ...each })),
    citations,
    highlighted: null,
    truncated,
    more: most > query.limit ? { question: withMore(most), papers: most } : null,
    completeness,
    scope: null,
  };
}
