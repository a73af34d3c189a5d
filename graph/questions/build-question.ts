/** Makes a typed question of its parts. */
import type { Question } from '../answers/question.ts';
import type { Subject } from '../answers/study.ts';
import type { Meaning } from './names.ts';
import type { Qualifiers } from './qualifiers.ts';

export type Ask = Question['ask'];

/** The fields of a question besides its subjects. */
export interface Resolved extends Omit<Qualifiers, 'export'> {
  readonly by?: string;
  readonly about?: string;
  readonly known?: readonly string[];
  readonly include?: readonly Subject[];
}

const narrowing = ['from', 'to', 'by', 'list', 'notIn', 'limit'] as const;
export const qualifiersOf: Readonly<Record<Ask, readonly (keyof Resolved)[]>> = {
  descendants: ['depth', 'about', ...narrowing],
  ancestors: ['depth', 'about', ...narrowing],
  similar: narrowing,
  systems: narrowing,
  prerequisites: narrowing,
  authors: narrowing,
  paper: ['about', ...narrowing],
  'most-cited': ['type', 'about', ...narrowing],
  plan: ['weeks', 'hours', 'known', 'include'],
  path: [],
  compare: [],
  subjects: [],
  story: ['from', 'to'],
};

/** null: there is no such question, as between a paper and itself. */
export function buildQuestion(ask: Ask, of: Meaning, and: Meaning | undefined, more: Resolved): Question | null {
  if (more.from !== undefined && more.to !== undefined && more.from > more.to) return null;
  if (of.subject.system !== undefined || and?.subject.system !== undefined) {
    return aboutSystem(ask, of.subject, and?.subject, more);
  }
  if (ask === 'paper' && of.subject.kind === 'paper' && Object.keys(more).length > 0) return null;
  // Who shaped a person is not who wrote with them.
  if (ask === 'authors' && of.subject.kind === 'author') return null;
  if (ask !== 'path' && ask !== 'compare') return { ask, of: of.subject, ...more } as Question;
  if (and === undefined || isSame(ask, of.subject, and.subject)) return null;
  const isReversed = ask === 'path' && of.year !== null && and.year !== null && of.year > and.year;
  const [first, second] = isReversed ? [and, of] : [of, and];
  return { ask, of: first.subject, and: second.subject };
}

/**
 * What can be asked of a system that no paper describes. What builds on the papers behind it does not build on the system, so only
 * other systems do; what it comes from is said with the system itself; and these papers are the first to read.
 */
const askedOfSystem: Readonly<Partial<Record<Ask, Ask>>> = {
  paper: 'paper',
  ancestors: 'paper',
  systems: 'systems',
  descendants: 'systems',
  plan: 'plan',
  prerequisites: 'plan',
};

function aboutSystem(ask: Ask, of: Subject, and: Subject | undefined, more: Resolved): Question | null {
  if (and !== undefined) {
    const [system, other] = and.system === undefined ? [of, and] : [and, of];
    const comesFromIt = ask === 'path' && other.system === undefined && system.papers.includes(other.papers[0]!);
    return comesFromIt ? { ask: 'paper', of: system } : null;
  }
  const asked = askedOfSystem[ask];
  // Of a system, one citation away says nothing.
  const { depth: _, ...others } = more;
  const known: readonly string[] = asked === undefined || asked === 'paper' ? [] : qualifiersOf[asked];
  if (asked === undefined || !Object.keys(others).every((name) => known.includes(name))) return null;
  return { ask: asked, of, ...others } as Question;
}

/** Two topics may share their best known paper, from which a path would start and where it would end. */
function isSame(ask: Ask, of: Subject, and: Subject): boolean {
  const areTopics = ask === 'compare' && of.papers.length > 1 && and.papers.length > 1;
  return areTopics ? of.text === and.text : of.papers[0] === and.papers[0];
}
