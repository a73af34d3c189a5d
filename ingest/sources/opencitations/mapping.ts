/** OpenCitations' rows. Pure; all values are text, and several identifiers of one work stand in one value. */
import { z } from 'zod';
import { type Identifiers, parseDoi } from '../../../graph/model/identifiers.ts';
import { asArray } from '../../../graph/model/objects.ts';
import type { Author, PaperType } from '../../../graph/model/paper.ts';
import type { SourceReference } from '../../evidence.ts';
import type { MappedRecord } from '../shared/fetch-works.ts';
import { bareReference, mapEach, sourceRecord } from '../shared/mapped-record.ts';
import { plainText } from '../shared/plain-text.ts';
import {
  type Drop,
  dropped,
  identifiersOf,
  type Mapped,
  type MappingContext,
  preciseDate,
  statedAuthor,
  yearInText,
} from '../shared/record-parts.ts';
import { text } from '../shared/tolerant.ts';

const sourceName = 'opencitations';

const link = z.looseObject({ citing: text, cited: text });

const metadata = z.looseObject({ id: text, title: text, author: text, pub_date: text, venue: text, type: text });

/** @param content rows of the Index, of which the cited side is a reference */
export function mapReferences(content: unknown, record: string): Mapped<SourceReference> {
  return mapEach(asArray(content), link, ({ cited }, drops, at) => {
    const identifiers = identifiersIn(cited);
    if (Object.keys(identifiers).length === 0) return dropped(drops, `${record}#${at + 1}`, 'no-id');
    return bareReference(record, at + 1, linkTo(identifiers), identifiers);
  });
}

function linkTo({ doi, arxiv, pmid, acm }: Identifiers): string {
  if (doi !== undefined) return `https://doi.org/${doi}`;
  if (arxiv !== undefined) return `https://arxiv.org/abs/${arxiv}`;
  return pmid === undefined ? `https://dl.acm.org/doi/10.5555/${acm}` : `https://pubmed.ncbi.nlm.nih.gov/${pmid}/`;
}

/** @param content rows of the Index, of which the citing side is meant */
export function mapCitingDois(content: unknown): Mapped<string> {
  const { items, drops } = mapEach(
    asArray(content),
    link,
    ({ citing }, drops, at) => identifiersIn(citing).doi ?? dropped(drops, `#${at + 1}`, 'no-id'),
  );
  return { items: [...new Set(items)], drops };
}

/** @param content rows of Meta */
export function mapMetadata(content: unknown, context: MappingContext): Mapped<MappedRecord> {
  return mapEach(asArray(content), metadata, (data, drops) => mapRow(data, context, drops));
}

function mapRow(data: z.output<typeof metadata>, context: MappingContext, drops: Drop[]): MappedRecord | null {
  const identifiers = identifiersIn(data.id);
  const native = identifiers.doi ?? identifiers.arxiv ?? identifiers.pmid;
  if (native === undefined) return dropped(drops, data.id ?? '?', 'no-id');
  const title = plainText(data.title);
  if (title === null) return dropped(drops, native, 'no-title');
  const year = yearInText(data.pub_date?.slice(0, 4), context);
  const record = sourceRecord(sourceName, native, {
    title,
    authors: authorsIn(data.author),
    year,
    publishedOn: preciseDate(data.pub_date, year),
    venue: withoutIds(data.venue),
    type: types[data.type ?? ''] ?? 'document',
    identifiers,
  });
  return { record };
}

/**
 * `omid:br/061 doi:10.1145/X doi:10.48550/arxiv.Y pmid:1` as identifiers, the first of each kind; the old Index has bare
 * DOIs.
 */
function identifiersIn(value: string | null | undefined): Identifiers {
  const parts = (value ?? '').split(/\s+/).filter((part) => part !== '');
  let identifiers: Identifiers = {};
  for (const part of parts) {
    const pmid = /^pmid:(\d+)$/.exec(part)?.[1];
    if (pmid !== undefined) identifiers = { pmid, ...identifiers };
    else if (part.startsWith('doi:') || parseDoi(part) !== null) {
      identifiers = { ...identifiersOf({ doi: part.replace(/^doi:/, '') }), ...identifiers };
    }
  }
  return identifiers;
}

/** "Family, Given [orcid:… omid:ra/…]; Family, Given" */
function authorsIn(value: string | null | undefined): Author[] {
  return (value ?? '').split(/;\s*(?![^[]*\])/).flatMap((part) => {
    const name = withoutIds(part);
    const orcid = /orcid:([\dX-]+)/i.exec(part)?.[1];
    const [, family = name, given] = /^([^,]+),([^,]+)$/.exec(name ?? '') ?? [];
    return statedAuthor({ given, family }, orcid);
  });
}

function withoutIds(value: string | null | undefined): string | null {
  return plainText(value?.replace(/\[[^\]]*\]/g, '').replace(/,\s*$/, ''));
}

const types: Readonly<Record<string, PaperType>> = {
  'journal article': 'article-journal',
  'proceedings article': 'paper-conference',
  book: 'book',
  monograph: 'book',
  'edited book': 'book',
  'book chapter': 'chapter',
  dissertation: 'thesis',
  report: 'report',
  'data file': 'dataset',
  preprint: 'article',
};
