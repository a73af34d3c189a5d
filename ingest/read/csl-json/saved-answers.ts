/** Saved answers of OpenAlex and Semantic Scholar: a work, or a page of them. The sources' own mappings read them. */

import { withoutEmpty } from '../../../graph/model/objects.ts';
import { mapWorks } from '../../sources/openalex/mapping.ts';
import { mapSingle } from '../../sources/semantic-scholar/mapping.ts';
import type { CslLike } from '../csl/citation-js.ts';
import { kindsOfTypes } from '../csl/csl-types.ts';
import type { BibliographicEntry } from '../entry/bibliographic-item.ts';
import type { CitedReference } from '../entry/read-item.ts';
import { referenceTo } from '../records/record-list.ts';
import type { JsonElement } from './csl-json-elements.ts';

/** A fixed year, so that a stored list gives the same entries whenever it is read again. */
const context = { thisYear: 2099 };
/** Placeholders for the id and the title, which the mappings require and a saved work may lack. */
const [noId, noTitle] = ['W0', '(no title)'];

/** Splits a page of results into its works. Any other element is returned as it is. */
export function worksIn(element: JsonElement): JsonElement[] {
  const { results, data, message, 'message-type': kind } = element.value ?? {};
  // Crossref's answer to one DOI is read as CSL.
  const page = kind === 'work' ? [message] : (results ?? data);
  if (!Array.isArray(page) || element.value?.title !== undefined) return [element];
  return page.map((row: CslLike | null) => {
    const value = (row?.citingPaper ?? row?.citedPaper ?? row ?? {}) as CslLike;
    return { ...element, value, raw: JSON.stringify(value) };
  });
}

/** Reads a work of OpenAlex or Semantic Scholar. Returns null for an object of another kind. */
export function savedEntry({ value = {}, line, raw }: JsonElement): BibliographicEntry | null {
  const isOpenAlex =
    /openalex\.org\/W/i.test(String(value.id)) || 'authorships' in value || 'referenced_works' in value;
  if (!isOpenAlex && !('paperId' in value)) return null;
  // The mappings drop a work without a title, but its identifiers can still be looked up.
  const work = { id: noId, ...value, title: value.title || value.display_name || noTitle };
  const [mapped] = (isOpenAlex ? mapWorks : mapSingle)(work, context).items;
  if (mapped === undefined) return null;
  const { title, authors, year, venue, identifiers, url, type, publishedOn, abstract, ...record } = mapped.record;
  const { print, reportedCitationCount, retracted, notes } = record;
  const openalex = identifiers.openalex === noId ? null : identifiers.openalex;
  return {
    line,
    raw,
    kind: kindsOfTypes[type] ?? 'paper',
    kindReason: `${isOpenAlex ? 'OpenAlex' : 'Semantic Scholar'} ${type}`,
    title: title === noTitle ? '' : title,
    authors: authors.map(({ name }) => name),
    year,
    venue,
    identifiers: withoutEmpty({ ...identifiers, openalex }),
    urls: url === null ? [] : [url],
    prose: null,
    details: {
      type,
      publishedOn,
      abstract,
      authors,
      ...withoutEmpty({ print, reportedCitationCount, retracted, notes }),
    },
    references: (mapped.references ?? []).map(({ record: _, order: __, ...reference }) => reference),
  };
}

/** Completes references that are only a source's id from the file's entry with that id. Those without one are dropped and counted. */
export function withCitedEntries(read: readonly BibliographicEntry[]): {
  entries: BibliographicEntry[];
  outside: number;
} {
  const idOf = ({ identifiers }: BibliographicEntry | CitedReference) => identifiers.openalex ?? identifiers.s2;
  const byId = new Map(read.map((entry) => [idOf(entry), entry]));
  let outside = 0;
  const entries = read.map((entry): BibliographicEntry => {
    const all = [...(entry.references ?? [])];
    const references = all.flatMap((reference) => {
      if (reference.title !== null || (reference.identifiers.doi ?? reference.identifiers.arxiv)) return reference;
      const cited = idOf(reference) && byId.get(idOf(reference));
      return cited ? referenceTo(cited) : [];
    });
    outside += all.length - references.length;
    return { ...entry, references, ...(references.length < all.length && { reading: { referenceCount: all.length } }) };
  });
  return { entries, outside };
}
