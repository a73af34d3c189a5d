/** Semantic Scholar: batches, references with how they are used, citations, the best match for a title, and searches by topic. */
import { searchWords } from '../../../graph/model/folding.ts';
import type { Corpus, Reference, StandinPaper } from '../corpus/corpus.ts';
import type { Holes } from '../corpus/holes.ts';
import { type Answer, decoded, json, jsonPage, notCovered, type StandinRequest } from '../http/messages.ts';
import type { Service, ServiceSetting } from '../http/service.ts';
import { allowed, Pace, tooMany } from '../limits.ts';
import { chanceOf } from '../seeded.ts';

const basePath = '/graph/v1';
const mostIds = 500;

export function s2Service({ corpus, key, holes, crowding }: ServiceSetting): Service {
  const pace = new Pace();
  let keyless = 0;
  const full = json({ message: 'Too Many Requests. Please wait and try again.', code: '429' }, 429);

  function answer({ path, query, body }: StandinRequest): Answer {
    const fields = new Set((query.get('fields') ?? 'title').split(','));
    const write = (paper: StandinPaper) => toPaper(paper, { corpus, holes, fields });
    if (path === `${basePath}/paper/batch`) {
      const ids = (JSON.parse(body) as { ids: string[] }).ids;
      if (ids.length === 0 || ids.length > mostIds) return json({ error: 'Too many or no paper ids' }, 400);
      if (!ids.some(find)) return json({ error: 'No valid paper ids given' }, 400);
      return json(ids.map((id) => find(id)).map((paper) => (paper === undefined ? null : write(paper))));
    }
    if (path === `${basePath}/paper/search/match`) return match(query.get('query') ?? '', write);
    if (path === `${basePath}/paper/search`) {
      const hits = corpus.aboutTopic(query.get('query') ?? '').filter((paper) => !holes.hit('s2Unknown', paper));
      const data = hits.slice(0, Number(query.get('limit') ?? 100)).map(write);
      // Without a hit there is no `data`.
      return json({ total: hits.length, offset: 0, ...(hits.length > 0 && { data }) });
    }
    const [, id = '', list] = /\/paper\/(.+)\/(references|citations)$/.exec(path) ?? [];
    const paper = find(decoded(id));
    if (list === undefined) return notCovered(path);
    if (paper === undefined) return json({ error: `Paper with id ${id} not found` }, 404);
    const rows = list === 'citations' ? citing(paper, write) : references(paper, { corpus, holes });
    // The publisher does not let the list be shown.
    if (rows === null) return json({ offset: 0, data: null });
    const offset = Number(query.get('offset') ?? 0);
    const end = offset + Number(query.get('limit') ?? 100);
    const next = end < rows.length ? { next: end } : {};
    return jsonPage(rows.slice(offset, end), rows.length, (data) => ({ offset, ...next, data }));
  }

  function find(id: string): StandinPaper | undefined {
    const value = id.replace(/^(?:DOI|ARXIV):/i, '').toLowerCase();
    const filed = id
      .replace(/^(?:PMID|PMCID|ACL|CorpusId):/, (name) => name.toLowerCase())
      .replace('pmcid:', 'pmcid:PMC');
    const paper = corpus.find(filed) ?? corpus.find(value) ?? corpus.find(value.replace(/^10\.48550\/arxiv\./, ''));
    return paper === undefined || holes.hit('s2Unknown', paper) ? undefined : paper;
  }

  function match(title: string, write: (paper: StandinPaper) => unknown): Answer {
    const words = searchWords(title);
    const [best] = corpus.ranked(title).filter((paper) => !holes.hit('s2Unknown', paper));
    const own = new Set(searchWords(best?.title ?? ''));
    const isNear = words.filter((word) => own.has(word)).length >= 0.8 * words.length;
    if (best === undefined || !isNear) return json({ error: 'Title match not found' }, 404);
    return json({ data: [write(best)] });
  }

  function citing(paper: StandinPaper, write: (paper: StandinPaper) => unknown): unknown[] {
    const known = corpus.citations(paper).filter((one) => !holes.hit('s2Unknown', one) && !holes.hit('s2Elided', one));
    // The newest first.
    known.sort((a, b) => (b.year ?? 0) - (a.year ?? 0));
    return known.map((one) => ({
      contexts: one.references.find(({ cited }) => cited === paper.index)?.contexts ?? [],
      citingPaper: write(one),
    }));
  }

  return {
    name: 's2',
    basePath,
    kindOf: ({ path }) => ({ kind: path.split('/').at(-1)!, cost: 1 }),
    admit({ headers, at }) {
      const given = headers['x-api-key'];
      if (given !== undefined && given !== key) return { ...allowed, refusal: json({ message: 'Forbidden' }, 403) };
      if (!pace.take(given ?? '', { limit: 1, ms: 1_000 }, at)) return tooMany(null, full);
      // Without a key one pool serves everybody: at times others were quicker.
      const isCrowded = given === undefined && chanceOf('crowd', keyless++) < crowding;
      return isCrowded ? { ...allowed, refusal: full } : allowed;
    },
    answer,
  };
}

