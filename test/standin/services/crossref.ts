/** Crossref: single works, batches by DOI, and searches by citation; paces for callers who say who they are, and for others. */
import { type Corpus, crossrefDoi, type Reference, type StandinPaper, surname } from '../corpus/corpus.ts';
import type { Holes } from '../corpus/holes.ts';
import { type Answer, decoded, json, jsonPage, notCovered, type StandinRequest, text } from '../http/messages.ts';
import type { Service, ServiceSetting } from '../http/service.ts';
import { Pace, tooMany } from '../limits.ts';

const pools = { public: { single: 5, list: 1, atOnce: 1 }, polite: { single: 10, list: 3, atOnce: 3 } } as const;

export function crossrefService({ corpus, holes }: ServiceSetting): Service {
  const pace = new Pace();

  function answer({ path, query }: StandinRequest): Answer {
    if (path !== '/works') {
      const doi = decoded(path.slice('/works/'.length)).toLowerCase();
      const prime = corpus.find(`aliasDoi:${doi}`);
      if (prime !== undefined) return text('', 301, 'text/plain', { location: `/works/${prime.ids.doi}` });
      const paper = corpus.find(doi);
      const isKnown = paper !== undefined && crossrefDoi(paper) !== null;
      // Plain text, not JSON.
      return isKnown ? json({ message: write(paper, corpus, holes) }) : text('Resource not found.', 404);
    }
    const found = find(query, corpus);
    if (!Array.isArray(found)) return found;
    const registered = found.filter((paper) => crossrefDoi(paper) !== null);
    const works = registered.slice(0, Number(query.get('rows') ?? 20)).map((paper) => write(paper, corpus, holes));
    return jsonPage(works, registered.length, (items, total) => ({ message: { 'total-results': total, items } }));
  }

  return {
    name: 'crossref',
    basePath: '',
    kindOf: ({ path }) => ({ kind: path === '/works' ? 'list' : 'single', cost: 1 }),
    admit({ query, at }, { kind }, inFlight) {
      const name = query.has('mailto') ? 'polite' : 'public';
      const limit = pools[name][kind as 'single' | 'list'];
      const isFree = inFlight <= pools[name].atOnce && pace.take(`${name} ${kind}`, { limit, ms: 1_000 }, at);
      if (!isFree) return tooMany(1);
      const stated = {
        'x-rate-limit-limit': String(limit),
        'x-rate-limit-interval': '1s',
        'x-concurrency-limit': String(pools[name].atOnce),
      };
      return { refusal: null, withinLimits: true, headers: stated };
    },
    answer,
  };
}

function find(query: URLSearchParams, corpus: Corpus): StandinPaper[] | Answer {
  const citation = query.get('query.bibliographic');
  if (citation !== null) return corpus.ranked(citation);
  const dois = (query.get('filter') ?? '').split(',').map((part) => /^doi:(.+)$/.exec(part)?.[1]?.toLowerCase());
  // One malformed DOI fails the whole batch.
  if (dois.some((doi) => doi === undefined || !/^10\.\d{4,}\/./.test(doi)))
    return notCovered('this filter of Crossref');
  return [...new Set(dois.flatMap((doi) => corpus.find(doi!) ?? []))];
}

function write(paper: StandinPaper, corpus: Corpus, holes: Holes): Record<string, unknown> {
  const { title, authors, year, venue, abstract, references } = paper;
  const dated = year !== null && !holes.hit('crossrefDateMissing', paper);
  const hasList = references.length > 0 && !holes.hit('crossrefListMissing', paper);
  return {
    DOI: crossrefDoi(paper),
    title: [title],
    subtitle: [],
    ...(holes.hit('crossrefAuthorsMissing', paper) ? {} : { author: authors.map(toAuthor) }),
    issued: { 'date-parts': [[dated ? year : null]] },
    'container-title': venue === null ? [] : [venue],
    type: { 'article-journal': 'journal-article', article: 'posted-content' }[paper.type] ?? 'proceedings-article',
    ...(abstract === null ? {} : { abstract: `<jats:title>Abstract</jats:title><jats:p>${abstract}</jats:p>` }),
    ...(paper.retracted ? { 'updated-by': [{ type: 'retraction' }] } : {}),
    ...relationOf(paper, corpus),
    publisher: 'Stand-in Press',
    page: '1-12',
    'references-count': hasList ? references.length : 0,
    ...(hasList
      ? { reference: references.map((one, at) => ({ key: `ref${at + 1}`, ...toReference(paper, one, corpus, holes) })) }
      : {}),
  };
}

function relationOf({ ids, filing: { preprintOf } }: StandinPaper, corpus: Corpus) {
  const link = (id, by) => [{ 'id-type': 'doi', id, 'asserted-by': by }];
  if (preprintOf !== undefined)
    return { type: 'posted-content', relation: { 'is-preprint-of': link(preprintOf, 'subject') } };
  const preprint = corpus.find(`preprintOf:${ids.doi}`);
  return { relation: preprint === undefined ? {} : { 'has-preprint': link(preprint.ids.doi, 'object') } };
}

function toAuthor(name: string) {
  const family = surname(name);
  return { family, given: name.slice(0, name.lastIndexOf(family)).trim() };
}

/** Fields or the printed line, mostly with the DOI. */
function toReference(
  citing: StandinPaper,
  { raw, doi, cited, ...printed }: Reference & { readonly cited: number | null },
  corpus: Corpus,
  holes: Holes,
): Record<string, string> {
  const paper = cited === null ? undefined : corpus.papers[cited]!;
  const known = doi ?? (paper === undefined || holes.hit('crossrefUnlinked', paper, citing) ? null : paper.ids.doi);
  const link: Record<string, string> = known === null ? {} : { DOI: known.toUpperCase() };
  if (raw !== undefined && raw.length % 2 === 0) return { unstructured: raw, ...link };
  const { title = raw, authors = [], year, venue } = { ...paper, ...printed };
  return {
    ...(title === undefined ? {} : { 'article-title': title }),
    ...(authors[0] === undefined ? {} : { author: surname(authors[0]) }),
    ...(year == null ? {} : { year: String(year) }),
    ...(venue == null ? {} : { 'journal-title': venue }),
    ...link,
  };
}
