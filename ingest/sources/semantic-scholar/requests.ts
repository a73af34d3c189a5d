/** Requests to Semantic Scholar's Graph API. Fields stand in the query, ids of a batch in the body. */
import type { ApiRequest } from '../http/api-request.ts';
import type { TitleQuery } from '../metadata-source.ts';
import { topicPageSize } from '../topic-query.ts';

/** The documented limit is 500; with reference lists in the answer fewer keep it below ten megabytes. */
export const idsInBatch = 100;
/** A page of references or citations. */
export const pageSize = 1000;
/** Beyond, `offset + limit` is a 400. */
export const lastOffset = 9999;

const ofPaper = [
  'externalIds',
  'title',
  'year',
  'publicationDate',
  'venue',
  'journal',
  'publicationTypes',
  'authors',
  'referenceCount',
  'citationCount',
];
const ofCited = ['externalIds', 'title', 'year', 'venue', 'authors'];
/** How the citing paper uses a reference; only lists asked for alone have it. */
const ofUse = ['contexts', 'intents', 'isInfluential'];

/** Papers with their reference lists. @param ids at most `idsInBatch`: `DOI:…`, `ARXIV:…` or Semantic Scholar's own */
export function papersByIds(ids: readonly string[]): ApiRequest {
  // Abstracts are asked for the papers only: those of nested papers are null far more often than their own record's.
  return batch(ids, [...ofPaper, 'abstract', 'openAccessPdf', ...ofCited.map((field) => `references.${field}`)]);
}

/** Papers without their reference lists, with a sentence on each. @param ids at most `idsInBatch` */
export function summariesByIds(ids: readonly string[]): ApiRequest {
  return { ...batch(ids, [...ofPaper, 'abstract', 'openAccessPdf', 'tldr']), isOptional: true };
}

function batch(ids: readonly string[], fields: readonly string[]): ApiRequest {
  return { kind: 'request', path: '/paper/batch', query: [['fields', fields.join(',')]], body: { ids } };
}

/** The one best match. */
export function paperByTitle({ title }: Pick<TitleQuery, 'title'>): ApiRequest {
  return search('/paper/search/match', title);
}

/** The first page of papers by relevance. */
export function papersByTopic(words: string): ApiRequest {
  return search('/paper/search', words, [['limit', String(topicPageSize)]]);
}

/** Hyphens find less. */
function search(path: string, text: string, more: ApiRequest['query'] = []): ApiRequest {
  const query = text
    .replace(/[-‐‑–—]/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, 300);
  return {
    kind: 'request',
    path,
    query: [['query', query], ['fields', [...ofPaper, 'abstract', 'openAccessPdf'].join(',')], ...more],
  };
}

/** @param counted references that the paper's record counts: an empty first page is doubtful then */
export function referencesOf(paperId: string, offset: number, counted = 0): ApiRequest {
  const request = neighbours(paperId, 'references', [...ofUse, ...ofCited], offset, pageSize);
  return offset === 0 && counted > 0 ? { ...request, isDoubtful: isEmptyPage } : request;
}

/** `data: null` is another matter: the publisher does not let the list be shown. */
function isEmptyPage(content: unknown): boolean {
  const { data } = (content ?? {}) as { data?: unknown };
  return Array.isArray(data) && data.length === 0;
}

/** @param limit at most `pageSize` */
export function citationsOf(paperId: string, offset: number, limit: number): ApiRequest {
  return neighbours(paperId, 'citations', ['contexts', ...ofPaper], offset, limit);
}

function neighbours(
  paperId: string,
  which: 'references' | 'citations',
  fields: readonly string[],
  offset: number,
  limit: number,
): ApiRequest {
  return {
    kind: 'request',
    path: `/paper/${paperId}/${which}`,
    query: [
      ['fields', fields.join(',')],
      ['offset', String(offset)],
      ['limit', String(Math.min(limit, lastOffset - offset))],
    ],
  };
}
