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
import { type PapersReadApi, papersReadApi } from './papers-read.ts';
import { besidePage, jsonBody, sender } from './request.ts';
import { type SavedApi, savedApi } from './saved-client.ts';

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
}
export type Understood =
  /** `also`: less likely meanings. `next`: what else the words ask for. */
  | (SaidQuestion & { readonly also?: readonly SaidQuestion[]; readonly next?: readonly SaidQuestion[] })
  /** The words have several meanings. */
  | { readonly choices: readonly SaidQuestion[] }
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

export interface Api extends PapersReadApi, SavedApi {
  stats(signal?: AbortSignal): Promise<Stats>;
  lists(signal?: AbortSignal): Promise<readonly ListSummary[]>;
  list(id: string, signal?: AbortSignal): Promise<ListWithEntries>;
  /** Ids of the demo's lists. */
  demoLists(signal?: AbortSignal): Promise<readonly string[]>;
  /** What two reading lists share, and what both lack. */
  compareLists(of: string, and: string, signal?: AbortSignal): Promise<ComparedLists>;
  clusters(signal?: AbortSignal): Promise<readonly Cluster[]>;
  field(limit: number, signal?: AbortSignal): Promise<FieldAnswer>;
  stemma(question: StemmaQuestion, signal?: AbortSignal): Promise<StemmaAnswer>;
  search(text: string, limit: number, signal?: AbortSignal): Promise<readonly Paper[]>;
  /** The question behind some words, without its answer. */
  understand(text: string, signal?: AbortSignal): Promise<Understood>;
  /** The answer to a question in words. */
  ask(text: string, signal?: AbortSignal): Promise<Answered>;
  paper(id: string, signal?: AbortSignal): Promise<PaperDetails>;
  /** Several papers, in the given order; of thousands the first 5,000. */
  papers(ids: readonly string[], signal?: AbortSignal): Promise<readonly Paper[]>;
  /** The same by year, with all citations among them. */
  graph(ids: readonly string[], signal?: AbortSignal): Promise<Subgraph>;
  /** On which papers it leans most, and which lean most on it. */
  leans(id: string, most: number, signal?: AbortSignal): Promise<Leans>;
  /** What people run that was built on it. */
  systems(id: string, signal?: AbortSignal): Promise<SystemsAnswer['items']>;
  similar(id: string, limit: number, signal?: AbortSignal): Promise<SimilarAnswer>;
  plan(request: PlanRequest, signal?: AbortSignal): Promise<Plan>;
  /** The address of the same plan as a file. */
  planFile(request: PlanRequest, format: 'ics' | 'md' | 'bibtex'): string;
  /** How one paper led to another; both by name or id. */
  paths(from: string, to: string, limit: number, signal?: AbortSignal): Promise<PathsAnswer>;
  /** @param of a name, or the number of a cluster */
  story(of: string | number, signal?: AbortSignal): Promise<Story>;
  /** @param query.of a name; empty for the whole graph */
  mostCited(
    query: Omit<MostCitedQuery, 'of' | 'only'> & { readonly of: string },
    signal?: AbortSignal,
  ): Promise<MostCitedAnswer>;
  /** @param limit papers in each part of the answer */
  compare(of: string, and: string, limit: number, signal?: AbortSignal): Promise<Comparison>;
  /** The text of a BibTeX file. */
  bibtex(ids: readonly string[], signal?: AbortSignal): Promise<string>;
  /** A file in any format of `stemma export`. */
  file(ids: readonly string[], format: string): Promise<Blob>;
}

export interface Leans {
  readonly references: readonly Neighbour[];
  readonly citations: readonly Neighbour[];
}

/** The server takes no more in one request. */
const mostIds = 5000;

type Parameters = readonly (readonly [string, string | number | null])[];

