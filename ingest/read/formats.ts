/** The formats of reading lists, each with its detector and its reader. A new format is one entry here. */
import { StemmaError } from '../../graph/model/errors.ts';
import { readBibtexList } from './bibtex/bibtex.ts';
import { citationJs } from './csl/citation-js.ts';
import { readCslJsonList } from './csl-json/csl-json.ts';
import type { BinaryFormat, TextFormat } from './entry/format.ts';
import { readHtmlList } from './markdown/html.ts';
import { readMarkdownList } from './markdown/markdown.ts';
import { markupParsers } from './markdown/markup-parsers.ts';
import { readRisList } from './ris/ris.ts';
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
  'zotero-rdf': {
    endings: [],
    aliases: ['rdf'],
    hasRecords: true,
    detect: (head) => /^\s*(?:<\?xml[^>]*>\s*)?<rdf:RDF\b/.test(head),
    read: readZoteroRdf,
  },
  html: {
    endings: ['html', 'htm', 'xhtml'],
    mediaTypes: ['text/html', 'application/xhtml+xml'],
    detect: (head) => /^\s*(?:<!--[^>]*-->\s*)?<(?:!doctype html|html\b)/i.test(head),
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
  markdown: {
    endings: ['md', 'markdown', 'mdown'],
    mediaTypes: ['text/markdown', 'text/x-markdown'],
    load: markupParsers,
    read: readMarkdownList,
  },
  text: { endings: ['txt', 'text'], aliases: ['plain-text'], read: readPlainTextList },
} satisfies Record<string, TextFormat>;

export type ListFormat = keyof typeof registered;
export const textFormats: Readonly<Record<ListFormat, TextFormat>> = registered;
export const listFormats = Object.keys(registered) as ListFormat[];

/** Recognized by their bytes alone. Each imports its converter when a file needs it. */
export const binaryFormats: readonly BinaryFormat<ListFormat>[] = [];

/** Formats that are known and not read. */
const unread: readonly (readonly [pattern: RegExp, what: string])[] = [
  [/^\s*<\?xml[^>]*>\s*<xml>\s*<records>/, 'EndNote XML'],
  [/^\s*(?:<\?xml[^>]*>\s*)?(?:<!DOCTYPE PubmedArticleSet|<PubmedArticleSet)/, 'PubMed XML'],
  [/^\s*PMID- \d/, 'PubMed (nbib)'],
  [/^\s*%0 [A-Z]/, 'EndNote tagged text'],
  [/^\s*FN (?:Clarivate|Thomson|ISI)/, 'Web of Science tagged text'],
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
  return listFormats.find((each) => each === list.format) ?? detectFormat(list.text, list.origin);
}

/**
 * @param name a file's name or path, or a URL; its ending counts where the content does not tell
 * @throws StemmaError `not-supported` for formats that are known and not read
 */
export function detectFormat(text: string, name: string): ListFormat {
  const head = text
    .slice(0, headLength)
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n');
  const path = /^https?:/i.test(name) ? name.replace(/[?#].*$/, '') : name;
  const ending = /\.([a-z]+)$/i.exec(path)?.[1]?.toLowerCase() ?? '';
  const named = findFormat(({ endings }) => endings.includes(ending));
  // Markdown quotes other formats in its code blocks.
  if (named === 'markdown') return named;
  const refused = unread.find(([pattern]) => pattern.test(head));
  if (refused !== undefined) {
    throw new StemmaError('not-supported', `${name} is ${refused[1]}, which is not read.`, {
      hint: 'Export the list as BibTeX, RIS or CSL JSON.',
    });
  }
  return findFormat(({ detect }) => detect?.(head)) ?? named ?? (looksLikeMarkdown(head) ? 'markdown' : 'text');
}

function findFormat(test: (format: TextFormat) => boolean | undefined): ListFormat | undefined {
  return listFormats.find((name) => test(textFormats[name]));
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
