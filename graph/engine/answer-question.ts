/** Which function answers which question. What a question narrows by, and the function does not know, is narrowed here. */
import type { ClustersAnswer } from '../answers/clusters.ts';
import type { AuthorsAnswer, Comparison, SystemsAnswer } from '../answers/comparison.ts';
import type { Lineage } from '../answers/lineage.ts';
import type { MostCitedAnswer } from '../answers/most-cited.ts';
import type { Paper, PaperDetails } from '../answers/paper.ts';
import type { PathsAnswer } from '../answers/paths.ts';
import type { Question, QuestionOf } from '../answers/question.ts';
import type { PrerequisitesAnswer, SimilarAnswer } from '../answers/reading.ts';
import type { Story } from '../answers/story.ts';
import type { Plan } from '../answers/study.ts';
import { treeRoots } from '../model/tree-roots.ts';
import type { Page } from '../store/graph-store.ts';
import type { Engine, Opened } from './engine.ts';
import { AuthorNames } from './names/author-names.ts';
import { typicalPaper } from './names/topic-papers.ts';
import { toPaper } from './papers/to-paper.ts';

/** The answer to each kind of question. */
export interface Answers {
  descendants: Lineage;
  ancestors: Lineage;
  prerequisites: PrerequisitesAnswer;
  similar: SimilarAnswer;
  systems: SystemsAnswer;
  authors: AuthorsAnswer;
  'most-cited': MostCitedAnswer;
  plan: Plan;
  compare: Comparison;
  path: PathsAnswer;
  subjects: ClustersAnswer;
  story: Story;
  paper: PaperDetails | Opened<Page<Paper>> | SystemsAnswer;
}

export type Answer = Answers[Question['ask']];

type Narrowed = Pick<QuestionOf<'descendants'>, 'from' | 'to' | 'by' | 'list' | 'limit'>;

/** Papers shown of a topic or an author, and of a narrowed answer, unless the question says how many. */
const usualPapers = 50;
/** What is asked for when the answer is narrowed afterwards. */
const beforeNarrowing = 200;

type Handler<A extends Question['ask']> = (
  engine: Engine,
  question: QuestionOf<A>,
  signal: AbortSignal | undefined,
) => Promise<Answers[A]>;

const functions: { readonly [A in Question['ask']]: Handler<A> } = {
  descendants: lineage,
  ancestors: lineage,
  prerequisites: async (engine, { of, ...more }, signal) => {
    const keep = await narrowedBy(engine, more);
    const limit = keep === null ? more.limit : beforeNarrowing;
    const answer = await engine.prerequisites({ of, ...(limit === undefined ? {} : { limit }) }, signal);
    return keep === null ? answer : { ...answer, prerequisites: narrowed(answer.prerequisites, keep, more.limit) };
  },
  similar: async (engine, { of, ...more }, signal) => {
    const keep = await narrowedBy(engine, more);
    const limit = keep === null ? more.limit : beforeNarrowing;
    const answer = await engine.similar({ of, ...(limit === undefined ? {} : { limit }) }, signal);
    return keep === null ? answer : { ...answer, papers: narrowed(answer.papers, keep, more.limit) };
  },
  systems: async (engine, { of, ...more }, signal) => {
    const keep = (await narrowedBy(engine, more)) ?? (() => true);
    const { items, ...rest } = await engine.systems(of, signal);
    return { ...rest, items: items.filter(({ paper, year }) => keep({ id: paper ?? '', year })).slice(0, more.limit) };
  },
  authors: async (engine, { of, ...more }, signal) => {
    const keep = await narrowedBy(engine, more);
    const limit = more.limit === undefined ? {} : { limit: more.limit };
    if (keep === null) return engine.authors({ of, ...limit }, signal);
    const papers = (await engine.storedPapers(of.papers)).filter(keep).map(({ id }) => id);
    if (papers.length === 0) return { of, items: [], completeness: { papersWithReferences: 0, papers: 0 } };
    // A section is its papers; those of a topic would follow from its name again.
    return { ...(await engine.authors({ of: { ...of, kind: 'section', papers }, ...limit }, signal)), of };
  },
  'most-cited': async (engine, { ask: _, by, list, ...query }, signal) => {
    const only = by === undefined && list === undefined ? {} : { only: [...(await onlyPapers(engine, { by, list }))] };
    return engine.mostCited({ ...query, ...only }, signal);
  },
  plan: (engine, { ask: _, ...question }, signal) => engine.plan(question, signal),
  compare: (engine, { of, and }, signal) => engine.compare({ of, and }, signal),
  path: (engine, { of, and }, signal) => engine.paths({ from: typicalPaper(of), to: typicalPaper(and) }, signal),
  story: (engine, { of }, signal) => engine.story({ of }, signal),
  subjects: (engine, { of }, signal) => engine.clusters(of === undefined ? {} : { of }, signal),
  paper: async (engine, { of, ...more }, signal) => {
    if (of.system !== undefined) return engine.systems(of, signal);
    if (of.papers.length === 1 && of.kind !== 'author') return engine.paper(of.papers[0]!);
    const keep = (await narrowedBy(engine, more)) ?? (() => true);
    const papers = (await engine.storedPapers(of.papers)).filter(keep).slice(0, more.limit ?? usualPapers);
    return engine.withOpening({ items: papers.map((paper) => toPaper(paper, paper.counts)), next: null }, [of]);
  },
};

