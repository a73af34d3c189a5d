/**
 * Reads a bibliography in BibTeX or biblatex: one entry, one item. citation-js knows the LaTeX, the names and the types; it
 * gets one entry at a time, and only the fields that say which paper is meant, so that no entry and no field sinks another.
 */

import { type Identifiers, identifiersOfDoi, parseArxivId, parseDoi } from '../../../graph/model/identifiers.ts';
import { checkLength } from '../../../graph/model/input-limits.ts';
import { months } from '../../../graph/model/months.ts';
import { withoutEmpty } from '../../../graph/model/objects.ts';
import type { EntryKind } from '../../../graph/model/reading-list.ts';
import { citedReferenceReader } from '../cited/cited-references.ts';
import { plainText, prepareLatex, strippedLatex, verbatim } from '../csl/bibtex-latex.ts';
import { bibtexToCsl, type CslLike } from '../csl/citation-js.ts';
import { cslEntry, firstArxivId, yearIn } from '../csl/csl-entry.ts';
import { furtherBibtex, latexText } from '../csl/further-fields.ts';
import { type BibliographicEntry, bibliographyList } from '../entry/bibliographic-item.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import { withoutCapitals } from '../entry/people.ts';
import type { ReadListResult, SkippedItem } from '../entry/read-item.ts';
import { type BibtexEntry, splitBibtex } from './bibtex-entries.ts';
import { BibtexKeys, inheritFields } from './bibtex-inheritance.ts';
import { bracedNames, tidyNames, unstatedNames } from './bibtex-names.ts';
import { type JabrefGroups, jabrefGroups } from './jabref-groups.ts';
import { withJournalNames } from './journal-macros.ts';

// What a record keeps; all else (files, private notes) is not even parsed.
const latexFields = `author editor title subtitle booktitle booksubtitle journal journaltitle journalsubtitle
  school institution publisher year month day date series address location edition abstract`.split(/\s+/);
const kindsOfTypes: Readonly<Record<string, EntryKind>> = {
  proceedings: 'venue',
  mvproceedings: 'venue',
  periodical: 'venue',
  presentation: 'talk',
  hardware: 'other',
};
/** Blocks that describe no paper of their own. */
const shared: ReadonlySet<string> = new Set(['xdata', 'set', 'bibnote', 'control', 'ieeetranbstctl']);
/** Types of entries, and keys that biblatex has for them. */
const genres: Readonly<Record<string, string | undefined>> = {
  phdthesis: 'PhD thesis',
  mastersthesis: "Master's thesis",
  mathesis: "Master's thesis",
  bathesis: "Bachelor's thesis",
  techreport: 'Technical report',
};
/** citation-js keeps the first of several; "and" mostly stands within a name. */
const bodyFields: ReadonlySet<string> = new Set(['publisher', 'institution', 'school', 'address', 'location']);

/** @throws StemmaError `bad-input` for what is no text, `too-large` beyond the limit of bibliographies */
export function readBibtexList(text: string, { name }: { readonly name: string }): ReadListResult {
  const clean = checkBibliographyText(text, name);
  const file = splitBibtex(clean);
  const keys = new BibtexKeys(file.entries);
  const groups = jabrefGroups(file.jabref);
  const readCited = citedReferenceReader();
  const warnings: string[] = [];
  const entries: BibliographicEntry[] = [];
  const skipped: SkippedItem[] = file.comments.map(({ line, text: comment }) => ({
    line,
    text: comment.slice(0, 200),
    reason: 'comment',
  }));
  for (const entry of file.entries) {
    if (shared.has(entry.type)) {
      skipped.push({ line: entry.line, text: entry.raw.slice(0, 200), reason: 'shared data' });
      continue;
    }
    for (const field of latexFields) checkLength('field', entry.fields.get(field), `${name}, line ${entry.line}`);
    const { rest, cited } = splitCited(entry);
    const read = readEntry(withEarlyYear(withUsualNames(rest)), keys, groups);
    entries.push(cited === undefined ? read.entry : { ...read.entry, references: readCited(cited) });
    for (const problem of read.problems) warnings.push(`${name}, line ${entry.line}: ${label(entry)}: ${problem}`);
  }
  warnings.push(...repeatedKeys(file.entries, name));
  for (const group of groups.unread)
    warnings.push(`${name}: the group "${group}" is a search of JabRef's and is left out.`);
  if (entries.length === 0) warnings.push(`${name}: no entries ("@article{key, title = {…}, …}") found.`);
  return bibliographyList(name, entries, warnings, skipped);
}

