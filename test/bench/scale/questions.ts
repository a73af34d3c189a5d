/** Every kind of question that the routes offer, with the subjects of one graph put in. */
import type { Subject } from '../../../graph/answers/study.ts';
import { ask } from '../../../graph/catalog/ask.ts';
import type { Engine } from '../../../graph/index.ts';

/** What is asked about: papers most cited first, then others; topics as a reader types them. */
export interface Subjects {
  readonly papers: readonly string[];
  readonly topics: readonly string[];
}

type Ask = (engine: Engine, subjects: Subjects, at: number) => Promise<unknown>;

const paper = (id: string): Subject => ({ text: id, kind: 'paper', papers: [id] });
const topic = (text: string): Subject => ({ text, kind: 'topic', papers: [] });
const nth = <T>(all: readonly T[], at: number): T => all[at % all.length]!;
const some = ({ papers }: Subjects, at: number, count: number) =>
  Array.from({ length: Math.min(count, papers.length) }, (_, place) => nth(papers, at + place));

/** Asked about each paper. */
export const aboutPapers: Readonly<Record<string, Ask>> = {
  paper: (engine, { papers }, at) => engine.paper(nth(papers, at)),
  'references, one step': (engine, { papers }, at) => engine.neighbours(nth(papers, at), 'references', { limit: 100 }),
  'citations, one step': (engine, { papers }, at) =>
    engine.neighbours(nth(papers, at), 'citations', { limit: 100, order: 'strength' }),
  ancestors: (engine, { papers }, at) => engine.lineage({ ids: [nth(papers, at)], direction: 'ancestors' }),
  descendants: (engine, { papers }, at) => engine.lineage({ ids: [nth(papers, at)], direction: 'descendants' }),
  'all descendants': (engine, { papers }, at) =>
    engine.lineage({ ids: [nth(papers, at)], direction: 'descendants', depth: 'all' }),
  'family tree down': (engine, { papers }, at) => engine.stemma({ ids: [nth(papers, at)], direction: 'descendants' }),
  'family tree up': (engine, { papers }, at) => engine.stemma({ ids: [nth(papers, at)], direction: 'ancestors' }),
  'prerequisites of a paper': (engine, { papers }, at) => engine.prerequisites({ of: paper(nth(papers, at)) }),
  'plan of a paper': (engine, { papers }, at) => engine.plan({ of: paper(nth(papers, at)), weeks: 4, hours: 5 }),
  'similar to a paper': (engine, { papers }, at) => engine.similar({ of: paper(nth(papers, at)) }),
  'path between papers': (engine, { papers }, at) => engine.paths({ from: nth(papers, at), to: nth(papers, at + 7) }),
  'two papers compared': (engine, { papers }, at) =>
    engine.compare({ of: paper(nth(papers, at)), and: paper(nth(papers, at + 1)) }),
  'authors of a paper': (engine, { papers }, at) => engine.authors({ of: paper(nth(papers, at)) }),
  'systems on a paper': (engine, { papers }, at) => engine.systems(paper(nth(papers, at))),
  'main path of 20 papers': (engine, subjects, at) => engine.mainPath({ ids: some(subjects, at, 20) }),
  'main path between papers': (engine, { papers }, at) =>
    engine.mainPath({ between: [nth(papers, at), nth(papers, at + 7)] }),
  'citations among 100 papers': (engine, subjects, at) => engine.subgraph(some(subjects, at, 100)),
};

/** Asked about each topic. */
export const aboutTopics: Readonly<Record<string, Ask>> = {
  search: (engine, { topics }, at) => engine.search(nth(topics, at), 20),
  'meanings of a name': (engine, { topics }, at) => engine.subjects(nth(topics, at)).catch(() => null),
  'a question in words': (engine, { topics }, at) =>
    engine.understand(`what builds on ${nth(topics, at)} since 2010?`, { thisYear: 2026 }),
  'a misspelt name': (engine, { topics }, at) => engine.subjects(`${nth(topics, at)}q`).catch(() => null),
  'descendants of a topic, in words': (engine, { topics }, at) =>
    ask(engine, `what builds on "${nth(topics, at)}"`, { thisYear: 2026 }),
  'prerequisites of a topic': (engine, { topics }, at) => engine.prerequisites({ of: topic(nth(topics, at)) }),
  'plan of a topic': (engine, { topics }, at) => engine.plan({ of: topic(nth(topics, at)) }),
  'similar to a topic': (engine, { topics }, at) => engine.similar({ of: topic(nth(topics, at)) }),
  'two topics compared': (engine, { topics }, at) =>
    engine.compare({ of: topic(nth(topics, at)), and: topic(nth(topics, at + 1)) }),
  'authors of a topic': (engine, { topics }, at) => engine.authors({ of: topic(nth(topics, at)) }),
};

let routes = 0;

/** Asked about the whole graph. */
export const aboutAll: Readonly<Record<string, Ask>> = {
  field: (engine) => engine.field(),
  stats: (engine) => engine.stats(),
  'a reading list': (engine) => engine.list('reading'),
  // Each time with another number of routes, because the engine keeps this answer.
  'main path of all': (engine) => engine.mainPath({ routes: ++routes }),
};

/** These have no goal: dividing papers into subjects compares each with each. */
export const dividing: Readonly<Record<string, Ask>> = {
  'subjects of all': (engine) => engine.clusters({ stubs: true }),
  'subjects of a topic': (engine, { topics }, at) => engine.clusters({ of: topic(nth(topics, at)) }),
};
