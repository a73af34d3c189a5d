/** Answers a typed question with the catalog's handler, and narrows the answer where the handler cannot. */

import { idsIn } from '../answers/list.ts';
import type { Paper, PaperDetails } from '../answers/paper.ts';
import type { Question, QuestionOf } from '../answers/question.ts';
import type { Engine, Opened } from '../engine/engine.ts';
import { AuthorNames } from '../engine/names/author-names.ts';
import { toPaper } from '../engine/papers/to-paper.ts';
import { papersWithAllWords } from '../lineage/topics/match-words.ts';
import type { Page } from '../store/graph-store.ts';
import { type QuestionDefinition, questionContext } from './definition.ts';
import { whenAbsent } from './from-text.ts';
import { leftOut } from './parameters.ts';
import { type QuestionAnswers, type QuestionName, questions } from './questions.ts';

/** Kinds that were released under another name than their question in the catalog. `paper` has none. */
const aliases = { descendants: 'lineage', ancestors: 'lineage', subjects: 'topics' } as const;

type Kind = Exclude<Question['ask'], 'paper'>;
type NameOf<A extends Kind> = A extends keyof typeof aliases ? (typeof aliases)[A] : A;

/** The answer to each kind of question. */
export type Answers = { [A in Question['ask']]: A extends Kind ? QuestionAnswers[NameOf<A>] : PapersAnswer };
export type Answer = Answers[Question['ask']];
type PapersAnswer = PaperDetails | Opened<Page<Paper>> | QuestionAnswers['systems'];

export function definitionOf(kind: Kind): QuestionDefinition {
  const name: QuestionName = kind in aliases ? aliases[kind as keyof typeof aliases] : (kind as Kind & QuestionName);
  return questions[name];
}

/** Returns the functions that list the papers and roots in an answer to this kind of question. */
export function papersOf(kind: Question['ask']): Pick<QuestionDefinition, 'papers' | 'roots'> {
  if (kind !== 'paper') return definitionOf(kind);
  return {
    papers: (answer: PapersAnswer) =>
      'system' in answer ? questions.systems.papers(answer) : 'items' in answer ? answer.items : [answer.id],
  };
}

type Narrowed = Pick<QuestionOf<'descendants'>, 'from' | 'to' | 'about' | 'by' | 'list' | 'notIn' | 'limit'>;

/** Papers shown of a topic or an author, and of a narrowed answer, unless the question says how many. */
const usualPapers = 50;
/** What is asked for when the answer is narrowed afterwards. */
const beforeNarrowing = { limit: 200 };

/** @param handle runs the catalog's handler on the question's fields, with some of them changed */
type Adapter<A extends Question['ask']> = (
  question: QuestionOf<A>,
  handle: (changed?: object) => Promise<Answers[A]>,
  engine: Engine,
  signal: AbortSignal | undefined,
) => Promise<Answers[A]>;

const lineage = async <T>(
  question: QuestionOf<'descendants' | 'ancestors'>,
  handle: (changed: object) => Promise<T>,
  engine: Engine,
) => handle({ direction: question.ask, ...(await onlyPapers(engine, question)) });

