/** DataCite's DOIs as records: arXiv's, Zenodo's, theses and data. Pure. */
import { z } from 'zod';
import { parseDoi } from '../../../graph/model/identifiers.ts';
import type { Author, PaperType } from '../../../graph/model/paper.ts';
import type { SourceReference } from '../../evidence.ts';
import type { MappedRecord } from '../shared/fetch-works.ts';
import { bareReference, mapEach, sourceRecord } from '../shared/mapped-record.ts';
import { plainAbstract, plainText } from '../shared/plain-text.ts';
import {
  type Drop,
  dropped,
  identifiersOf,
  type Mapped,
  type MappingContext,
  pageRange,
  plausibleYear,
  preciseDate,
  printDetails,
  statedAuthor,
} from '../shared/record-parts.ts';
import { list, number, object, text } from '../shared/tolerant.ts';

const sourceName = 'datacite';

const attributes = object({
  doi: text,
  titles: list(z.looseObject({ title: text, titleType: text })),
  creators: list(
    z.looseObject({
      name: text,
      nameType: text,
      givenName: text,
      familyName: text,
      nameIdentifiers: list(z.looseObject({ nameIdentifier: text, nameIdentifierScheme: text })),
    }),
  ),
  // A name, or an object when that was asked for.
  publisher: z
    .union([z.string(), z.looseObject({ name: text }).transform(({ name }) => name)])
    .nullish()
    .catch(null),
  container: object({ title: text, volume: text, issue: text, firstPage: text, lastPage: text }),
  publicationYear: number,
  dates: list(z.looseObject({ date: text, dateType: text })),
  types: object({ resourceTypeGeneral: text, bibtex: text }),
  relatedIdentifiers: list(z.looseObject({ relationType: text, relatedIdentifier: text, relatedIdentifierType: text })),
  descriptions: list(z.looseObject({ description: text, descriptionType: text })),
  url: text,
});

const doiRecord = z.looseObject({ id: text, attributes });

type Attributes = NonNullable<z.output<typeof attributes>>;

/** @param content the answer to one DOI, or to a list */
export function mapDois(content: unknown, context: MappingContext): Mapped<MappedRecord> {
  const { data } = (content ?? {}) as { data?: unknown };
  return mapEach(Array.isArray(data) ? data : [data], doiRecord, (one, drops) => mapDoi(one, context, drops));
}

function mapDoi(
  { id, attributes: data }: z.output<typeof doiRecord>,
  context: MappingContext,
  drops: Drop[],
): MappedRecord | null {
  if (data == null) return dropped(drops, '?', 'not-an-object');
  const doi = parseDoi(data.doi ?? id ?? '');
  if (doi === null) return dropped(drops, '?', 'no-id');
  const title = titleOf(data);
  if (title === null) return dropped(drops, doi, 'no-title');
  const references = mapReferences(data, `${sourceName}:${doi}`);
  const year = plausibleYear(data.publicationYear, context);
  const record = sourceRecord(sourceName, doi, {
    title,
    authors: data.creators.flatMap(authorOf),
    year,
    publishedOn: dateOf(data, year),
    venue: plainText(data.container?.title),
    type: types[data.types?.resourceTypeGeneral ?? ''] ?? bibtexTypes[data.types?.bibtex ?? ''] ?? 'document',
    abstract: plainAbstract(
      data.descriptions.find(({ descriptionType }) => descriptionType === 'Abstract')?.description,
    ),
    identifiers: { ...published(data, doi), ...identifiersOf({ doi }) },
    url: data.url ?? null,
    referencesStatus: references.length > 0 ? 'partial' : 'unknown',
    ...printDetails({
      volume: data.container?.volume,
      issue: data.container?.issue,
      publisher: plainText(data.publisher),
      pages: pageRange(data.container?.firstPage, data.container?.lastPage),
    }),
  });
  return { record, references };
}

/** The main title is the one without a type; the others are translations and subtitles. */
function titleOf({ titles }: Attributes): string | null {
  const main = titles.find(({ titleType, title }) => !titleType && plainText(title) !== null) ?? titles[0];
  return plainText(main?.title);
}

function authorOf({
  name,
  givenName,
  familyName,
  nameType,
  nameIdentifiers,
}: Attributes['creators'][number]): Author[] {
  const orcid = nameIdentifiers.find(({ nameIdentifierScheme }) => /orcid/i.test(nameIdentifierScheme ?? ''));
  if (givenName && familyName) return statedAuthor({ given: givenName, family: familyName }, orcid?.nameIdentifier);
  if (nameType === 'Organizational') return statedAuthor({ literal: name });
  const [, family = name, given] = /^([^,]+),([^,]+)$/.exec(name ?? '') ?? [];
  return statedAuthor({ given, family }, orcid?.nameIdentifier);
}

/** When it was submitted or issued, whichever is of its year. */
function dateOf({ dates }: Attributes, year: number | null): string | null {
  const usable = dates.filter(({ dateType }) => /^(Issued|Submitted|Created|Available)$/.test(dateType ?? ''));
  return usable.flatMap(({ date }) => preciseDate(date, year) ?? []).sort()[0] ?? null;
}

/** A preprint's published version, as its authors stated it. */
function published({ relatedIdentifiers }: Attributes, own: string): { doi?: string } {
  if (!own.startsWith('10.48550/')) return {};
  for (const { relationType, relatedIdentifier, relatedIdentifierType } of relatedIdentifiers) {
    if (relationType !== 'IsVersionOf' || relatedIdentifierType !== 'DOI') continue;
    const { doi } = identifiersOf({ doi: relatedIdentifier });
    if (doi !== undefined) return { doi };
  }
  return {};
}

function mapReferences({ relatedIdentifiers }: Attributes, record: string): SourceReference[] {
  const cited = relatedIdentifiers.flatMap(({ relationType, relatedIdentifier, relatedIdentifierType }) => {
    if (relationType !== 'Cites' && relationType !== 'References') return [];
    const isArxiv = relatedIdentifierType === 'arXiv';
    const identifiers = identifiersOf(isArxiv ? { arxiv: relatedIdentifier } : { doi: relatedIdentifier });
    const isUsable = (isArxiv || relatedIdentifierType === 'DOI') && Object.keys(identifiers).length > 0;
    return isUsable ? [{ identifiers, raw: relatedIdentifier! }] : [];
  });
  return cited.map(({ identifiers, raw }, at) => bareReference(record, at + 1, raw, identifiers));
}

const types: Readonly<Record<string, PaperType>> = {
  Preprint: 'article',
  JournalArticle: 'article-journal',
  ConferencePaper: 'paper-conference',
  ConferenceProceeding: 'book',
  Book: 'book',
  BookChapter: 'chapter',
  Dissertation: 'thesis',
  Report: 'report',
  Standard: 'report',
  Dataset: 'dataset',
  Collection: 'dataset',
  Software: 'software',
};

const bibtexTypes: Readonly<Record<string, PaperType>> = {
  article: 'article-journal',
  inproceedings: 'paper-conference',
  phdthesis: 'thesis',
  mastersthesis: 'thesis',
  techreport: 'report',
};
