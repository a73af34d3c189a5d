/** Fields of bibliographies that are kept and nowhere compared, by biblatex's names: tags, notes, languages and the like. */
import { cslFields, joinKeywords, risFields } from '../../../graph/model/further-fields.ts';
import type { PrintDetails } from '../../../graph/model/paper.ts';
import { plainText, prepareLatex, strippedLatex, verbatim } from './bibtex-latex.ts';
import { bibtexToCsl, type CslLike } from './citation-js.ts';

export type FurtherFields = NonNullable<PrintDetails['more']>;

/** Fields of BibTeX that a record has in other ways. */
const inRecord = new Set(
  `author title subtitle editor booktitle booksubtitle journal journaltitle journalsubtitle school institution publisher year
  month day date series address location edition abstract volume number pages isbn type doi url pmid pmcid`.split(
    /\s+/,
  ),
);
/** Keys of other entries, and what only the owner's machine or program understands. */
const local = /^(?:crossref|xref|xdata|related|entryset|groups|file|local-?file|bdsk-.*|date-(?:added|modified)|__.*)$/;
const otherNames: Readonly<Record<string, string>> = {
  annote: 'annotation',
  keyword: 'keywords',
  key: 'sortkey',
  // JabRef's.
  comment: 'annotation',
  review: 'annotation',
};

/**
 * @param known what the record has: of two fields for one thing the other is kept
 * @param fields values as LaTeX, by name in lower case
 */
export function furtherBibtex(
  fields: ReadonlyMap<string, string>,
  known: { readonly arxiv: boolean; readonly year: boolean; readonly venue: string | undefined },
): FurtherFields {
  const has = (name: string) => (fields.get(name) ?? '').trim() !== '';
  const isInRecord = (name: string, value: string) => {
    if (name === 'issue') return !has('number');
    if (name === 'eid') return !has('pages');
    if (name === 'year' || name === 'date') return known.year && !/\d\s*\/\s*\d/.test(value);
    if (name === 'month') return /^\s*[{"]?(?:[a-z]{3,9}|\d{1,2})\.?[}"]?\s*$/i.test(value);
    if (/^(?:eprint|eprinttype|archiveprefix|arxiv|arxivid)$/.test(name)) return known.arxiv;
    return inRecord.has(name) || name === known.venue;
  };
  const found = [...fields].flatMap(([name, value]): [string, string][] => {
    if (value.trim() === '' || local.test(name) || isInRecord(name, value)) return [];
    const text = latexText(value);
    return text === '' ? [] : [[otherNames[name] ?? name, text]];
  });
  return Object.fromEntries(found);
}

/** LaTeX as plain text, with its accents. */
export function latexText(value: string): string {
  if (!/[\\{}$~]|--|``|''/.test(value)) return value.replace(/\s+/g, ' ').trim();
  if (/^\s*(?:\\url\s*\{)?\s*https?:/i.test(value)) return verbatim(value);
  try {
    const { title } = bibtexToCsl({ type: 'misc', label: 'x', properties: { title: prepareLatex(value) } });
    return typeof title === 'string' ? plainText(title) : strippedLatex(value);
  } catch {
    return strippedLatex(value);
  }
}

export function furtherCsl(item: CslLike): FurtherFields {
  const found = Object.entries(cslFields).flatMap(([name, variable]): [string, string][] => {
    const value = item[variable];
    const parts = (Array.isArray(value) ? (value as readonly unknown[]) : [value]).filter(
      (part) => typeof part === 'string' || typeof part === 'number',
    );
    const areTags = name === 'keywords' && Array.isArray(value);
    const text = plainText(areTags ? joinKeywords(parts.map(String)) : parts.join(' '));
    return text === '' ? [] : [[name, text]];
  });
  return Object.fromEntries(found);
}

export function furtherRis(tags: ReadonlyMap<string, readonly string[]>): FurtherFields {
  const found = Object.entries(risFields).flatMap(([name, tag]): [string, string][] => {
    const values = tags.get(tag) ?? [];
    if (values.length === 0) return [];
    return [[name, name === 'keywords' ? joinKeywords(values) : values.join(' ')]];
  });
  return Object.fromEntries(found);
}
