/** Unpaywall's answers as records whose link leads to the best open copy. Pure. */
import { z } from 'zod';
import { parseDoi } from '../../../graph/model/identifiers.ts';
import type { Author, PaperType } from '../../../graph/model/paper.ts';
import type { MappedRecord } from '../shared/fetch-works.ts';
import { mapEach, sourceRecord } from '../shared/mapped-record.ts';
import { plainText } from '../shared/plain-text.ts';
import {
  type Drop,
  dropped,
  identifiersOf,
  type Mapped,
  type MappingContext,
  plausibleYear,
  preciseDate,
  statedAuthor,
} from '../shared/record-parts.ts';
import { list, number, object, text } from '../shared/tolerant.ts';

const sourceName = 'unpaywall';

const copy = object({ url: text, url_for_pdf: text, url_for_landing_page: text });

// Two generations of authors are in use.
const author = z.looseObject({ raw_author_name: text, given: text, family: text, name: text });

const answer = z.looseObject({
  doi: text,
  title: text,
  year: number,
  published_date: text,
  genre: text,
  journal_name: text,
  best_oa_location: copy,
  z_authors: list(author),
});

export function mapAnswer(content: unknown, context: MappingContext): Mapped<MappedRecord> {
  return mapEach([content], answer, (data, drops) => mapWork(data, context, drops));
}

function mapWork(data: z.output<typeof answer>, context: MappingContext, drops: Drop[]): MappedRecord | null {
  const doi = parseDoi(data.doi ?? '');
  if (doi === null) return dropped(drops, data.doi ?? '?', 'no-id');
  const title = plainText(data.title);
  if (title === null) return dropped(drops, doi, 'no-title');
  const year = plausibleYear(data.year, context);
  const best = data.best_oa_location;
  const record = sourceRecord(sourceName, doi, {
    title,
    authors: data.z_authors.flatMap(authorOf),
    year,
    publishedOn: preciseDate(data.published_date, year),
    venue: plainText(data.journal_name),
    type: types[data.genre ?? ''] ?? 'document',
    identifiers: identifiersOf({ doi }),
    url: best?.url_for_pdf ?? best?.url ?? best?.url_for_landing_page ?? null,
  });
  return { record };
}

function authorOf({ raw_author_name, given, family, name }: z.output<typeof author>): Author[] {
  return statedAuthor(raw_author_name ? { family: raw_author_name } : { given, family, literal: name });
}

const types: Readonly<Record<string, PaperType>> = {
  'journal-article': 'article-journal',
  'proceedings-article': 'paper-conference',
  'posted-content': 'article',
  book: 'book',
  monograph: 'book',
  'book-chapter': 'chapter',
  dissertation: 'thesis',
  report: 'report',
  dataset: 'dataset',
};
