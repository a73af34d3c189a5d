/** The one place that asks the server. Shapes are the server's own, as types only. */
import type { Comparison, SystemsAnswer } from '../../graph/answers/comparison.ts';
import type { FieldAnswer, StemmaAnswer } from '../../graph/answers/lineage.ts';
import type { ComparedLists } from '../../graph/answers/list.ts';
import type { MostCitedAnswer, MostCitedQuery } from '../../graph/answers/most-cited.ts';
import type { Neighbour, Subgraph } from '../../graph/answers/paper.ts';
import type { PathsAnswer } from '../../graph/answers/paths.ts';
import type { Question as AskedQuestion } from '../../graph/answers/question.ts';
import type { SimilarAnswer } from '../../graph/answers/reading.ts';
import type { Story } from '../../graph/answers/story.ts';
import type { Plan } from '../../graph/answers/study.ts';
import type {
  Cluster,
  Entry,
  Stats as GraphStats,
  ListSummary,
  Paper,
  PaperDetails,
  Answered as ServerAnswered,
} from '../../graph/index.ts';
import { papersReadApi } from './papers-read.ts';
import { besidePage, items, json, listPath, paperPath, type Query, send, withQuery } from './request.ts';
import { savedApi } from './saved-client.ts';

export type {
  Cluster,
  ComparedLists,
  Comparison,
  Entry,
  FieldAnswer,
  ListSummary,
  MostCitedAnswer,
  MostCitedQuery,
  Neighbour,
  Paper,
  PaperDetails,
  PathsAnswer,
  Plan,
  StemmaAnswer,
  Story,
  SystemsAnswer,
};

/** `attributions`: what some sources want said where their data are shown. */
export type Stats = GraphStats & { readonly attributions: readonly string[] };
export type ListWithEntries = ListSummary & { readonly items: readonly Entry[] };

/** A question as the server understands it, and in words. */
export interface SaidQuestion {
  readonly question: AskedQuestion;
  readonly said: string;
  /** The words ask for the answer's papers in this format. */
  readonly export?: string;
}
export type Understood =
  /** `also`: less likely meanings. `next`: what else the words ask for. */
  | (SaidQuestion & { readonly also?: readonly SaidQuestion[]; readonly next?: readonly SaidQuestion[] })
  /** The words have several meanings. */
  | { readonly choices: readonly SaidQuestion[]; readonly export?: string }
  /** Why they are no question, and the nearest questions. */
  | {
      readonly notUnderstood: string;
      readonly nearest: readonly SaidQuestion[];
      readonly topic?: string;
      readonly papers: readonly Paper[];
    };
export type Answered<A extends Ask = Ask> = SaidQuestion & Pick<ServerAnswered<A>, 'question' | 'answer'>;
export type Ask = SaidQuestion['question']['ask'];

export type TreeRequest = {
  readonly id: readonly string[];
  readonly about: string | null;
  readonly direction: 'ancestors' | 'descendants';
  readonly depth: number | 'all';
  readonly from: number | null;
  readonly to: number | null;
  readonly limit: number;
  readonly themedLimit?: number;
  readonly open: readonly string[];
  readonly passing: boolean;
};

export interface PlanRequest {
  readonly of: string;
  readonly weeks: number | null;
  readonly hours: number;
  readonly more: number;
  /** Ids of papers to leave out. */
  readonly known: readonly string[];
  /** Ids of papers that it must contain. */
  readonly include: readonly string[];
  /** Ids of papers that others replace. */
  readonly skip?: readonly string[];
}

export type Api = Readonly<typeof api>;

/** `present` is null on a server without the library. `lists` are the ids of the demo's reading lists. */
export type Demo = { readonly present: boolean | null; readonly lists: readonly string[] };

export interface Leans {
  readonly references: readonly Neighbour[];
  readonly citations: readonly Neighbour[];
}

/** The server takes no more in one request. */
const mostIds = 5000;

/** Several papers by year, with all citations among them; of thousands the first 5,000. */
const graph = (ids: readonly string[], signal?: AbortSignal) =>
  json<Subgraph>('/api/graph', { body: { ids: ids.slice(0, mostIds) }, signal });

/** The reading lists, without collections. */
const lists = async (signal?: AbortSignal) =>
  (await items<ListSummary>('/api/lists', { signal })).filter(({ id }) => !id.startsWith('saved:'));

