/** Semantic Scholar's papers as records. Pure. */
import { z } from 'zod';
import type { Influence, Quote } from '../../../graph/model/citation.ts';
import type { Identifiers } from '../../../graph/model/identifiers.ts';
import { asArray, asObject, withoutEmpty } from '../../../graph/model/objects.ts';
import type { PaperType } from '../../../graph/model/paper.ts';
import { chooseQuote } from '../../../graph/model/quote.ts';
import type { SourceReference } from '../../evidence.ts';
import type { MappedRecord } from '../shared/fetch-works.ts';
import { listStatus, sourceRecord } from '../shared/mapped-record.ts';
import { plainText } from '../shared/plain-text.ts';
import {
  citationCount,
  type Drop,
  dropped,
  identifiersOf,
  type Mapped,
  type MappingContext,
  plausibleYear,
  preciseDate,
  printDetails,
  toAuthor,
} from '../shared/record-parts.ts';
import { flag, list, listOrNothing, number, object, text } from '../shared/tolerant.ts';

const sourceName = 's2';

const numberOrText = z
  .union([z.string(), z.number().transform(String)])
  .nullish()
  .catch(null);

const cited = z.looseObject({
  paperId: text,
  externalIds: object({
    DOI: text,
    ArXiv: text,
    DBLP: text,
    ACL: text,
    PubMed: numberOrText,
    PubMedCentral: numberOrText,
    CorpusId: numberOrText,
  }),
  title: text,
  year: number,
  venue: text,
  authors: list(z.looseObject({ name: text })),
});

const paper = cited.extend({
  publicationDate: text,
  journal: object({ name: text, volume: text, pages: text }),
  publicationVenue: object({ name: text }),
  publicationTypes: list(z.string()),
  abstract: text,
  tldr: object({ text }),
  openAccessPdf: object({ url: text }),
  referenceCount: number,
  citationCount: number,
  references: listOrNothing(cited),
});

/** A reference with how the citing paper uses it. */
const row = z.looseObject({
  citedPaper: z.unknown(),
  contexts: list(z.string()),
  intents: list(z.string()),
  isInfluential: flag,
});

type Cited = z.output<typeof cited>;
type Paper = z.output<typeof paper>;

/** The answer to a batch: an array in the order of the ids, null for those that are not known. */
export function mapBatch(content: unknown, context: MappingContext): Mapped<MappedRecord | null> {
  const drops: Drop[] = [];
  const items = asArray(content).map((value) => {
    if (value === null) return dropped(drops, '?', 'placeholder');
    return mapPaper(value, context, drops);
  });
  return { items, drops };
}

/** The answer to a single paper. */
export function mapSingle(content: unknown, context: MappingContext): Mapped<MappedRecord> {
  return mapMany([content], context);
}

/** The answer to a search; without a hit `data` is missing. */
export function mapSearch(content: unknown, context: MappingContext): Mapped<MappedRecord> {
  return mapMany(asArray(asObject(content).data), context);
}

function mapMany(values: readonly unknown[], context: MappingContext): Mapped<MappedRecord> {
  const drops: Drop[] = [];
  return { items: values.flatMap((value) => mapPaper(value, context, drops) ?? []), drops };
}

export interface ReferencePage extends Mapped<SourceReference> {
  /** Offset of the next page; null on the last. */
  readonly next: number | null;
}

/** @param after how many references stand on the pages before */
export function mapReferencePage(
  content: unknown,
  recordKey: string,
  after: number,
  context: MappingContext,
): ReferencePage {
  const { data, next } = asObject(content);
  const drops: Drop[] = [];
  const items = asArray(data).flatMap((value, at) => {
    const { data: entry } = row.safeParse(value);
    const reference = mapReference(entry?.citedPaper, recordKey, after + at + 1, context, drops);
    return reference === null ? [] : [{ ...reference, ...influenceIn(entry!) }];
  });
  return { items, drops, next: typeof next === 'number' ? next : null };
}

/** Without a sentence from the paper's text the flag says nothing: the text was not read. */
function influenceIn({ contexts, intents, isInfluential }: z.output<typeof row>): { influence?: Influence } {
  if (contexts.length === 0 && intents.length === 0 && isInfluential !== true) return {};
  const use = { mentions: contexts.length || null, intents: [...new Set(intents)].sort(), influential: isInfluential };
  return { influence: withoutEmpty({ ...use, quote: quoteAmong(contexts) }) };
}

function quoteAmong(contexts: readonly string[]): Quote | undefined {
  return chooseQuote(contexts.map((context) => ({ text: plainText(context) ?? '', source: 's2' as const })));
}

const citingRow = z.looseObject({ citingPaper: z.unknown(), contexts: list(z.string()) });

export interface CitationPage extends Mapped<MappedRecord & { readonly quote?: Quote }> {
  readonly next: number | null;
}

