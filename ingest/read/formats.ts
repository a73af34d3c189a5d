/** The formats of reading lists, each with its detector and its reader. A new format is one entry here. */

import { StemmaError } from '../../graph/model/errors.ts';
import { readBibtexList } from './bibtex/bibtex.ts';
import { citationJs } from './csl/citation-js.ts';
import { readCslJsonList } from './csl-json/csl-json.ts';
import type { BinaryFormat, TextFormat } from './entry/format.ts';
import { xmlParser } from './entry/xml.ts';
import { bbl } from './latex/bbl.ts';
import { readHtmlList } from './markdown/html.ts';
import { readMarkdownList } from './markdown/markdown.ts';
import { markupParsers } from './markdown/markup-parsers.ts';
import { org } from './org/org.ts';
import { readPdfList } from './pdf/pdf-list.ts';
import { cochrane, noteExpress, ovid, refworks, scopusText } from './records/database-text.ts';
import { pubmedText } from './records/pubmed-text.ts';
import { endnoteTagged, medline, webOfScience } from './records/tagged-text.ts';
import { refuseUnknownExport } from './records/unknown-export.ts';
import { mods, wordSources } from './records/xml-catalogs.ts';
import { endnoteXml, pubmedXml } from './records/xml-exports.ts';
import { readRisList } from './ris/ris.ts';
import { table } from './table/table.ts';
import { readPlainTextList } from './text/plain-text.ts';
import { readZoteroRdf } from './zotero/zotero-rdf.ts';

