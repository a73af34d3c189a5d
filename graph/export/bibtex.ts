/**
 * BibTeX and biblatex. Values are printed so that LaTeX compiles and any parser reads the same data back; which field they
 * stand in is what the two dialects differ in.
 */
import type { PaperType, StoredPaper } from '../index.ts';
import { months } from '../model/months.ts';
import { type CslName, others } from '../model/name-parts.ts';
import { TakenKeys } from '../names/citation-keys.ts';
import { type CslItem, publishedWhole, toCsl } from './csl.ts';
import { plainLine, toLatex, withRareAccents } from './latex.ts';
import { toLatexTitle } from './latex-title.ts';

export type BibtexDialect = 'bibtex' | 'biblatex';

/** A field's name and value. One without a value is not printed. */
type Field = readonly [name: string, value: string | undefined];

/** The type of an entry, and its field for what the work appeared in or who brought it out. */
type Form = readonly [type: string, venue: string];

const bibtexForms: Readonly<Record<PaperType, Form>> = {
  'article-journal': ['article', 'journal'],
  'paper-conference': ['inproceedings', 'booktitle'],
  article: ['article', 'journal'],
  book: ['book', 'publisher'],
  chapter: ['incollection', 'booktitle'],
  thesis: ['phdthesis', 'school'],
  report: ['techreport', 'institution'],
  dataset: ['misc', 'howpublished'],
  software: ['misc', 'howpublished'],
  webpage: ['misc', 'howpublished'],
  document: ['misc', 'howpublished'],
};

const forms: Readonly<Record<BibtexDialect, Readonly<Record<PaperType, Form>>>> = {
  bibtex: bibtexForms,
  biblatex: {
    ...bibtexForms,
    'article-journal': ['article', 'journaltitle'],
    article: ['article', 'journaltitle'],
    thesis: ['thesis', 'institution'],
    report: ['report', 'institution'],
    dataset: ['dataset', 'publisher'],
    software: ['software', 'publisher'],
    webpage: ['online', 'organization'],
  },
};

/** What biblatex prints in the document's language. */
const genreKeys: Readonly<Record<string, string>> = {
  'PhD thesis': 'phdthesis',
  "Master's thesis": 'mathesis',
  "Bachelor's thesis": 'bathesis',
  'Technical report': 'techreport',
};

/** @param keys by paper id */
export function toBibtex(
  papers: readonly StoredPaper[],
  keys: ReadonlyMap<string, string>,
  dialect: BibtexDialect,
): string {
  const taken = new TakenKeys();
  for (const key of keys.values()) taken.take(key);
  // Biber takes the keys in `ids` as aliases of the entry, and refuses one that the file has twice.
  const aliasesOf = ({ formerKeys = [] }: StoredPaper) =>
    dialect === 'biblatex' ? formerKeys.filter((key) => taken.take(key)) : [];
  return papers
    .map((paper) => printEntry(paper, toCsl(paper, keys.get(paper.id)!), dialect, aliasesOf(paper)))
    .join('\n');
}

function printEntry(paper: StoredPaper, item: CslItem, dialect: BibtexDialect, aliases: readonly string[]): string {
  const [type, venue] = formOf(paper.type, item, dialect);
  // Where the publisher stands beside it already.
  const venueField = venue === 'publisher' && item['container-title'] !== undefined ? 'booktitle' : venue;
  const { note, ids: ownIds, ...further } = paper.print?.more ?? {};
  const notes = [note, paper.retracted === true ? 'Retracted' : undefined].filter((part) => part !== undefined);
  const known: readonly Field[] = [
    ...wordFields(paper, item, venueField),
    ...(dialect === 'bibtex' ? bibtexFields(paper, item) : biblatexFields(paper, item)),
    // The standard styles print no eprint.
    [
      'howpublished',
      dialect === 'bibtex' && type === 'misc' && paper.venue === null && further.howpublished === undefined
        ? item.number
        : undefined,
    ],
    ['isbn', latex(item.ISBN)],
    ['doi', verbatim(item.DOI)],
    ['url', verbatim(item.URL)],
    ['note', latex(notes.map(plainLine).join('. '))],
    ['abstract', latex(item.abstract)],
    ['ids', [...new Set([...(ownIds?.match(/[^\s,{}\\%]+/g) ?? []), ...aliases])].join(', ')],
  ];
  const fields = [...known, ...furtherFields(further, dialect, known)].filter(([, value]) => value);
  // The name of a month is a macro, which styles print in their own way.
  const lines = fields.map(
    ([name, value]) =>
      `  ${name} = ${name === 'month' && months.includes(value!) ? value : `{${dialect === 'bibtex' && name !== 'url' ? withRareAccents(value!) : value}}`},\n`,
  );
  const missing = missingFields(type, venueField, new Set(fields.map(([name]) => name)));
  if (paper.titleStatus === 'shortened') missing.unshift('title in full');
  return `@${type}{${item.id},\n${lines.join('')}}\n${missing.length === 0 ? '' : `% Missing: ${missing.join(', ')}\n`}`;
}

/** The fields that the standard styles require and the entry lacks. Types without any need a title, and an author or a URL. */
function missingFields(type: string, venueField: string, present: ReadonlySet<string>): string[] {
  const required = ['misc', 'online', 'dataset', 'software'].includes(type)
    ? [['author', 'editor', 'url'], ['title']]
    : [
        ['author', 'editor'],
        ['title'],
        [venueField],
        ...(type === 'incollection' ? [['publisher']] : []),
        ['year', 'date'],
      ];
  return required.filter((names) => !names.some((name) => present.has(name))).map(([name]) => name!);
}

