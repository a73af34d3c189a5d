/** OpenAlex: single works, lists by filter, and searches by title or topic; credits a day and requests a second, by key or without. */
import type { Corpus, StandinPaper } from '../corpus/corpus.ts';
import { dataciteDoi } from '../corpus/corpus.ts';
import type { Holes } from '../corpus/holes.ts';
import { type Answer, decoded, json, jsonPage, notCovered, type StandinRequest, text } from '../http/messages.ts';
import type { Admission, Service, ServiceSetting } from '../http/service.ts';
import { DailyBudget, Pace, secondsToMidnight } from '../limits.ts';

const site = 'https://openalex.org';
/** References of deleted works lead here. */
const deletedWork = 'W4285719527';
const openReview = 'https://openreview.net/pdf?id=';
const topicSearch = 'search.title_and_abstract';
const mostValues = 100;
const longestRequestLine = 8_190;

export function openalexService({
  corpus,
  key,
  holes,
  refusesSearches,
  refusesForMs = Number.POSITIVE_INFINITY,
  timedOutSearches = 0,
  keylessCredits = 1_000,
}: ServiceSetting): Service {
  const pace = new Pace();
  const budgets = { keyless: new DailyBudget(keylessCredits), keyed: new DailyBudget(10_000) };
  const works = new Works(corpus, holes);
  let refusesUntil: number | undefined;

  function kindOf({ path, query }: StandinRequest) {
    if (path !== '/works') return { kind: 'single', cost: 0 };
    return query.has('search.title') || query.has(topicSearch)
      ? { kind: 'search', cost: 10 }
      : { kind: 'list', cost: 1 };
  }

  function admit({ headers, at }: StandinRequest, { cost }: { readonly cost: number }): Admission {
    const given = headers.authorization?.replace(/^Bearer /, '');
    const budget = given === undefined ? budgets.keyless : budgets.keyed;
    if (given !== undefined && given !== key) return { refusal: refusedKey(given), withinLimits: true, headers: {} };
    if (!pace.take(given ?? '', { limit: given === undefined ? 10 : 30, ms: 1_000 }, at)) {
      return refused('requests per second. Please slow down', 1);
    }
    if (cost === 10) refusesUntil ??= at + refusesForMs;
    if (refusesSearches !== undefined && given === undefined && cost === 10 && at < refusesUntil!) {
      const wait = { 'retry-after': refusesSearches === 429 ? '30' : '60' };
      return {
        refusal: json({ error: 'Anonymous search is paused under load.' }, refusesSearches, wait),
        withinLimits: true,
        headers: {},
      };
    }
    if (!budget.spend(cost, at)) return refused('Insufficient budget. Resets at midnight UTC', secondsToMidnight(at));
    const stated = {
      'x-ratelimit-limit': String(budget.limit),
      'x-ratelimit-remaining': String(budget.remaining(at)),
      'x-ratelimit-reset': String(secondsToMidnight(at)),
    };
    return { refusal: null, withinLimits: true, headers: stated };
  }

  function answer(request: StandinRequest): Answer {
    const { path, query, target } = request;
    if (target.length > longestRequestLine) return bad('Request line is too long.');
    if (path === '/works') return works.list(query, kindOf(request).kind === 'search' && timedOutSearches-- > 0);
    const id = decoded(path.slice('/works/'.length));
    const paper = works.find(id.replace(/^doi:/, ''));
    return paper === undefined ? notFound() : json(works.write(paper));
  }

  return {
    name: 'openalex',
    basePath: '',
    kindOf,
    admit,
    answer,
    playFault({ kind }, request) {
      const { cost } = kindOf(request);
      if (kind === 'openalex-per-second') return refused('requests per second. Please slow down', 1).refusal;
      if (kind !== 'openalex-daily' || cost === 0) return null;
      const budget = request.headers.authorization === undefined ? budgets.keyless : budgets.keyed;
      budget.spend(budget.remaining(request.at), request.at);
      return admit(request, { cost }).refusal;
    },
  };
}

class Works {
  readonly #corpus: Corpus;
  readonly #holes: Holes;
  /** By the wrong DOI. */
  readonly #misfiled: ReadonlyMap<string | undefined, StandinPaper>;

  constructor(corpus: Corpus, holes: Holes) {
    this.#corpus = corpus;
    this.#holes = holes;
    this.#misfiled = new Map(corpus.papers.map((paper) => [paper.filing.misfiled?.doi, paper]));
  }