/** @throws StemmaError `not-found` for an id that the graph does not know */
export function answerQuestion<A extends Question['ask']>(
  engine: Engine,
  question: QuestionOf<A>,
  signal?: AbortSignal,
): Promise<Answers[A]> {
  const ask: A = question.ask;
  return functions[ask](engine, question, signal);
}

async function lineage(
  engine: Engine,
  { ask: direction, of, by, list, ...walk }: QuestionOf<'descendants' | 'ancestors'>,
  signal: AbortSignal | undefined,
): Promise<Lineage> {
  const only = by === undefined && list === undefined ? null : await onlyPapers(engine, { by, list });
  return engine.lineage(
    { ids: treeRoots(of, direction), direction, ...walk, ...(only === null ? {} : { only: [...only] }) },
    signal,
  );
}

type Keep = (paper: Pick<Paper, 'id' | 'year'>) => boolean;

/** null: the question narrows nothing but the number of papers. */
async function narrowedBy(engine: Engine, { from, to, by, list }: Narrowed): Promise<Keep | null> {
  if (from === undefined && to === undefined && by === undefined && list === undefined) return null;
  const only = by === undefined && list === undefined ? null : await onlyPapers(engine, { by, list });
  return ({ id, year }) =>
    (from === undefined || (year !== null && year >= from)) &&
    (to === undefined || (year !== null && year <= to)) &&
    (only === null || only.has(id));
}

/** Papers by an author, of a reading list, or both. */
async function onlyPapers(
  engine: Engine,
  { by, list }: { readonly by: string | undefined; readonly list: string | undefined },
): Promise<ReadonlySet<string>> {
  const authors = by === undefined ? [] : await new AuthorNames(engine.store).called(by);
  const written = authors.slice(0, 1).flatMap(({ papers }) => papers.map(({ id }) => id));
  if (list === undefined) return new Set(written);
  const listed = (await engine.list(list)).items.flatMap(({ paper, papers = [] }) => [paper, ...papers]);
  const ids = new Set(listed.flatMap((paper) => (paper === undefined ? [] : [paper.id])));
  return by === undefined ? ids : new Set(written.filter((id) => ids.has(id)));
}

function narrowed<T extends { readonly paper: Paper }>(items: readonly T[], keep: Keep, limit = usualPapers): T[] {
  return items.filter(({ paper }) => keep(paper)).slice(0, limit);
}
