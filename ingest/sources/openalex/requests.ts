/**
 * Requests to OpenAlex (`GET /works…`), as its server takes them: literal `doi:` prefixes, since an encoded one costs a
 * credit; no `limit`; values of one filter joined by `|`; nothing with a comma in a filter.
 */
import type { ApiRequest } from '../http/api-request.ts';
import type { CitingOptions, TitleQuery } from '../metadata-source.ts';
import { parseTerms, type SearchTerms } from '../search-terms.ts';
import { doiInPath, idIn } from '../shared/api-source.ts';
import { type TopicQuery, topicPageSize } from '../topic-query.ts';

const fields = [
  'id',
  'doi',
  'display_name',
  'publication_year',
  'publication_date',
  'type',
  'ids',
  'authorships',
  'primary_location',
  'best_oa_location',
  'locations',
  'abstract_inverted_index',
  'referenced_works',
  'referenced_works_count',
  'cited_by_count',
  'is_retracted',
  'is_pulled',
  'biblio',
  'primary_topic',
  'keywords',
].join(',');

/** Documented: 100 values in a filter; shorter addresses are safer for DOIs. */
export const idsInBatch = 100;
export const doisInBatch = 50;

export const credits = { single: 0, list: 1, search: 10 } as const;

/** What the references and recent works of a topic cost at most. */
const creditsAfterTopicSearch = 8;

/** Without it, works of DataCite and of many repositories are left out. */
const wholeCorpus = ['corpus', 'all'] as const;
/** Without it, lists and searches leave out retracted and withdrawn works. */
const withRetracted = ['include_pulled', 'true'] as const;

/** @param id like `W123` or `pmid:123` */
export function workById(id: string): ApiRequest {
  const query = [wholeCorpus, ['select', fields]] as const;
  return { kind: 'request', path: `/works/${id}`, query, cost: credits.single };
}

export function workByDoi(doi: string): ApiRequest {
  return workById(`doi:${doiInPath(doi)}`);
}

/** @param ids at most `idsInBatch`, like `W123` */
export function worksByIds(ids: readonly string[]): ApiRequest {
  return worksWith('openalex', ids);
}

/** Works that have one of the values in a field. @param values at most `idsInBatch`, each of which `fitsFilter` */
export function worksWith(field: string, values: readonly string[]): ApiRequest {
  return list([['filter', `${field}:${values.join('|')}`], wholeCorpus, withRetracted], hasAnswered);
}

/** A comma or bar would end the value; it cannot be escaped. */
export function fitsFilter(doi: string): boolean {
  return !/[,|"\s]/.test(doi);
}

/** @param perPage at most 100 */
export function worksCiting(id: string, page: number, perPage: number, options: CitingOptions = {}): ApiRequest {
  const { orCiting = [], since, newestFirst = false } = options;
  const cites = `cites:${[id, ...orCiting.map(idIn)].join('|')}`;
  const request = list([
    ['filter', since === undefined ? cites : `${cites},from_publication_date:${since}`],
    ['sort', newestFirst ? 'publication_date:desc' : 'cited_by_count:desc'],
    ['page', String(page)],
    ['per_page', String(perPage)],
  ]);
  // Totals lie: an empty page behind them may be the end.
  const isDoubtful = (content: unknown) => isEmptyThough(content, (page - 1) * perPage);
  return { ...request, isDoubtful };
}

/** @returns null when no word is left to search for */
export function worksByTitle({ title }: Pick<TitleQuery, 'title'>, limit: number): ApiRequest | null {
  const words = searchWords(title);
  if (words === '') return null;
  return search([['search.title', words], withRetracted, ['per_page', String(limit)]]);
}

/** The pages of works whose title or abstract fits the words. Relevance hardly depends on citations. */
export function worksByTopic({ words, limit, onlyReviews, mostCited, onWait }: TopicQuery): ApiRequest[] {
  const terms = parseTerms(words);
  const choice = mostCited
    ? (['sort', 'cited_by_count:desc'] as const)
    : (['filter', onlyReviews ? 'type:review,has_references:true' : 'has_references:true'] as const);
  return Array.from({ length: Math.ceil(limit / topicPageSize) }, (_, at) => ({
    ...search([
      ['search.title_and_abstract', searchText(mostCited && 'words' in terms ? { ...terms, isPhrase: true } : terms)],
      choice,
      ['page', String(at + 1)],
      ['per_page', String(Math.min(limit, topicPageSize))],
    ]),
    isAnswer: (content) => hasAnswered(content, at * topicPageSize),
    reserve: creditsAfterTopicSearch,
    ...(onWait && { onWait }),
  }));
}

/** Writes the terms in OpenAlex's syntax. Operands get parentheses, because the host's operators bind single words and have no precedence. */
function searchText(terms: SearchTerms): string {
  if ('operator' in terms) return `(${searchText(terms.left)}) ${terms.operator} (${searchText(terms.right)})`;
  return terms.isPhrase ? `"${searchWords(terms.words)}"` : searchWords(terms.words);
}

function search(query: readonly (readonly [string, string])[]): ApiRequest {
  return { ...list(query, hasAnswered), cost: credits.search, isSearch: true };
}

/** What a search takes: wildcards, operators and phrases are 400s or mean something else. At most fifteen words. */
function searchWords(title: string): string {
  return title
    .toLowerCase()
    .replace(/[?*|!"()~^:,;[\]{}<>\\/\p{Cc}]/gu, ' ')
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word))
    .slice(0, 15)
    .join(' ');
}

function list(query: readonly (readonly [string, string])[], isAnswer = isComplete): ApiRequest {
  const hasPage = query.some(([name]) => name === 'per_page');
  return {
    kind: 'request',
    path: '/works',
    query: [...query, ...(hasPage ? [] : [['per_page', '100'] as const]), ['select', fields]],
    cost: credits.list,
    isAnswer,
  };
}

/** A page without works although some are counted is none. */
function hasAnswered(content: unknown, before = 0): boolean {
  return (
    Array.isArray((content as { results?: unknown } | null)?.results) &&
    !isEmptyThough(content, before) &&
    isComplete(content)
  );
}

/** A request that the host cuts off is answered with status 200 and a part of the results. */
function isComplete(content: unknown): boolean {
  return (content as { meta?: { timed_out?: unknown } } | null)?.meta?.timed_out !== true;
}

/** No works, although more than so many are counted. */
function isEmptyThough(content: unknown, before: number): boolean {
  const { meta, results } = (content ?? {}) as { meta?: { count?: unknown }; results?: unknown };
  return Array.isArray(results) && results.length === 0 && Number(meta?.count) > before;
}