  /** By W id, `pmid:`, or by the one DOI under which the work is filed. */
  find(id: string): StandinPaper | undefined {
    const filed = this.#corpus.find(id.startsWith('pmid:') ? id : `mergedId:${id}`);
    const misfiled = this.#misfiled.get(id);
    if ((filed ?? misfiled) !== undefined) return filed ?? misfiled;
    const arxiv = /^10\.48550\/arxiv\.(.+)$/i.exec(id)?.[1];
    const paper = this.#corpus.find(id) ?? this.#corpus.find(id.toLowerCase()) ?? this.#corpus.find(arxiv ?? '');
    if (paper === undefined || !this.#has(paper)) return undefined;
    return /^W\d/.test(id) || this.#doi(paper) === id.toLowerCase() ? paper : undefined;
  }

  list(query: URLSearchParams, isTimedOut: boolean): Answer {
    const found = this.#found(query);
    if (!Array.isArray(found)) return found;
    const isByDate = query.get('sort') === 'publication_date:desc';
    const rank = (paper: StandinPaper) => (isByDate ? (paper.year ?? 0) : this.#corpus.citationCount(paper));
    const isListed = (paper: StandinPaper) =>
      this.#has(paper) &&
      (!paper.filing.isOutsideCore || query.get('corpus') === 'all') &&
      (!isPulled(paper) || query.get('include_pulled') === 'true');
    const sorted = found.filter(isListed).filter((_, at) => !isTimedOut || at % 6 === 5);
    if (!query.has(topicSearch) || query.has('sort')) sorted.sort((a, b) => rank(b) - rank(a) || a.index - b.index);
    const perPage = Number(query.get('per_page') ?? 25);
    const from = (Number(query.get('page') ?? 1) - 1) * perPage;
    const results = sorted.slice(from, from + perPage).map((paper) => this.write(paper));
    const meta = { per_page: perPage, ...(isTimedOut && { timed_out: true }) };
    return jsonPage(results, sorted.length, (items, count) => ({ meta: { count, ...meta }, results: items }));
  }

  write(paper: StandinPaper): Record<string, unknown> {
    const { ids, title, year, authors, venue, type, abstract, filing } = { ...paper, ...paper.filing.misfiled };
    const doi = this.#doi(paper);
    const references = this.#references(paper);
    const links = {
      referenced_works: references,
      referenced_works_count: references.length,
      cited_by_count: this.#corpus.citationCount(paper),
    };
    if (paper.work !== undefined) return { ...paper.work, ...links };
    const copies = ids.arxiv === null ? [] : [arxivCopy(ids.arxiv)];
    const published = { id: doi === null ? null : `doi:${doi}`, source: null, raw_source_name: venue };
    return {
      id: `${site}/${ids.openalex}`,
      doi: doi === null ? null : `https://doi.org/${doi}`,
      display_name: title.replace(/&(?!\w+;)/g, '&amp;'),
      publication_year: year,
      publication_date: year === null ? null : `${year}-01-01`,
      type: type === 'article' ? 'preprint' : type === 'paper-conference' ? 'conference-paper' : 'article',
      ids: {
        openalex: `${site}/${ids.openalex}`,
        pmid: filing.pmid && `https://pubmed.ncbi.nlm.nih.gov/${filing.pmid}`,
      },
      authorships: authors.map((name) => ({ author: { display_name: name, orcid: null }, raw_author_name: name })),
      primary_location: (filing.misfiled?.doi ?? ids.doi) === null && copies.length > 0 ? copies[0] : published,
      best_oa_location: copies[0] ?? null,
      locations: [
        published,
        ...copies,
        ...(filing.openreview ? [{ landing_page_url: `${openReview}${filing.openreview}` }] : []),
      ],
      abstract_inverted_index: abstract === null ? null : Object.fromEntries([[abstract, [0]]]),
      ...links,
      is_retracted: paper.retracted,
      is_pulled: isPulled(paper),
      biblio: { volume: null, issue: null, first_page: '1', last_page: '12' },
      primary_topic: { display_name: 'Distributed systems and fault tolerance' },
      keywords: [{ display_name: 'Replication', score: 0.6 }],
    };
  }

  #found(query: URLSearchParams): StandinPaper[] | Answer {
    const [topic, filter] = [query.get(topicSearch), query.get('filter')];
    if (query.has('search.title')) return this.#corpus.withTitle(query.get('search.title')!);
    if (topic === null) return this.#filtered(filter ?? '');
    if (/[*?|]/.test(topic)) return bad('Wildcards require exact search.');
    const tests = {
      'type:review': ({ filing }) => filing.isReview,
      'has_references:true': (paper) => this.#references(paper).length > 0,
    };
    const filters = filter?.split(',') ?? [];
    if (filters.some((one) => !(one in tests))) return notCovered(`OpenAlex's filter ${filter} in a search`);
    return this.#corpus.aboutTopic(topic).filter((paper) => filters.every((one) => tests[one](paper)));
  }

  #filtered(filter: string): StandinPaper[] | Answer {
    const [, rest, fromYear] = /^(.*),from_publication_date:(\d{4})-\d\d-\d\d$/.exec(filter) ?? [];
    if (rest !== undefined) {
      const found = this.#filtered(rest);
      return Array.isArray(found) ? found.filter(({ year }) => (year ?? 0) >= Number(fromYear)) : found;
    }
    const [, field = '', text = ''] = /^([\w.]+):(.*)$/.exec(filter) ?? [];
    const values = text.split('|');
    if (values.length > mostValues || text.includes(',')) return bad(`Invalid query parameter in ${field}.`);
    const known = (of: readonly string[]) => [...new Set(of.flatMap((value) => this.find(value) ?? []))];
    if (field === 'doi' || field === 'openalex') return known(values);
    if (field === 'pmid') return known(values.map((value) => `pmid:${value}`));
    if (field === 'locations.landing_page_url') {
      const ids = values.flatMap(
        (value) => /^https?:\/\/arxiv\.org\/abs\/(.+)$/.exec(value)?.[1] ?? value.replace(openReview, 'openreview:'),
      );
      return [...new Set(ids.flatMap((id) => this.#corpus.find(id) ?? []))];
    }
    if (field !== 'cites') return notCovered(`OpenAlex's filter ${field}`);
    const citing = known(values).flatMap((paper) => this.#corpus.citations(paper).map((other) => ({ paper, other })));
    const linked = citing
      .filter(({ paper, other }) => this.#references(other).includes(`${site}/${paper.ids.openalex}`))
      .map(({ other }) => other);
    return [...new Set(linked)];
  }

  #has(paper: StandinPaper): boolean {
    if (paper.filing.isDeleted) return false;
    return paper.ids.doi !== null || !this.#holes.hit('openalexUnknown', paper);
  }

  #doi(paper: StandinPaper): string | null {
    const doi = paper.filing.misfiled?.doi ?? paper.ids.doi;
    if (doi !== null) return doi;
    return this.#holes.hit('openalexArxivDoiUnknown', paper) ? null : dataciteDoi(paper);
  }

  /** Links sorted by id, at times with one that leads to no work. */
  #references(paper: StandinPaper): string[] {
    if (this.#holes.hit('openalexListLost', paper)) return [];
    const linked = this.#corpus
      .references(paper)
      .filter((cited) => cited.ids.doi !== null || !this.#holes.hit('openalexUnlinked', cited, paper))
      .filter((cited) => this.#has(cited) || cited.filing.isDeleted)
      .map(({ ids, filing }) => filing.mergedId ?? ids.openalex);
    const lost =
      paper.work === undefined && linked.length > 0 && paper.index % 40 === 7
        ? [deletedWork, `W4${paper.ids.openalex.slice(2)}`]
        : [];
    return [...linked, ...lost].sort().map((id) => `${site}/${id}`);
  }
}

function isPulled({ retracted, filing }: StandinPaper): boolean {
  return retracted || filing.isPulled === true;
}

function arxivCopy(id: string) {
  return {
    id: `pmh:oai:arXiv.org:${id}`,
    landing_page_url: `http://arxiv.org/abs/${id}`,
    pdf_url: `https://arxiv.org/pdf/${id}`,
    source: { display_name: 'arXiv (Cornell University)', type: 'repository' },
  };
}

/** A key that was made and not confirmed yet is another matter than a wrong one. */
function refusedKey(key: string): Answer {
  if (!key.startsWith('new-')) return json({ error: 'Invalid or missing API key', message: 'API key not found' }, 401);
  return json({ error: 'key_not_activated', message: 'Click the link in the e-mail to activate your API key.' }, 403);
}

function refused(message: string, retryAfter: number): Admission {
  const body = { error: 'Rate limit exceeded', message, retryAfter };
  return { refusal: json(body, 429, { 'retry-after': String(retryAfter) }), withinLimits: false, headers: {} };
}

function bad(message: string): Answer {
  return json({ error: 'Invalid query parameters error.', message }, 400);
}

/** HTML, as the web framework of the server answers. */
function notFound(): Answer {
  return text('<!doctype html>\n<title>404 Not Found</title>\n', 404, 'text/html; charset=utf-8');
}