/** Behind the others, those that are not among them. */
function furtherFields(
  further: Readonly<Record<string, string>>,
  dialect: BibtexDialect,
  known: readonly Field[],
): (readonly [string, string])[] {
  return Object.entries(further).flatMap(([name, text]) => {
    const own = dialect === 'bibtex' && name === 'annotation' ? 'annote' : name;
    return known.some(([field, value]) => field === own && value) || !/^[a-z][\w+-]*$/.test(own)
      ? []
      : [[own, toLatex(plainLine(text))] as const];
  });
}

/** A preprint without venue is no article of a journal but `@misc` with its eprint number, as arXiv itself recommends. */
function formOf(type: PaperType, item: CslItem, dialect: BibtexDialect): Form {
  const isPreprint =
    type === 'article' || (type === 'article-journal' && item.number !== undefined && item.DOI === undefined);
  const isBare = isPreprint && item['container-title'] === undefined;
  if (dialect === 'bibtex' && type === 'thesis' && /master|^m\.? ?(?:sc?|a|phil|eng)\b/i.test(item.genre ?? ''))
    return ['mastersthesis', 'school'];
  // biblatex wants to be told what kind of report it is, and takes this one for the usual kind.
  if (type === 'report' && item.genre === undefined) return ['techreport', 'institution'];
  return forms[dialect][isBare ? 'document' : type];
}

function wordFields({ shortNames, print }: StoredPaper, item: CslItem, venueField: string): Field[] {
  const names = [...shortNames.filter((name) => /^\p{Lu}\p{L}+$/u.test(name)), ...(print?.properNames ?? [])];
  const publisher = inOnePiece(item.publisher);
  const isVenue = publishedWhole.has(item.type) && item['container-title'] === undefined;
  return [
    ['author', namesOf(item.author)],
    ['title', item.title === undefined ? undefined : toLatexTitle(item.title, names)],
    [venueField, isVenue ? publisher : latex(item['container-title'])],
    ['editor', namesOf(item.editor)],
    ['volume', latex(item.volume)],
    ['number', latex(item.issue)],
    ['series', latex(item['collection-title'])],
    ['edition', latex(item.edition)],
    ['pages', latex(item.page)?.replace(/(?<=[^-])-(?=[^-])/g, '--')],
    ['publisher', isVenue ? undefined : publisher],
  ];
}

function bibtexFields({ identifiers }: StoredPaper, item: CslItem): Field[] {
  const [year, month, day] = item.issued?.['date-parts'][0] ?? [];
  return [
    // Styles name the usual kind themselves, and would print this field as "Phd thesis".
    ['type', item.genre === 'PhD thesis' ? undefined : latex(item.genre)],
    ['address', inOnePiece(item['publisher-place'])],
    ['year', year?.toString()],
    ['month', month === undefined ? undefined : months[month - 1]],
    ['day', day?.toString()],
    ['eprint', verbatim(identifiers.arxiv)],
    ['archiveprefix', identifiers.arxiv === undefined ? undefined : 'arXiv'],
  ];
}

function biblatexFields({ type, identifiers }: StoredPaper, item: CslItem): Field[] {
  return [
    ['type', genreKeys[genreOf(type, item) ?? ''] ?? latex(genreOf(type, item))],
    ['location', inOnePiece(item['publisher-place'])],
    ['date', item.issued?.['date-parts'][0]?.map((part) => String(part).padStart(2, '0')).join('-')],
    ['eprint', verbatim(identifiers.arxiv)],
    ['eprinttype', identifiers.arxiv === undefined ? undefined : 'arxiv'],
  ];
}

/** Most theses that are cited are doctoral ones. */
function genreOf(type: PaperType, { genre }: CslItem): string | undefined {
  return genre ?? (type === 'thesis' ? 'PhD thesis' : undefined);
}

export function namesOf(names: readonly CslName[] | undefined): string | undefined {
  return names?.map(printName).join(' and ');
}

/** "von Last, Jr, First". Braces keep a body of people in one piece, and a family name whose words would be taken apart. */
function printName(name: CslName): string {
  if (name === others) return 'others';
  const { family = '', given, suffix, literal, 'non-dropping-particle': particle } = name;
  if (literal !== undefined) return `{${toLatex(literal)}}`;
  const isSplit = given === undefined || /,|\sand\s|(?:^|\s)\p{Ll}/u.test(family);
  // BibTeX would abbreviate "A.B." to "A.".
  const first = inOnePiece(given?.replace(/\.(?=\p{Lu})/gu, '. '))?.replaceAll(',', '{,}');
  const last = isSplit ? `{${toLatex(family)}}` : toLatex(family);
  return [particle === undefined ? last : `${toLatex(particle)} ${last}`, latex(suffix), first]
    .filter((part) => part !== undefined)
    .join(', ');
}

function latex(text: string | undefined): string | undefined {
  return text === undefined ? undefined : toLatex(text);
}

/** biblatex takes "and" between publishers or places for the beginning of the next one. */
function inOnePiece(text: string | undefined): string | undefined {
  return latex(text)?.replace(/(?<=\s)and(?=\s)/g, '{and}');
}

/** What link makers need untouched; only what would unbalance the entry is percent-encoded. */
function verbatim(value: string | undefined): string | undefined {
  return value?.replace(/[{}\\\s]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`);
}
