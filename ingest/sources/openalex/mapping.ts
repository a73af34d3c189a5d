/** OpenAlex's works as records. Pure; every field may be null. */
import { z } from 'zod';
import { firstOfEach } from '../../../graph/model/arrays.ts';
import { type Identifiers, parseArxivId } from '../../../graph/model/identifiers.ts';
import { withoutEmpty } from '../../../graph/model/objects.ts';
import type { PaperType, ReaderNotes } from '../../../graph/model/paper.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { MappedRecord } from '../shared/fetch-works.ts';
import { bareReference, mapEach, sourceRecord } from '../shared/mapped-record.ts';
import { plainText } from '../shared/plain-text.ts';
import {
  citationCount,
  type Drop,
  dropped,
  identifiersOf,
  lastSegment,
  type Mapped,
  type MappingContext,
  pageRange,
  plausibleYear,
  preciseDate,
  printDetails,
  toAuthor,
} from '../shared/record-parts.ts';
import { flag, list, listOrNothing, number, object, text } from '../shared/tolerant.ts';

const sourceName = 'openalex';

/** The record to which deleted works were pointed: hundreds of thousands of unrelated papers "cite" it. */
export const sink = 'W4285719527';

const location = object({
  id: text,
  landing_page_url: text,
  pdf_url: text,
  source: object({ display_name: text, type: text, host_organization_name: text }),
  raw_source_name: text,
});

const work = z.looseObject({
  id: text,
  doi: text,
  title: text,
  display_name: text,
  publication_year: number,
  publication_date: text,
  type: text,
  ids: object({ pmid: text, pmcid: text }),
  authorships: list(z.looseObject({ author: object({ display_name: text, orcid: text }), raw_author_name: text })),
  primary_location: location,
  best_oa_location: location,
  locations: list(z.looseObject({ id: text, landing_page_url: text, pdf_url: text, source: object({ type: text }) })),
  abstract_inverted_index: z.record(z.string(), z.array(z.number())).nullish().catch(null),
  referenced_works: listOrNothing(z.string()),
  referenced_works_count: number,
  cited_by_count: number,
  is_retracted: flag,
  is_pulled: flag,
  biblio: object({ volume: text, issue: text, first_page: text, last_page: text }),
  primary_topic: object({ display_name: text }),
  keywords: list(z.looseObject({ display_name: text, score: number })),
});

type Work = z.output<typeof work>;

/** @param content the answer to a single work, or to a list of works */
export function mapWorks(content: unknown, context: MappingContext): Mapped<MappedRecord> {
  const { results } = (content ?? {}) as { results?: unknown };
  return mapEach(Array.isArray(results) ? results : [content], work, (data, drops) => mapWork(data, context, drops));
}

function mapWork(data: Work, context: MappingContext, drops: Drop[]): MappedRecord | null {
  const id = workId(data.id);
  if (id === null) return dropped(drops, data.doi ?? '?', 'no-id');
  if (id === sink) return dropped(drops, id, 'sink');
  const title = plainText(data.title ?? data.display_name);
  if (title === null) return dropped(drops, id, 'no-title');
  const references = citedIds(data, drops);
  const year = plausibleYear(data.publication_year, context);
  // The first of January is what is written when only the year is known.
  const date = data.publication_date?.endsWith('-01-01') === true ? null : preciseDate(data.publication_date, year);
  const record = sourceRecord(sourceName, id, {
    title,
    authors: data.authorships.flatMap(({ author, raw_author_name }) =>
      toAuthor(printedName(author?.display_name, raw_author_name), author?.orcid),
    ),
    year,
    publishedOn: date,
    venue: plainText(data.primary_location?.source?.display_name ?? data.primary_location?.raw_source_name),
    type: types[data.type ?? ''] ?? 'document',
    abstract: abstractOf(data.abstract_inverted_index),
    identifiers: identifiersOfWork(data, id),
    url: data.best_oa_location?.pdf_url ?? data.best_oa_location?.landing_page_url ?? null,
    referencesStatus: references === null ? 'unknown' : references.length > 0 ? 'known' : 'none-reported',
    reportedReferenceCount:
      references === null || references.length === 0 ? null : (data.referenced_works_count ?? null),
    ...(data.is_retracted === true || data.is_pulled === true ? { retracted: true as const } : {}),
    ...citationCount(data.cited_by_count),
    ...copiesOf(data),
    ...printOf(data),
    ...topicsOf(data),
  });
  return references === null ? { record } : withReferences(record, references.join(' '));
}

/** OpenAlex: an author's profile may have the name in another script than the paper prints. */
function printedName(ofProfile: string | null | undefined, onPaper: string | null | undefined) {
  return ofProfile == null || /[^\P{L}\p{Script=Latin}]/u.test(ofProfile) ? onPaper || ofProfile : ofProfile;
}