/** Takes the cited references out of an entry of Web of Science or Scopus. They are plain text with a few escapes. */
function splitCited(entry: BibtexEntry): { readonly rest: BibtexEntry; readonly cited?: string } {
  const name = entry.fields.has('cited-references') ? 'cited-references' : 'references';
  const written = entry.fields.get(name) ?? '';
  // Other bibliographies keep a count or citation keys under this name.
  if (!/, \d{4}, |\(\d{4}\)/.test(written)) return { rest: entry };
  const fields = new Map([...entry.fields].filter(([field]) => field !== name));
  // A line that ends with a period ends a reference; any other is wrapped.
  const cited = verbatim(written)
    .replace(/\.[ \t]+\n/g, '.\n')
    .replace(/(?<!\.)\n\s*/g, ' ');
  return { rest: { ...entry, fields }, cited };
}

/** Web of Science has the surnames of older records in capitals. */
function withUsualNames(entry: BibtexEntry): BibtexEntry {
  const author = entry.fields.get('author');
  if (author === undefined || !/^(?:WOS|ISI):/.test(entry.label)) return entry;
  return {
    ...entry,
    fields: new Map(entry.fields).set('author', author.replace(/\b[A-Z'-]{2,40}(?=,)/g, withoutCapitals)),
  };
}

/** Web of Science gives a paper no year until it is in an issue. */
function withEarlyYear(entry: BibtexEntry): BibtexEntry {
  const year = /\d{4}/.exec(entry.fields.get('earlyaccessdate') ?? '')?.[0];
  return year === undefined || entry.fields.has('year')
    ? entry
    : { ...entry, fields: new Map(entry.fields).set('year', year) };
}

function readEntry(
  entry: BibtexEntry,
  keys: BibtexKeys,
  groups: JabrefGroups,
): { readonly entry: BibliographicEntry; readonly problems: readonly string[] } {
  const { fields: inherited, missing } = inheritFields(entry, keys);
  const fields = new Map([...inherited].map(([name, value]) => [name, tidyField(name, value)]));
  const problems = [...entry.problems, ...missing.map((key) => `refers to "${key}", which is not in the file`)];
  const where = venueField(entry.type, fields);
  const parsed = toCsl(entry, fields, where, problems);
  const csl: CslLike = {
    ...parsed,
    ...unstatedNames(parsed, fields),
    ...printedFields(entry.type, fields),
    'citation-key': entry.label,
  };
  const prose = ['annotation', 'annote', 'comment', 'review'].map((name) => fields.get(name)).find(Boolean);
  const identifiers = identifiersOf(fields);
  const read = cslEntry(csl, {
    line: entry.line,
    raw: entry.raw,
    label: label(entry),
    citationKey: entry.label,
    kind: kindsOfTypes[entry.type],
    identifiers,
    citedBy:
      fields.get('times-cited')?.replace(/[{}]/g, '') ?? /^cited by:? ?(\d+)/i.exec(fields.get('note') ?? '')?.[1],
    properNames: bracedNames(fields.get('title') ?? ''),
    urls: urlsOf(fields),
    prose: prose === undefined ? null : latexText(prose),
    further: furtherBibtex(fields, {
      arxiv: identifiers.arxiv !== undefined,
      year: yearIn(csl.issued) !== null,
      venue: where,
    }),
    collections: groups.of(entry),
  });
  if (read.title === '') problems.push('has no title; its text is kept as written');
  return { entry: read, problems };
}

function tidyField(name: string, value: string): string {
  if (name === 'author' || name === 'editor') return tidyNames(value);
  return name === 'journal' || name === 'journaltitle' ? withJournalNames(value) : value;
}

/** Fields that are kept and not compared; plain enough to do without citation-js. */
function printedFields(type: string, fields: ReadonlyMap<string, string>): CslLike {
  const read = (...names: readonly string[]) => {
    const value = names.map((name) => fields.get(name)?.trim()).find((each) => each !== undefined && each !== '');
    return value === undefined ? undefined : strippedLatex(value);
  };
  return {
    volume: read('volume'),
    issue: read('issue', 'number'),
    page: read('pages', 'eid', 'article-number', 'art_number', 'articleno'),
    ISBN: read('isbn'),
    // Overrides citation-js, which would repeat the type of the entry.
    genre: genres[read('type') ?? (type.endsWith('thesis') ? type : '')] ?? read('type'),
  };
}

/** Where a work appeared that nobody published. Often this is the work's address, or that of arXiv. */
function venueField(type: string, fields: ReadonlyMap<string, string>): string | undefined {
  const has = (name: string) => (fields.get(name) ?? '').trim() !== '';
  if (['journal', 'journaltitle', 'booktitle', 'institution', 'school'].some(has)) return undefined;
  if (type !== 'misc' && has('publisher')) return undefined;
  return has('howpublished') && !/arxiv|https?:|www\./i.test(fields.get('howpublished')!) ? 'howpublished' : undefined;
}

/** The whole entry when citation-js reads it, else field by field; a field that it cannot read is stripped of its LaTeX. */
function toCsl(
  entry: BibtexEntry,
  fields: ReadonlyMap<string, string>,
  venue: string | undefined,
  problems: string[],
): CslLike {
  const properties: Record<string, string> = {};
  for (const name of latexFields) {
    const value = fields.get(name);
    if (value !== undefined && value.trim() !== '') {
      const tidy = value.trim();
      properties[name] = prepareLatex(bodyFields.has(name) ? tidy.replace(/(?<=\s)and(?=\s)/g, '{and}') : tidy);
    }
  }
  if (properties.title === undefined) {
    const other = ['titleaddon', 'booktitle', 'maintitle', 'issuetitle'].map((name) => fields.get(name)?.trim());
    const title = other.find((each) => each !== undefined && each !== '');
    if (title !== undefined) properties.title = prepareLatex(title);
  }
  if (venue !== undefined) properties.booktitle = prepareLatex(fields.get(venue)!.trim());
  // citation-js puts a subtitle behind this field only.
  if (properties.journal !== undefined) properties.journaltitle ??= properties.journal;
  const month = months.findIndex((name) => properties.month?.toLowerCase().startsWith(name));
  // citation-js takes the day only beside the number of a month.
  if (properties.day !== undefined && month >= 0) properties.month = String(month + 1);
  const { type } = entry;
  try {
    return bibtexToCsl({ type, label: entry.label, properties });
  } catch {
    return fieldByField({ type, label: entry.label }, properties, problems);
  }
}

function fieldByField(
  head: { readonly type: string; readonly label: string },
  properties: Readonly<Record<string, string>>,
  problems: string[],
): CslLike {
  const readable: Record<string, string> = {};
  for (const [name, value] of Object.entries(properties)) {
    try {
      bibtexToCsl({ ...head, properties: { [name]: value } });
      readable[name] = value;
    } catch {
      problems.push(`${name} could not be read as LaTeX and is taken as plain text`);
      const plain = strippedLatex(value);
      if (plain !== '') readable[name] = plain;
    }
  }
  try {
    return bibtexToCsl({ ...head, properties: readable });
  } catch {
    return withoutCitationJs(readable, problems);
  }
}

function withoutCitationJs(fields: Readonly<Record<string, string>>, problems: string[]): CslLike {
  problems.push('could not be read by citation-js; title, authors and year are taken as plain text');
  const author = (fields.author ?? fields.editor ?? '').split(/\s+and\s+/).map(strippedLatex);
  const venue = fields.journal ?? fields.journaltitle ?? fields.booktitle;
  return {
    title: strippedLatex(fields.title ?? ''),
    author,
    issued: { literal: fields.date ?? fields.year ?? '' },
    ...(venue === undefined ? {} : { 'container-title': strippedLatex(venue) }),
  };
}

function identifiersOf(fields: ReadonlyMap<string, string>): Identifiers {
  const field = (name: string) => verbatim(fields.get(name) ?? '');
  const ofDoi = identifiersOfDoi(parseDoi(field('doi')));
  const scheme = `${field('archiveprefix')}${field('eprinttype')}`;
  const eprint = /arxiv/i.test(scheme) || scheme === '' ? parseArxivId(field('eprint')) : null;
  const arxiv =
    eprint ??
    parseArxivId(field('arxivid') || field('arxiv')) ??
    firstArxivId(['journal', 'howpublished', 'note', 'number', 'volume'].map(field));
  const pmid = /^\d+$/.exec(field('pmid') || (/pubmed/i.test(scheme) ? field('eprint') : ''))?.[0];
  return withoutEmpty({ doi: ofDoi.doi, arxiv: ofDoi.arxiv ?? arxiv, pmid });
}

function urlsOf(fields: ReadonlyMap<string, string>): string[] {
  const urls: string[] = [];
  for (const name of ['url', 'ee', 'bdsk-url-1', 'bdsk-url-2', 'pdf', 'link', 'howpublished', 'note']) {
    const value = verbatim(fields.get(name) ?? '');
    for (const [url] of value.matchAll(/\bhttps?:\/\/[^\s<>"{}|\\]+/gi)) urls.push(url.replace(/[.,;)\]]+$/, ''));
  }
  return [...new Set(urls)];
}

function repeatedKeys(entries: readonly BibtexEntry[], name: string): string[] {
  const first = new Map<string, BibtexEntry>();
  const warnings: string[] = [];
  for (const entry of entries) {
    const former = first.get(entry.label);
    if (former === undefined) first.set(entry.label, entry);
    else if (entry.label !== '') {
      warnings.push(
        `${name}, line ${entry.line}: ${label(entry)}: the key is that of line ${former.line} too; both are kept`,
      );
    }
  }
  return warnings;
}

function label(entry: BibtexEntry): string {
  return `@${entry.type}${entry.label === '' ? '' : ` ${plainText(entry.label)}`}`;
}