export function mapCitationPage(content: unknown, context: MappingContext): CitationPage {
  const { data, next } = asObject(content);
  const drops: Drop[] = [];
  const items = asArray(data).flatMap((value) => {
    const { citingPaper, contexts = [] } = citingRow.safeParse(value).data ?? {};
    const [mapped, quote] = [mapPaper(citingPaper, context, drops), quoteAmong(contexts)];
    return mapped === null ? [] : [quote === undefined ? mapped : { ...mapped, quote }];
  });
  return { items, drops, next: typeof next === 'number' ? next : null };
}

function mapPaper(value: unknown, context: MappingContext, drops: Drop[]): MappedRecord | null {
  const parsed = paper.safeParse(value);
  if (!parsed.success) return dropped(drops, '?', 'not-an-object');
  const { data } = parsed;
  const title = plainText(data.title);
  if (!data.paperId) return dropped(drops, title ?? '?', 'no-id');
  if (title === null) return dropped(drops, data.paperId, 'no-title');
  const id = data.paperId.toLowerCase();
  const key = `${sourceName}:${id}`;
  const references = data.references?.flatMap((entry, at) => mapReference(entry, key, at + 1, context, drops) ?? []);
  const year = plausibleYear(data.year, context);
  const summary = plainText(data.tldr?.text);
  const record = sourceRecord(sourceName, id, {
    title,
    authors: data.authors.flatMap(({ name }) => toAuthor(name)),
    year,
    publishedOn: preciseDate(data.publicationDate, year),
    venue: plainText(data.venue) ?? plainText(data.journal?.name) ?? plainText(data.publicationVenue?.name),
    type: typeOf(data),
    abstract: plainText(data.abstract),
    identifiers: identifiersOfPaper(data),
    url: data.openAccessPdf?.url || null,
    ...listStatus(references?.length ?? 0, data.referenceCount ?? null),
    // The list is null where the publisher does not allow it to be shown.
    ...(references === undefined && { referencesStatus: 'unknown' }),
    ...citationCount(data.citationCount),
    ...printDetails({ volume: data.journal?.volume, pages: data.journal?.pages }),
    ...(summary === null ? {} : { notes: { adds: summary, addsSource: 'Semantic Scholar' } }),
  });
  return { record, ...(references === undefined ? {} : { references }) };
}

/** About a third have no `paperId`, only what was printed. */
function mapReference(
  value: unknown,
  record: string,
  order: number,
  context: MappingContext,
  drops: Drop[],
): SourceReference | null {
  const parsed = cited.safeParse(value);
  const title = parsed.success ? plainText(parsed.data.title) : null;
  const identifiers = parsed.success ? identifiersOfPaper(parsed.data) : {};
  if (!parsed.success || (title === null && Object.keys(identifiers).length === 0)) {
    return dropped(drops, `${record}#${order}`, 'empty-reference');
  }
  const { data } = parsed;
  const authors = data.authors.flatMap(({ name }) => toAuthor(name));
  const year = plausibleYear(data.year, context);
  const venue = plainText(data.venue);
  const printed = [authors.map(({ name }) => name).join(', '), title, venue, year].filter((part) => part).join('. ');
  const raw = title === null ? `https://www.semanticscholar.org/paper/${data.paperId}` : printed;
  return { record, order, raw, title, authors, year, venue, identifiers };
}

function identifiersOfPaper({ paperId, externalIds }: Cited): Identifiers {
  const { DOI, ArXiv, DBLP, ACL, PubMed, PubMedCentral, CorpusId } = externalIds ?? {};
  const pmcid = PubMedCentral?.replace(/^PMC/i, '');
  return {
    ...identifiersOf({ doi: DOI, arxiv: ArXiv }),
    ...withoutEmpty({
      s2: paperId?.toLowerCase(),
      dblp: DBLP,
      acl: ACL,
      pmid: PubMed,
      pmcid: pmcid && `PMC${pmcid}`,
      corpusid: CorpusId,
    }),
  };
}

/** Nearly everything is also a `JournalArticle`, in any position, so the more specific type wins. */
function typeOf({ publicationTypes, externalIds, venue }: Paper): PaperType {
  const is = (type: string) => publicationTypes.includes(type);
  // A `Book` that is also an article is a paper in proceedings.
  if (is('Conference') || externalIds?.DBLP?.startsWith('conf/') || (is('Book') && is('JournalArticle'))) {
    return 'paper-conference';
  }
  if (is('BookSection')) return 'chapter';
  if (is('Book')) return 'book';
  if (is('Dataset')) return 'dataset';
  if (/^(?:a|bio|med)rxiv\b/i.test(venue ?? '')) return 'article';
  if (is('JournalArticle')) return 'article-journal';
  return externalIds?.ArXiv && !externalIds.DOI ? 'article' : 'document';
}
