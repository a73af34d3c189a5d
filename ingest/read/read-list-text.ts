/** The one way from a list's text to its entries, whatever its format. */
import { readBibtexList } from './bibtex/bibtex.ts';
import { citationJs } from './csl/citation-js.ts';
import { readCslJsonList } from './csl-json/csl-json.ts';
import { detectFormat, type ListFormat } from './detect-format.ts';
import type { ReadListResult } from './entry/read-item.ts';
import { readHtmlList } from './markdown/html.ts';
import { readMarkdownList } from './markdown/markdown.ts';
import { markupParsers } from './markdown/markup-parsers.ts';
import { readWithinLimits } from './reading-limits.ts';
import { readRisList } from './ris/ris.ts';
import { readPlainTextList } from './text/plain-text.ts';
import { readZoteroRdf } from './zotero/zotero-rdf.ts';

type Reader = (text: string, options: { readonly name: string }) => ReadListResult;

const readers: Readonly<Record<ListFormat, Reader>> = {
  markdown: readMarkdownList,
  bibtex: readBibtexList,
  ris: readRisList,
  'csl-json': readCslJsonList,
  'zotero-rdf': readZoteroRdf,
  html: readHtmlList,
  text: readPlainTextList,
};

/**
 * Reads a list in the format given, else in the one that its content and name show.
 * @param options.name file name or address, for messages and for the format
 * @throws StemmaError `bad-input` for what is no text, `too-large` also for what takes too long, `not-supported` for formats that are known and not read
 */
export function readListText(
  text: string,
  options: { readonly name: string; readonly format?: ListFormat },
): ReadListResult & { readonly format: ListFormat } {
  const format = options.format ?? detectFormat(text, options.name);
  const { name } = options;
  // Load them before the time limit begins, which could otherwise stop a module half loaded.
  if (format === 'markdown' || format === 'html') markupParsers();
  if (format === 'bibtex' || format === 'ris') citationJs();
  return { ...readWithinLimits(name, text.length, () => readers[format](text, { name })), format };
}
