/** One line of a bibliography file: a paper with its printed reference list, as `data/README.md` describes it. */
import { type Identifiers, identifiersOfDoi, parseArxivId, parseDoi } from '../../../graph/model/identifiers.ts';
import { asObject, isObject, type JsonObject, withoutEmpty } from '../../../graph/model/objects.ts';
import { paperTypes } from '../../../graph/model/paper.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import { readInfluence, readNotes, readVenue } from './line-notes.ts';
import { text, texts, year } from './line-values.ts';
import { repairReference } from './repair-reference.ts';

export interface BibliographyPaper {
  readonly record: SourceRecord;
  /** Read when first asked for: most papers of a large file are only looked up. */
  readonly references: readonly SourceReference[];
  /** Links under which lists point to the paper. */
  readonly links: readonly string[];
}

/**
 * @param line a parsed JSON line
 * @param source the source's name; keys become `source:key`
 * @returns the paper, or what is wrong with the line, as words to stand after "line N: "
 */
export function readBibliographyLine(line: unknown, source: string): BibliographyPaper | string {
  if (!isObject(line)) return 'expected a JSON object';
  const title = text(line.title);
  if (title === null) return 'expected "title" to be a non-empty string';
  const identifiers = readIdentifiers(line.identifiers, line.doi);
  const native = text(line.key) ?? Object.values(identifiers)[0];
  if (native === undefined) return 'expected "key" (any unique name), or an identifier to take in its place';
  const key = `${source}:${native}`;
  const given = line.references ?? null;
  if (given !== null && !Array.isArray(given)) return 'expected "references" to be a list';
  const count = (given ?? []).filter(saysSomething).length;
  let references: readonly SourceReference[] | undefined;
  return {
    record: {
      key,
      source,
      title,
      authors: texts(line.authors).map((name) => ({ name })),
      publishedOn: null,
      ...readVersion(line),
      ...(isObject(line.doiVersion) ? { doiVersion: readVersion(line.doiVersion) } : {}),
      abstract: null,
      identifiers,
      url: text(line.url),
      shortNames: texts(line.shortNames),
      provenance: texts(line.provenance).join(' ') || text(line.provenance),
      referencesStatus:
        given === null
          ? 'unknown'
          : count === 0
            ? 'none-reported'
            : line.referencesComplete === false
              ? 'partial'
              : 'known',
      reportedReferenceCount: given === null || line.referencesComplete === false ? null : count,
      ...readNotes(line),
    },
    get references() {
      references ??= (given ?? []).flatMap((entry, at) => readReference(entry, key, at + 1)).map(repairReference);
      return references;
    },
    links: texts(line.links),
  };
}

function readVersion(line: JsonObject): NonNullable<SourceRecord['doiVersion']> {
  return {
    year: year(line.year),
    ...readVenue(line),
    type: paperTypes.find((type) => type === line.type) ?? 'document',
  };
}

/** A reference is an object with `raw` or `title`, or just the printed string; anything else says nothing and is left out. */
function saysSomething(value: unknown): boolean {
  if (!isObject(value)) return text(value) !== null;
  const { raw, title, authors, venue, year } = value;
  return [raw, title, venue].some((each) => text(each) !== null) || texts(authors).length > 0 || Boolean(year);
}

function readReference(value: unknown, record: string, order: number): SourceReference[] {
  if (!saysSomething(value)) return [];
  const entry = (typeof value === 'string' ? { raw: value } : value) as Record<string, unknown>;
  const title = text(entry.title);
  const authors = texts(entry.authors);
  const raw = text(entry.raw) ?? [authors.join(', '), title, text(entry.venue), entry.year].filter(Boolean).join('. ');
  return [
    {
      record,
      order,
      raw,
      title,
      authors: authors.map((name) => ({ name })),
      year: year(entry.year),
      venue: text(entry.venue),
      identifiers: readIdentifiers(entry.identifiers, entry.doi),
      ...readInfluence(entry),
    },
  ];
}

function readIdentifiers(value: unknown, doiText: unknown): Identifiers {
  const given = asObject(value);
  const plain = ['openalex', 's2', 'dblp', 'acm', 'pmid'].map((scheme) => [scheme, text(given[scheme])]);
  return {
    ...identifiersOfDoi(parseDoi(text(given.doi) ?? text(doiText) ?? '')),
    ...withoutEmpty({ arxiv: parseArxivId(text(given.arxiv) ?? ''), ...Object.fromEntries(plain) }),
  };
}