/** Only ids, sorted by id: the order of the paper's list is lost. What they are called is looked up by who needs it. */
function citedIds({ referenced_works }: Work, drops: Drop[]): string[] | null {
  if (referenced_works === null) return null;
  const ids = new Set<string>();
  for (const link of referenced_works) {
    const id = workId(link);
    if (id === null || id === sink) drops.push({ what: link, reason: id === null ? 'empty-reference' : 'sink' });
    else ids.add(id);
  }
  return [...ids];
}

/** Makes the references when they are read: a run holds thousands of lists, and the ids take a tenth of the memory. */
function withReferences(record: SourceRecord, ids: string): MappedRecord {
  return {
    record,
    get references() {
      const cited = ids === '' ? [] : ids.split(' ');
      return cited.map((id, at) => bareReference(record.key, at + 1, `https://openalex.org/${id}`, { openalex: id }));
    },
  };
}

function identifiersOfWork(data: Work, id: string): Identifiers {
  const pmid = /^\d+$/.exec(lastSegment(data.ids?.pmid))?.[0];
  const pmcid = /^(?:PMC)?(\d+)$/i.exec(lastSegment(data.ids?.pmcid))?.[1];
  const [openreview] = data.locations.flatMap(
    ({ landing_page_url: url }) => /\/\/openreview\.net\/(?:forum|pdf)\?id=([\w-]+)/.exec(url ?? '')?.[1] ?? [],
  );
  return {
    ...identifiersOf({ doi: data.doi, arxiv: arxivId(data) }),
    openalex: id,
    ...withoutEmpty({ openreview, pmid, pmcid: pmcid && `PMC${pmcid}` }),
  };
}

/** There is no field for it: a copy in arXiv's repository tells. */
function arxivId({ locations }: Work): string | null {
  for (const { id, landing_page_url } of locations) {
    const harvested = /^pmh:oai:arXiv\.org:(.+)$/i.exec(id ?? '')?.[1];
    const landing = /^https?:\/\/(?:www\.)?arxiv\.org\/(?:abs|pdf)\/(.+)$/i.exec(landing_page_url ?? '')?.[1];
    const found = parseArxivId(harvested ?? landing ?? '');
    if (found !== null) return found;
  }
  return null;
}

/** Words at their positions, `{"paxos": [0, 7]}`, as text again. */
function abstractOf(index: Record<string, number[]> | null | undefined): string | null {
  const words: string[] = [];
  for (const [word, positions] of Object.entries(index ?? {})) {
    // A position out of all proportion would make a list of that length.
    for (const position of positions) if (position >= 0 && position < 100_000) words[position] = word;
  }
  return plainText(words.filter((word) => word !== undefined).join(' '));
}

/** Publishers often turn programs away, and repositories seldom do. */
function copiesOf({ locations, best_oa_location: best }: Work): Pick<SourceRecord, 'copies'> {
  const isRepository = ({ source }: Work['locations'][number]): number => Number(source?.type === 'repository');
  const urls = locations.toSorted((a, b) => isRepository(b) - isRepository(a)).flatMap(({ pdf_url }) => pdf_url ?? []);
  return withoutEmpty({ copies: [...new Set(urls)].filter((url) => url !== best?.pdf_url) });
}

function printOf({ biblio, primary_location: place }: Work) {
  // A repository keeps a copy; it does not publish the work.
  const publisher = place?.source?.type === 'repository' ? null : place?.source?.host_organization_name;
  return printDetails({
    volume: biblio?.volume,
    issue: biblio?.issue,
    publisher,
    pages: pageRange(biblio?.first_page, biblio?.last_page),
  });
}

/** The one topic of its own classification, then keywords, the surest first. */
function topicsOf({ primary_topic: topic, keywords }: Work): { notes?: ReaderNotes } {
  const ranked = [...keywords].sort((a, b) => (b.score ?? 0) - (a.score ?? 0));
  const names = [topic, ...ranked].flatMap((one) => plainText(one?.display_name) ?? []);
  const topics = firstOfEach(names, (name) => name.toLowerCase());
  return topics.length === 0 ? {} : { notes: { topics } };
}

function workId(link: string | null | undefined): string | null {
  return /^W\d+$/i.exec(lastSegment(link))?.[0].toUpperCase() ?? null;
}

const types: Readonly<Record<string, PaperType>> = {
  article: 'article-journal',
  review: 'article-journal',
  letter: 'article-journal',
  editorial: 'article-journal',
  erratum: 'article-journal',
  'conference-paper': 'paper-conference',
  'conference-abstract': 'paper-conference',
  preprint: 'article',
  book: 'book',
  monograph: 'book',
  'reference-work': 'book',
  'book-chapter': 'chapter',
  'book-section': 'chapter',
  dissertation: 'thesis',
  report: 'report',
  standard: 'report',
  dataset: 'dataset',
  software: 'software',
};