interface Known {
  readonly corpus: Corpus;
  readonly holes: Holes;
}

function toPaper(paper: StandinPaper, { fields, ...known }: Known & { readonly fields: ReadonlySet<string> }) {
  const { corpus } = known;
  const whole = {
    ...cited(paper),
    publicationDate: null,
    journal: paper.venue === null || paper.work !== undefined ? null : { name: paper.venue, pages: '1 - 12' },
    publicationTypes: paper.type === 'article-journal' ? ['JournalArticle'] : ['Book', 'JournalArticle', 'Conference'],
    referenceCount: paper.references.length,
    citationCount: corpus.citationCount(paper),
    abstract: paper.abstract,
    openAccessPdf: { url: '' },
    tldr: paper.full && paper.work === undefined ? { text: `It is about this: ${paper.title}.` } : null,
  };
  const references = [...fields].some((field) => field.startsWith('references.'))
    ? { references: (rowsOf(paper, known) ?? []).map(({ citedPaper }) => citedPaper) }
    : {};
  return {
    paperId: paper.ids.s2,
    ...Object.fromEntries(Object.entries(whole).filter(([name]) => fields.has(name))),
    ...references,
  };
}

function cited({ ids, filing, title, year, venue, authors }: StandinPaper) {
  const { s2, doi, arxiv, dblp } = ids;
  const externalIds = {
    DBLP: dblp,
    PubMed: filing.pmid,
    PubMedCentral: filing.pmcid?.replace('PMC', ''),
    ACL: filing.acl,
    CorpusId: filing.corpusid && Number(filing.corpusid),
    ...(doi === null ? {} : { DOI: doi.toUpperCase() }),
    ...(arxiv === null ? {} : { ArXiv: arxiv }),
  };
  return { paperId: s2, externalIds, title, year, venue: venue ?? '', authors: authors.map((name) => ({ name })) };
}

function references(paper: StandinPaper, known: Known): unknown[] | null {
  return rowsOf(paper, known);
}

/** In printed order, each paper once; null when the publisher holds the list back. */
function rowsOf(paper: StandinPaper, { corpus, holes }: Known) {
  if (paper.references.length > 0 && holes.hit('s2Elided', paper)) return null;
  const seen = new Set<number>();
  return paper.references.flatMap((reference, at) => {
    const place = reference.cited;
    if (place !== null && seen.has(place)) return [];
    if (place !== null) seen.add(place);
    const other = place === null ? undefined : corpus.papers[place]!;
    const isLinked =
      other !== undefined &&
      !holes.hit('s2Unknown', other) &&
      (other.full || other.ids.doi !== null || !holes.hit('s2Unlinked', other, paper));
    const citedPaper = isLinked
      ? cited(other)
      : unlinked({ ...reference, title: reference.title ?? other?.title ?? '' });
    // Every third is named once, the next twice, the next only in the list. Real papers get no made-up sentences.
    const madeUp = paper.work === undefined ? (at + 1) % 3 : 0;
    const contexts = reference.contexts ?? Array.from({ length: madeUp }, () => 'As in [1], we …');
    const intents = contexts.length === 0 ? [] : [at % 2 === 0 ? 'methodology' : 'background'];
    return [{ contexts, intents, isInfluential: contexts.length === 2, citedPaper }];
  });
}

function unlinked({ title, year = null, venue = null, authors = [] }: Reference) {
  return {
    paperId: null,
    externalIds: null,
    title,
    year,
    venue: venue ?? '',
    authors: authors.map((name) => ({ name })),
  };
}
