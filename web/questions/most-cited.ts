/** The most cited works of the field, or of a topic. */
import type { MostCitedAnswer, MostCitedQuery, SaidQuestion } from '../api/client.ts';
import { numberIn, unless, yearsIn } from '../state/address.ts';
import type { Answer } from '../state/answer.ts';
import type { Kind } from '../state/question.ts';
import { fieldKind, fieldOf } from './field.ts';

export interface MostCitedQuestion extends Omit<MostCitedQuery, 'of' | 'only'> {
  readonly ask: 'most-cited';
  /** A name; empty for the whole field. */
  readonly of: string;
  /** Papers of the field drawn at most: the picture stays the field. */
  readonly drawn: number;
  /** The id of a list whose papers are left out. */
  readonly notIn?: string;
}

export type MostCitedShown = Answer & { readonly ranking: MostCitedAnswer };

export const maxWorks = 500;
const usual = { limit: 20, sort: 'citations' } as const;

export function mostCitedOf(of = '', more: Partial<MostCitedQuestion> = {}): MostCitedQuestion {
  return { ask: 'most-cited', ...usual, drawn: fieldOf().papers, ...more, of };
}

export const mostCitedKind: Kind<MostCitedQuestion, MostCitedShown> = {
  ask: 'most-cited',
  opensAs: () => 'list',
  fromAddress(query) {
    const [of, type, notIn] = [query.get('most-cited'), query.get('type'), query.get('not-in')];
    if (of === null) return null;
    return mostCitedOf(of.trim(), {
      limit: numberIn(query, 'top', 1, maxWorks) ?? usual.limit,
      sort: query.get('sort') === 'year' ? 'year' : usual.sort,
      drawn: fieldKind.fromAddress(query)!.papers,
      ...((type === 'book' || type === 'review') && { type }),
      ...(notIn && { notIn }),
      ...yearsIn(query),
    });
  },
  toAddress: ({ of, limit, sort, type, from, to, drawn, notIn }) => ({
    'most-cited': of,
    top: unless(limit, usual.limit),
    sort: unless(sort, usual.sort),
    type,
    from,
    to,
    'not-in': notIn,
    ...fieldKind.toAddress(fieldOf(drawn)),
  }),
  async load(api, question, abort) {
    const { ask: _, drawn, ...query } = question;
    const [ranking, { listPicture }] = await Promise.all([api.mostCited(query, abort), import('./list-picture.ts')]);
    const groups = [{ title: null, papers: ranking.items.map(({ paper }) => ({ paper, says: null })) }];
    const field = { drawn, withMore: (papers: number) => ({ ...question, drawn: papers }), isHighlighted: true };
    return { ...(await listPicture(api, { groups, systems: [], system: null, about: [] }, field, abort)), ranking };
  },
  title({ type = 'work' }, { ranking: { of } }) {
    const within = of === undefined ? '' : ` ${of.kind === 'author' ? 'of' : 'on'} ${of.text}`;
    return `The most cited ${type}s${within}`;
  },
  papers: ({ ranking }) => ranking.items.map(({ paper }) => paper),
  fromAsked({ question }: SaidQuestion) {
    // A ranking of one author's or one list's papers is shown as a plain list.
    if (question.ask !== 'most-cited' || question.by !== undefined || question.list !== undefined) return null;
    const { of, limit = usual.limit, ...more } = question;
    return mostCitedOf(of?.text, { ...more, limit: Math.min(limit, maxWorks) });
  },
};
