/** What to read to understand a paper or topic, in stages and weeks. */
import { pictureLabel } from '../../graph/layout/picture-labels.ts';
import { counted } from '../../graph/model/phrasing.ts';
import type { Api, Paper, Plan, PlanRequest, SaidQuestion } from '../api/client.ts';
import type { PlanChoices } from '../api/saved-client.ts';
import { idsIn, numberIn, unless } from '../state/address.ts';
import { subjectName } from '../state/paper-words.ts';
import type { Kind } from '../state/question.ts';

export interface PlanQuestion {
  readonly ask: 'plan';
  /** A name or an id. */
  readonly of: string;
  /** At most; null: as many as it takes. */
  readonly weeks: number | null;
  /** A week. */
  readonly hours: number;
  /** Papers beyond the few that a teacher would name. */
  readonly more: number;
  /** Ids of papers that it must contain. */
  readonly include: readonly string[];
  /** Ids of papers that the reader has said they know. */
  readonly known: readonly string[];
  /** Whether papers that were read are left out, and what only they needed. */
  readonly isWithoutRead: boolean;
}

export interface PlanAnswer extends Plan {
  /** The papers that the reader skipped and added. */
  readonly choices: Pick<PlanChoices, 'skip' | 'include'>;
  /** What the server was asked, with these choices. */
  readonly request: PlanRequest;
}

const ordinary = { weeks: null, hours: 5, more: 0, include: [], known: [], isWithoutRead: false } as const;
const mostWeeks = 52;
const mostHours = 60;
/** Of an example: known to many, and with something before it. */
const famous = 15;
const leastReferences = 8;

export function planOf(of: string, more: Partial<Omit<PlanQuestion, 'ask' | 'of'>> = {}): PlanQuestion {
  return { ask: 'plan', of, ...ordinary, ...more };
}

export const planKind: Kind<PlanQuestion, PlanAnswer> = {
  ask: 'plan',
  opensAs: () => 'list',
  fromAddress(query) {
    const of = query.get('plan')?.trim() ?? '';
    if (of === '') return null;
    return planOf(of, {
      weeks: numberIn(query, 'weeks', 1, mostWeeks),
      hours: numberIn(query, 'hours', 1, mostHours) ?? ordinary.hours,
      more: numberIn(query, 'more', 0, 50) ?? ordinary.more,
      include: idsIn(query, 'include'),
      known: idsIn(query, 'known'),
      isWithoutRead: query.get('without') === 'read',
    });
  },
  toAddress: ({ of, weeks, hours, more, include, known, isWithoutRead }) => ({
    plan: of,
    weeks,
    hours: unless(hours, ordinary.hours),
    more: unless(more, ordinary.more),
    include,
    known,
    without: isWithoutRead ? 'read' : null,
  }),
  load: async (api: Api, question, abort) => {
    const known = [...question.known, ...(question.isWithoutRead ? (await api.papersRead(abort)).keys() : [])];
    // A server without the library keeps no choices.
    const choices = await api.planChoices(question.of).catch(() => ({ skip: [], include: [] }));
    const skip = choices.skip.map(({ id }) => id);
    const wanted = new Set([...question.include, ...choices.include.map(({ id }) => id)]);
    const request = { ...question, known, skip, include: [...wanted].filter((id) => !skip.includes(id)) };
    const plan = await api.plan(request, abort);
    return { ...plan, choices, request, goal: { ...plan.goal, text: subjectName(plan.goal, papersOf(plan)) } };
  },
  title: (_, { goal }) => `Study plan for ${goal.text}`,
  papers: papersOf,
  about: ({ id }: Paper) => [
    {
      question: planOf(id),
      says: 'What to read before …',
      key: 'p',
      async preview(api, abort) {
        const { stages, hours } = await api.plan(planOf(id), abort);
        const papers = stages.reduce((sum, stage) => sum + stage.papers.length, 0);
        return `a plan of ${counted(papers, 'paper')}, ${Math.round(hours)} hours`;
      },
    },
  ],
  fromAsked: ({ question }: SaidQuestion) => {
    if ((question.ask !== 'plan' && question.ask !== 'prerequisites') || 'notIn' in question) return null;
    const { of } = question;
    const { weeks = null, hours = ordinary.hours, include = [], known = [] } = question.ask === 'plan' ? question : {};
    return planOf(of.papers.length === 1 ? of.papers[0]! : of.text, {
      weeks,
      hours,
      known,
      include: include.map(({ papers }) => papers[0]!),
    });
  },
  // A newer paper has something to read before it.
  async example(papers: readonly Paper[]) {
    const possible = papers.slice(0, famous).filter(({ counts }) => counts.references >= leastReferences);
    const [paper] = possible.sort((a, b) => (b.year ?? 0) - (a.year ?? 0));
    return paper === undefined
      ? null
      : { question: planOf(paper.id), says: `What to read before ${pictureLabel(paper)}` };
  },
};

function papersOf({ stages }: Plan): readonly Paper[] {
  return stages.flatMap(({ papers }) => papers.map(({ paper }) => paper));
}