/** Detectors run in this order. The keys are stored with lists: never rename one. */
const registered = {
  ris: {
    endings: ['ris'],
    mediaTypes: ['application/x-research-info-systems'],
    hasRecords: true,
    detect: (head) => /^\s*TY {1,3}- ?/.test(head) || /^TY {2}- [A-Z]+\s*$/m.test(head),
    load: citationJs,
    read: readRisList,
  },
  wos: webOfScience,
  medline,
  endnote: endnoteTagged,
  refworks,
  noteexpress: noteExpress,
  cochrane,
  ovid,
  'scopus-text': scopusText,
  'pubmed-text': pubmedText,
  mods,
  'word-sources': wordSources,
  'endnote-xml': endnoteXml,
  'pubmed-xml': pubmedXml,
  'zotero-rdf': {
    endings: [],
    aliases: ['rdf'],
    hasRecords: true,
    detect: (head) => /^\s*(?:<\?xml[^>]*>\s*)?<rdf:RDF\b/.test(head),
    load: xmlParser,
    read: readZoteroRdf,
  },
  html: {
    endings: ['html', 'htm', 'xhtml'],
    mediaTypes: ['text/html', 'application/xhtml+xml'],
    detect: (head) => /^\s*(?:<\?xml[^>]*>\s*)?(?:<!--[^>]*-->\s*)?<(?:!doctype html|html\b)/i.test(head),
    load: markupParsers,
    read: readHtmlList,
  },
  'csl-json': {
    endings: ['json', 'jsonl', 'ndjson', 'csljson'],
    aliases: ['csl', 'zotero'],
    mediaTypes: ['application/vnd.citationstyles.csl+json'],
    hasRecords: true,
    detect: (head) => /^\s*(?:\[\s*(?:\{|\])|\{\s*(?:"|\}))/.test(head),
    read: readCslJsonList,
  },
  bibtex: {
    endings: ['bib', 'bibtex', 'biblatex'],
    mediaTypes: ['application/x-bibtex', 'text/x-bibtex'],
    hasRecords: true,
    detect: isBibtex,
    load: citationJs,
    read: readBibtexList,
  },
  bbl,
  org,
  table,
  markdown: {
    endings: ['md', 'markdown', 'mdown'],
    mediaTypes: ['text/markdown', 'text/x-markdown'],
    load: markupParsers,
    read: readMarkdownList,
  },
  text: { endings: ['txt', 'text'], aliases: ['plain-text'], read: readPlainTextList },
  pdfs: { endings: [], aliases: ['pdf'], read: readPdfList },
} satisfies Record<string, TextFormat>;

export type ListFormat = keyof typeof registered;
export const textFormats: Readonly<Record<ListFormat, TextFormat>> = registered;
export const listFormats = Object.keys(registered) as ListFormat[];

/** Recognized by their bytes alone. Each imports its converter when a file needs it. */
export const binaryFormats: readonly BinaryFormat<ListFormat>[] = [
  {
    endings: ['xlsx'],
    target: 'table',
    detect: (bytes) => isZipWith(bytes, 'xl/workbook.xml'),
    convert: async (bytes, name) => (await import('./office/xlsx.ts')).workbookText(bytes, name),
  },
  {
    endings: ['docx'],
    target: 'html',
    detect: (bytes) => isZipWith(bytes, 'word/document'),
    convert: async (bytes, name) => (await import('./office/docx.ts')).documentHtml(bytes, name),
  },
];

const headLength = 20_000;

/** `--format`'s word as a format. @throws StemmaError `wrong-use` for a word that names none */
export function parseListFormat(word: string): ListFormat {
  const name = word.trim().toLowerCase().replace(/^\./, '');
  const format =
    listFormats.find((each) => each === name) ??
    findFormat(({ endings, aliases = [] }) => [...endings, ...aliases].includes(name)) ??
    binaryFormats.find(({ endings }) => endings.includes(name))?.target;
  if (format !== undefined) return format;
  throw new StemmaError('wrong-use', `There is no list format "${word}".`, {
    hint: `Formats: ${listFormats.join(', ')}.`,
  });
}

export function formatOfMediaType(type: string): ListFormat | undefined {
  return findFormat(({ mediaTypes }) => mediaTypes?.includes(type));
}

/** The format in which a list of the library was read. The oldest libraries did not store it. */
export function storedFormat(list: { text: string; origin: string; format?: string }): ListFormat {
  return listFormats.find((each) => each === list.format) ?? formatOf(headOf(list.text), list.origin);
}

/**
 * @param name a file's name or path, or a URL; its ending counts where the content does not tell
 * @throws StemmaError `not-supported` for an export in a format that is not read
 */
export function detectFormat(text: string, name: string): ListFormat {
  const head = headOf(text);
  const format = formatOf(head, name);
  if (format === 'text') refuseUnknownExport(head, name);
  return format;
}

function headOf(text: string): string {
  return text
    .slice(0, headLength)
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replaceAll('\u00a0', ' ');
}

function formatOf(head: string, name: string): ListFormat {
  const path = /^https?:/i.test(name) ? name.replace(/[?#].*$/, '') : name;
  const ending = /\.([a-z]+)$/i.exec(path)?.[1]?.toLowerCase() ?? '';
  const named = findFormat(({ endings }) => endings.includes(ending));
  // These quote other formats in their code blocks.
  if (named === 'markdown' || named === 'org') return named;
  return findFormat(({ detect }) => detect?.(head)) ?? named ?? (looksLikeMarkdown(head) ? 'markdown' : 'text');
}

function findFormat(test: (format: TextFormat) => boolean | undefined): ListFormat | undefined {
  return listFormats.find((name) => test(textFormats[name]));
}

/** A ZIP archive stores the names of its files uncompressed. Those in its last bytes are not of an embedded document. */
function isZipWith(bytes: Buffer, name: string): boolean {
  const directory = bytes.lastIndexOf('PK\u0003\u0004');
  return bytes.toString('latin1', 0, 2) === 'PK' && directory >= 0 && bytes.includes(name, directory);
}

/** An entry, and no Markdown link before it. */
function isBibtex(head: string): boolean {
  const first = head.search(/^[ \t]{0,3}@[a-z]+\s*[{(]\s*[^\s,{}]*\s*[,=]/im);
  return first >= 0 && !/\]\(https?:/.test(head.slice(0, first));
}

/** Links, or headings with bullets; a plain row of bullets or numbers is a plain list. */
function looksLikeMarkdown(head: string): boolean {
  if (/\[[^\]\n]+\]\([^)\s]+\)/.test(head)) return true;
  return /^#{1,6} \S/m.test(head) && /^\s*[-*+] \S/m.test(head);
}