/** @param ask `fetch`, or what stands in for it */
export function createApi(ask: typeof fetch = (...request) => fetch(...request)): Api {
  const send = sender(ask);
  async function get<T>(path: string, parameters: Parameters, signal?: AbortSignal): Promise<T> {
    const response = await send(address(path, parameters), signal === undefined ? {} : { signal });
    return (await response.json()) as T;
  }
  const post = (path: string, body: unknown, signal?: AbortSignal) =>
    send(path, { ...jsonBody(body), ...(signal === undefined ? {} : { signal }) });
  const paperPath = (id: string, rest = '') => `/api/papers/${encodeURIComponent(id)}${rest}`;
  const graph = async (ids: readonly string[], signal?: AbortSignal) =>
    (await (await post('/api/graph', { ids: ids.slice(0, mostIds) }, signal)).json()) as Subgraph;
  return {
    graph,
    stats: (signal) => get('/api/stats', [], signal),
    lists: async (signal) =>
      (await get<Page<ListSummary>>('/api/lists', [], signal)).items.filter(({ id }) => !id.startsWith('saved:')),
    list: (id, signal) => get(`/api/lists/${encodeURIComponent(id)}`, [], signal),
    demoLists: async (signal) => (await get<{ lists: string[] }>('/api/demo', [], signal)).lists,
    compareLists: (of, and, signal) =>
      get(
        '/api/compare-lists',
        [
          ['of', of],
          ['and', and],
        ],
        signal,
      ),
    clusters: async (signal) => {
      const answer = await get<{ clusters: readonly Cluster[] }>('/api/clusters', [['stubs', 'true']], signal);
      return answer.clusters;
    },
    field: (limit, signal) => get('/api/field', [['limit', limit]], signal),
    stemma: (question, signal) => get('/api/stemma', stemmaParameters(question), signal),
    search: async (text, limit, signal) => {
      const parameters: Parameters = [
        ['q', text],
        ['limit', limit],
      ];
      return (await get<Page<Paper>>('/api/papers', parameters, signal)).items;
    },
    understand: (text, signal) => get('/api/understand', [['q', text]], signal),
    ask: (text, signal) => get('/api/ask', [['q', text]], signal),
    paper: (id, signal) => get(paperPath(id), [], signal),
    papers: async (ids, signal) => {
      const { papers } = await graph(ids, signal);
      const places = new Map(ids.map((id, place) => [id, place]));
      return [...papers].sort((a, b) => (places.get(a.id) ?? 0) - (places.get(b.id) ?? 0));
    },
    leans: async (id, most, signal) => {
      const strongest = (rest: string) => {
        const parameters: Parameters = [
          ['order', 'strength'],
          ['limit', most],
        ];
        return get<Page<Neighbour>>(paperPath(id, rest), parameters, signal);
      };
      const [references, citations] = await Promise.all([strongest('/references'), strongest('/citations')]);
      return { references: references.items, citations: citations.items };
    },
    systems: async (id, signal) => (await get<SystemsAnswer>('/api/systems', [['of', id]], signal)).items,
    similar: (id, limit, signal) => get(paperPath(id, '/similar'), [['limit', limit]], signal),
    plan: (request, signal) => get('/api/plan', planParameters(request), signal),
    planFile: (request, format) => besidePage(address('/api/plan', [...planParameters(request), ['format', format]])),
    paths: (from, to, limit, signal) =>
      get(
        '/api/paths',
        [
          ['from', from],
          ['to', to],
          ['limit', limit],
        ],
        signal,
      ),
    compare: (of, and, limit, signal) =>
      get(
        '/api/compare',
        [
          ['of', of],
          ['and', and],
          ['limit', limit],
        ],
        signal,
      ),
    story: (of, signal) => get('/api/story', [[typeof of === 'number' ? 'cluster' : 'of', of]], signal),
    mostCited: (query, signal) =>
      get(
        '/api/most-cited',
        Object.entries(query).filter(([, value]) => value !== ''),
        signal,
      ),
    ...papersReadApi(send),
    ...savedApi(send),
    bibtex: async (ids, signal) => (await post('/api/export', { ids, format: 'bibtex' }, signal)).text(),
    file: async (ids, format) => (await post('/api/export', { ids, format })).blob(),
  };
}

function stemmaParameters({
  ids,
  direction,
  depth,
  from,
  to,
  limit,
  open,
  passing,
  about,
}: StemmaQuestion): Parameters {
  return [
    ...ids.map((id) => ['id', id] as const),
    ['direction', direction],
    ['depth', depth],
    ['from', from],
    ['to', to],
    ['limit', limit],
    ['passing', passing ? 'true' : null],
    ['about', about ?? null],
    ...open.map((id) => ['open', id] as const),
  ];
}

function planParameters({ of, weeks, hours, more, known, include, skip = [] }: PlanRequest): Parameters {
  return [
    ['of', of],
    ['weeks', weeks],
    ['hours', hours],
    ['more', more === 0 ? null : more],
    ...include.map((id) => ['include', id] as const),
    ...known.map((id) => ['known', id] as const),
    ...skip.map((id) => ['skip', id] as const),
  ];
}

function address(path: string, parameters: Parameters): string {
  const given = parameters.flatMap(([name, value]) => (value === null ? [] : [[name, String(value)]]));
  return given.length === 0 ? path : `${path}?${new URLSearchParams(given)}`;
}