/** Only for kinds whose fields differ from the parameters in the catalog. */
const adapters: { readonly [A in Question['ask']]?: Adapter<A> } = {
  descendants: lineage,
  ancestors: lineage,
  'most-cited': async (question, handle, engine) => {
    const answer = await handle(await onlyAbout(engine, question));
    // A release answered this question with a page of papers, so keep `next` and each paper's fields on its item.
    return { ...answer, items: answer.items.map((item) => ({ ...item.paper, ...item })), next: null };
  },
  path: ({ of, and }, handle) => handle({ from: of, to: and }),
  prerequisites: async (question, handle, engine) => {
    const keep = await narrowedBy(engine, question);
    if (keep === null) return handle();
    const answer = await handle(beforeNarrowing);
    return { ...answer, prerequisites: narrowed(answer.prerequisites, keep, question.limit) };
  },
  similar: async (question, handle, engine) => {
    const keep = await narrowedBy(engine, question);
    if (keep === null) return handle();
    const answer = await handle(beforeNarrowing);
    return { ...answer, papers: narrowed(answer.papers, keep, question.limit) };
  },
  systems: async (question, handle, engine) => {
    const keep = (await narrowedBy(engine, question)) ?? (() => true);
    const { items, ...rest } = await handle();
    return {
      ...rest,
      items: items.filter(({ paper, year }) => keep({ id: paper ?? '', year })).slice(0, question.limit),
    };
  },
  authors: async ({ of, ...more }, handle, engine) => {
    const keep = await narrowedBy(engine, more);
    if (keep === null) return handle();
    const papers = (await engine.storedPapers(of.papers)).filter(keep).map(({ id }) => id);
    if (papers.length === 0) return { of, items: [], completeness: { papersWithReferences: 0, papers: 0 } };
    // A section is its papers; those of a topic would follow from its name again.
    return { ...(await handle({ of: { ...of, kind: 'section', papers } })), of };
  },
  paper: async ({ of, ...more }, _, engine, signal) => {
    if (of.system !== undefined) return questions.systems.handle({ of }, questionContext(engine, signal));
    if (of.papers.length === 1 && of.kind !== 'author') return engine.paper(of.papers[0]!);
    const keep = (await narrowedBy(engine, more, onlyAbout)) ?? (() => true);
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
  const handle = (changed = {}) => {
    const definition = definitionOf(question.ask as Kind);
    const given: Readonly<Record<string, unknown>> = question;
    const fields = Object.entries(definition.parameters).map(([name, field]) => [
      name,
      given[name] ?? whenAbsent(field)?.value,
    ]);
    const input = { ...Object.fromEntries(fields.filter(([, value]) => value !== undefined)), ...changed };
    return definition.handle(input, questionContext(engine, signal)) as Promise<Answers[A]>;
  };
  const adapter: Adapter<A> | undefined = adapters[question.ask as A];
  return adapter?.(question, handle, engine, signal) ?? handle();
}

type Keep = (paper: Pick<Paper, 'id' | 'year'>) => boolean;

/** null: the question narrows nothing but the number of papers. */
async function narrowedBy(engine: Engine, question: Narrowed, select = onlyPapers): Promise<Keep | null> {
  const { from, to } = question;
  const { only } = await select(engine, question);
  const { except } = await leftOut(engine, question.notIn);
  if ((from ?? to ?? only ?? except) === undefined) return null;
  const [ids, others] = [only && new Set(only), new Set(except)];
  return ({ id, year }) =>
    (from === undefined || (year !== null && year >= from)) &&
    (to === undefined || (year !== null && year <= to)) &&
    (ids === undefined || ids.has(id)) &&
    !others.has(id);
}

/** Papers by an author, of a reading list, or both. */
async function onlyPapers(engine: Engine, { by, list }: Narrowed): Promise<{ only?: readonly string[] }> {
  const authors = by === undefined ? [] : await new AuthorNames(engine.store).called(by);
  const written = authors.slice(0, 1).flatMap(({ papers }) => papers.map(({ id }) => id));
  if (list === undefined) return by === undefined ? {} : { only: written };
  const ids = new Set(idsIn(await engine.list(list)));
  return { only: by === undefined ? [...ids] : written.filter((id) => ids.has(id)) };
}

/** Like `onlyPapers`, but keeps only the papers whose title, keywords and abstract have all the words of `about`. */
async function onlyAbout(engine: Engine, question: Narrowed): ReturnType<typeof onlyPapers> {
  const [{ about }, selected] = [question, await onlyPapers(engine, question)];
  if (about === undefined) return selected;
  const ids = await engine.onGraph({ whole: 'Papers are found by the words of all texts.' }, async ({ graph, facts }) =>
    papersWithAllWords((await facts([])).texts, about).map((paper) => graph.ids.at(paper)),
  );
  const only = selected.only && new Set(selected.only);
  return { ...selected, only: ids.filter((id) => only?.has(id) ?? true) };
}

function narrowed<T extends { readonly paper: Paper }>(items: readonly T[], keep: Keep, limit = usualPapers): T[] {
  return items.filter(({ paper }) => keep(paper)).slice(0, limit);
}
