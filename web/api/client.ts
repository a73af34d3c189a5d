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
import { besidePage, jsonBody, sender } from './request.ts';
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
  SimilarAnswer,
  StemmaAnswer,
  Story,
  SystemsAnswer,
};
/** `attributions`: what some sources want said where their data are shown. */
export type Stats = GraphStats & { readonly attributions: readonly string[] };
export type Page<T> = { readonly items: readonly T[]; readonly next: string | null };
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

export interface StemmaQuestion {
  readonly ids: readonly string[];
  readonly about?: string;
  readonly direction: 'ancestors' | 'descendants';
  readonly depth: number | 'all';
  readonly from: number | null;
  readonly to: number | null;
  readonly limit: number;
  readonly themedLimit?: number;
  readonly open: readonly string[];
  readonly passing: boolean;
}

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

export type Api = Readonly<ReturnType<typeof createApi>>;

export interface Leans {
  readonly references: readonly Neighbour[];
  readonly citations: readonly Neighbour[];
}

/** The server takes no more in one request. */
const mostIds = 5000;

/** A list repeats its name; null and undefined are left out. */
type Parameters = Readonly<Record<string, string | number | boolean | readonly string[] | null | undefined>>;
type Abort = AbortSignal | null;

/** @param ask `fetch`, or what stands in for it */
export function createApi(ask: typeof fetch = (...request) => fetch(...request)) {
  const send = sender(ask);
  const get = async <T>(path: string, parameters: Parameters, signal: Abort = null): Promise<T> =>
    (await (await send(address(path, parameters), { signal })).json()) as T;
  const items = async <T>(...request: [string, Parameters, Abort | undefined]): Promise<readonly T[]> =>
    (await get<Page<T>>(...request)).items;
  const post = (path: string, body: unknown, signal: Abort = null) => send(path, { ...jsonBody(body), signal });
  const paperPath = (id: string, rest = '') => `/api/papers/${encodeURIComponent(id)}${rest}`;
  /** Several papers by year, with all citations among them; of thousands the first 5,000. */
  const graph = async (ids: readonly string[], signal?: Abort) =>
    (await (await post('/api/graph', { ids: ids.slice(0, mostIds) }, signal)).json()) as Subgraph;
  return {
    ...papersReadApi(send),
    ...savedApi(send),
    graph,
    stats: (signal?: Abort) => get<Stats>('/api/stats', {}, signal),
    lists: async (signal?: Abort) =>
      (await items<ListSummary>('/api/lists', {}, signal)).filter(({ id }) => !id.startsWith('saved:')),
    list: (id: string, signal?: Abort) => get<ListWithEntries>(`/api/lists/${encodeURIComponent(id)}`, {}, signal),
    /** Ids of the demo's lists. */
    demoLists: async (signal?: Abort) => (await get<{ lists: readonly string[] }>('/api/demo', {}, signal)).lists,
    /** What two reading lists share, and what both lack. */
    compareLists: (of: string, and: string, signal?: Abort) =>
      get<ComparedLists>('/api/compare-lists', { of, and }, signal),
    clusters: async (signal?: Abort) =>
      (await get<{ clusters: readonly Cluster[] }>('/api/clusters', { stubs: true }, signal)).clusters,
    field: (limit: number, signal?: Abort) => get<FieldAnswer>('/api/field', { limit }, signal),
    stemma: (
      { ids, direction, depth, from, to, limit, themedLimit, open, passing, about }: StemmaQuestion,
      signal?: Abort,
    ) => {
      const parameters = {
        id: ids,
        direction,
        depth,
        from,
        to,
        limit,
        themedLimit,
        passing: passing || null,
        about,
        open,
      };
      return get<StemmaAnswer>('/api/stemma', parameters, signal);
    },
    search: (q: string, limit: number, signal?: Abort) => items<Paper>('/api/papers', { q, limit }, signal),
    /** The question behind some words, without its answer. */
    understand: (q: string, signal?: Abort) => get<Understood>('/api/understand', { q }, signal),
    /** The answer to a question in words. */
    ask: (q: string, signal?: Abort) => get<Answered>('/api/ask', { q }, signal),
    paper: (id: string, signal?: Abort) => get<PaperDetails>(paperPath(id), {}, signal),
    /** Several papers, in the given order; of thousands the first 5,000. */
    papers: async (ids: readonly string[], signal?: Abort): Promise<readonly Paper[]> => {
      const { papers } = await graph(ids, signal);
      const places = new Map(ids.map((id, place) => [id, place]));
      return [...papers].sort((a, b) => (places.get(a.id) ?? 0) - (places.get(b.id) ?? 0));
    },
    /** On which papers it leans most, and which lean most on it. */
    leans: async (id: string, limit: number, signal?: Abort): Promise<Leans> => {
      const strongest = (rest: string) => items<Neighbour>(paperPath(id, rest), { order: 'strength', limit }, signal);
      const [references, citations] = await Promise.all([strongest('/references'), strongest('/citations')]);
      return { references, citations };
    },
    /** What people run that was built on it. */
    systems: (of: string, signal?: Abort) => items<SystemsAnswer['items'][number]>('/api/systems', { of }, signal),
    similar: (id: string, limit: number, signal?: Abort) =>
      get<SimilarAnswer>(paperPath(id, '/similar'), { limit }, signal),
    plan: (request: PlanRequest, signal?: Abort) => get<Plan>('/api/plan', planParameters(request), signal),
    /** The URL of the same plan as a file. */
    planFile: (request: PlanRequest, format: 'ics' | 'md') =>
      besidePage(address('/api/plan', { ...planParameters(request), format })),
    /** How one paper led to another; both by name or id. */
    paths: (from: string, to: string, limit: number, signal?: Abort) =>
      get<PathsAnswer>('/api/paths', { from, to, limit }, signal),
    /** @param limit papers in each part of the answer */
    compare: (of: string, and: string, limit: number, signal?: Abort) =>
      get<Comparison>('/api/compare', { of, and, limit }, signal),
    /** @param of a name, or the number of a cluster */
    story: (of: string | number, years: { from?: number; to?: number }, signal?: Abort) =>
      get<Story>('/api/story', { ...(typeof of === 'number' ? { cluster: of } : { of }), ...years }, signal),
    /** @param query.of a name; empty for the whole graph */
    mostCited: (query: Omit<MostCitedQuery, 'of' | 'only'> & { readonly of: string }, signal?: Abort) =>
      get<MostCitedAnswer>('/api/most-cited', { ...query, of: query.of || null }, signal),
    /** The text of a BibTeX file. */
    bibtex: async (ids: readonly string[]) => (await post('/api/export', { ids, format: 'bibtex' })).text(),
    /** A file in any format of `stemma export`. */
    file: async (ids: readonly string[], format: string) => (await post('/api/export', { ids, format })).blob(),
  };
}

function planParameters({ of, weeks, hours, more, known, include, skip }: PlanRequest): Parameters {
  return { of, weeks, hours, more: more || null, include, known, skip };
}

function address(path: string, parameters: Parameters): string {
  const given = Object.entries(parameters).flatMap(([name, value]) =>
    [value ?? []].flat().map((each) => [name, String(each)]),
  );
  return given.length === 0 ? path : `${path}?${new URLSearchParams(given)}`;
}