export const api = {
  ...papersReadApi(),
  ...savedApi,
  graph,
  lists,
  /** The reading lists, and how much of them is the demo. */
  async contents(signal?: AbortSignal) {
    const [all, demo] = await Promise.all([lists(signal), json<Demo>('/api/demo', { signal })]);
    return { lists: all, demo, isOnlyDemo: all.length > 0 && all.every(({ id }) => demo.lists.includes(id)) };
  },
  stats: (signal?: AbortSignal) => json<Stats>('/api/stats', { signal }),
  list: (id: string, signal?: AbortSignal) => json<ListWithEntries>(listPath(id), { signal }),
  /** What two reading lists share, and what both lack. */
  compareLists: (of: string, and: string, signal?: AbortSignal) =>
    json<ComparedLists>('/api/compare-lists', { query: { of, and }, signal }),
  clusters: async (signal?: AbortSignal) =>
    (await json<{ clusters: readonly Cluster[] }>('/api/clusters', { query: { stubs: true }, signal })).clusters,
  field: (limit: number, signal?: AbortSignal) => json<FieldAnswer>('/api/field', { query: { limit }, signal }),
  stemma: (query: TreeRequest, signal?: AbortSignal) => json<StemmaAnswer>('/api/stemma', { query, signal }),
  search: (q: string, limit: number, signal?: AbortSignal) =>
    items<Paper>('/api/papers', { query: { q, limit }, signal }),
  /** The question behind some words, without its answer. */
  understand: (q: string, signal?: AbortSignal) => json<Understood>('/api/understand', { query: { q }, signal }),
  /** The answer to a question in words. */
  ask: (q: string, signal?: AbortSignal) => json<Answered>('/api/ask', { query: { q }, signal }),
  paper: (id: string, signal?: AbortSignal) => json<PaperDetails>(paperPath(id), { signal }),
  /** Several papers, in the given order; of thousands the first 5,000. */
  async papers(ids: readonly string[], signal?: AbortSignal): Promise<readonly Paper[]> {
    const { papers } = await graph(ids, signal);
    const places = new Map(ids.map((id, place) => [id, place]));
    return papers.toSorted((a, b) => (places.get(a.id) ?? 0) - (places.get(b.id) ?? 0));
  },
  /** On which papers it leans most, and which lean most on it. */
  async leans(id: string, limit: number, signal?: AbortSignal): Promise<Leans> {
    const strongest = (rest: string) =>
      items<Neighbour>(paperPath(id, rest), { query: { order: 'strength', limit }, signal });
    const [references, citations] = await Promise.all([strongest('/references'), strongest('/citations')]);
    return { references, citations };
  },
  /** What people run that was built on it. */
  systems: (of: string, signal?: AbortSignal) =>
    items<SystemsAnswer['items'][number]>('/api/systems', { query: { of }, signal }),
  similar: (id: string, limit: number, signal?: AbortSignal) =>
    json<SimilarAnswer>(paperPath(id, '/similar'), { query: { limit }, signal }),
  plan: (request: PlanRequest, signal?: AbortSignal) => json<Plan>('/api/plan', { query: planQuery(request), signal }),
  /** The URL of the same plan as a file. */
  planFile: (request: PlanRequest, format: 'ics' | 'md') =>
    besidePage(withQuery('/api/plan', { ...planQuery(request), format })),
  /** How one paper led to another; both by name or id. */
  paths: (from: string, to: string, limit: number, signal?: AbortSignal) =>
    json<PathsAnswer>('/api/paths', { query: { from, to, limit }, signal }),
  /** @param limit papers in each part of the answer */
  compare: (of: string, and: string, limit: number, signal?: AbortSignal) =>
    json<Comparison>('/api/compare', { query: { of, and, limit }, signal }),
  /** @param of a name, or the number of a cluster */
  story: (of: string | number, years: { from?: number; to?: number }, signal?: AbortSignal) =>
    json<Story>('/api/story', { query: { [typeof of === 'number' ? 'cluster' : 'of']: of, ...years }, signal }),
  /** @param query.of a name; empty for the whole graph */
  mostCited: (query: Omit<MostCitedQuery, 'of' | 'only'> & { readonly of: string }, signal?: AbortSignal) =>
    json<MostCitedAnswer>('/api/most-cited', { query: { ...query, of: query.of || null }, signal }),
  /** The text of a BibTeX file. */
  bibtex: async (ids: readonly string[]) => (await send('/api/export', { body: { ids, format: 'bibtex' } })).text(),
  /** A file in any format of `stemma export`. */
  file: async (ids: readonly string[], format: string) => (await send('/api/export', { body: { ids, format } })).blob(),
};

function planQuery({ of, weeks, hours, more, known, include, skip }: PlanRequest): Query {
  return { of, weeks, hours, more: more || null, include, known, skip };
}
