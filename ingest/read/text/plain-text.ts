/**
 * Reads a list in plain text: on each line an identifier, an address, a printed reference, or a title. Numbered references
 * may go over several lines; a line that ends in a colon, or is underlined, is a heading.
 */
import {
  type Identifiers,
  identifiersOfKey,
  parseArxivId,
  parsePaperIdentifier,
} from '../../../graph/model/identifiers.ts';
import { isIdentifier } from '../citation/clean-text.ts';
import { ReferenceReader } from '../citation/reference-reader.ts';
import { type BibliographicEntry, bibliographicItems, shortened, titleOfName } from '../entry/bibliographic-item.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import { entryKind } from '../entry/entry-kind.ts';
import type { CitationReading, ReadItem, ReadListResult } from '../entry/read-item.ts';
import { lostIdentifiers } from '../entry/written-identifiers.ts';
import { linkIdentifiers } from '../links/link-identifiers.ts';
import { linkRole } from '../links/link-role.ts';
import { withoutNoteSyntax } from '../pattern/note-syntax.ts';
import { withAllIdentifiers, withListPattern } from './text-records.ts';

interface TextLine {
  /** From 1. */
  readonly line: number;
  readonly text: string;
}

const marker = /^\s*(?:[-*•‣–]\s+|\[[^\]\s]{1,15}\]\s+|\(\d{1,4}\)\s+|\d{1,4}[.)]\s+)/;
const numbered = /^\s*(?:\[[^\]\s]{1,15}\]|\d{1,4}[.)])\s+/;
const underline = /^\s*(?:={3,}|-{3,}|_{3,})\s*$/;
const address = /^<?(https?:\/\/[^\s<>]+)>?$/i;
const bareAddress = /\bhttps?:\/\/[^\s<>"]+/gi;
const comment = /^\s*(?:#|\/\/|;)/;
const longestLine = 10_000;
const fewestNumbered = 3;
/** A printed reference has no more lines than this on average. */
const mostLinesEach = 5;

/**
 * @param options.name file name or address, for messages and as the list's title
 * @throws StemmaError `bad-input` for what is no text, `too-large` beyond the limit of bibliographies
 */
export function readPlainTextList(text: string, options: { readonly name: string }): ReadListResult {
  const source = checkBibliographyText(text, options.name);
  const lines = joinWrapped(source.split('\n'));
  const sectionOf: (readonly string[])[] = [];
  const entries: BibliographicEntry[] = [];
  const warnings: string[] = [];
  const reader = new ReferenceReader();
  let section: readonly string[] = [];
  lines.forEach(({ line, text: written }, index) => {
    const heading = headingIn(written, lines[index + 1]?.text ?? '');
    if (heading !== null) section = [heading];
    else if (written.trim() !== '' && !underline.test(written)) {
      if (written.length > longestLine) warnings.push(`${options.name}, line ${line}: longer than a reference; cut.`);
      entries.push(readTextLine(line, written, reader));
      sectionOf.push(section);
    }
  });
  if (entries.length === 0) warnings.push(`${options.name}: no lines with text found.`);
  const placed = bibliographicItems(entries).map((item, at): ReadItem => ({ ...item, section: sectionOf[at]! }));
  const items = withListPattern(placed.map(withAllIdentifiers));
  return {
    title: titleOfName(options.name),
    items,
    skipped: [],
    warnings: [...lostIdentifiers(source, items), ...shortened(warnings)],
  };
}

/** "# Consensus", "Consensus:", or a line with a rule under it. */
function headingIn(line: string, next: string): string | null {
  const text = line.trim();
  if (text === '' || text.length > 100) return null;
  if (comment.test(line)) return text.replace(/^[#/;\s]+/, '') || null;
  if (underline.test(next) && !underline.test(line)) return text;
  return /^[\p{L}\p{N}][^.,"“]*:$/u.test(text) ? text.slice(0, -1) : null;
}

/**
 * Joins the lines of numbered references when the text consists of them. In other text each line is an entry, and so is one
 * with a bullet anywhere.
 */
function joinWrapped(lines: readonly string[]): TextLine[] {
  const all = lines.map((text, index) => ({ line: index + 1, text }));
  const starts = all.filter(({ text }) => numbered.test(text)).length;
  const filled = all.filter(({ text }) => text.trim() !== '').length;
  if (starts < fewestNumbered || starts === filled || starts * mostLinesEach < filled) return all;
  const joined: TextLine[] = [];
  let open: { line: number; parts: string[] } | null = null;
  const close = () => {
    if (open !== null) joined.push({ line: open.line, text: open.parts.join(' ') });
    open = null;
  };
  for (const { line, text } of all) {
    if (numbered.test(text)) {
      close();
      open = { line, parts: [text.trim()] };
    } else if (text.trim() === '' || open === null || marker.test(text)) {
      close();
      joined.push({ line, text });
    } else (open as { parts: string[] }).parts.push(text.trim());
  }
  close();
  return joined;
}

/**
 * One line as an entry, without its bullet or number; what is longer than a reference is cut.
 * @param reader of the lines above, if they are one bibliography
 */
export function readTextLine(line: number, written: string, reader = new ReferenceReader()): BibliographicEntry {
  const text = written.slice(0, longestLine).replace(marker, '').trim();
  const url = address.exec(text)?.[1];
  const key =
    isIdentifier(text) || parseArxivId(text) !== null || /^(?:W?\d+|[a-z0-9]+:\S+)$/i.test(text)
      ? parsePaperIdentifier(text)
      : null;
  const identified = url === undefined ? identifiersOfKey(key) : linkIdentifiers(url).identifiers;
  if (url !== undefined || key !== null) {
    const { kind, kindReason } = addressKind(url, identified);
    const urls = url === undefined ? [] : [url];
    return { ...nothing(line, text), kind, kindReason, identifiers: identified, urls };
  }
  const {
    readings,
    identifiers,
    urls,
    text: citation,
  } = reader.read(withoutNoteSyntax(text).trim().replace(marker, ''));
  const [{ authors, title, year, venue, ...more }, ...alternatives] = readings as [
    CitationReading,
    ...CitationReading[],
  ];
  const said = authors.length > 0 || year !== null || venue !== null;
  return {
    ...nothing(line, text),
    kind: 'paper',
    kindReason: said ? 'reference in plain text' : 'line of plain text',
    title: title === '' && !said ? text.replaceAll(bareAddress, '').trim() : title,
    authors,
    year,
    venue,
    identifiers,
    urls,
    reading: { ...more, text: citation, ...(alternatives.length === 0 ? {} : { alternatives }) },
  };
}

function nothing(line: number, text: string): BibliographicEntry {
  return {
    line,
    raw: text,
    text,
    kind: 'paper',
    kindReason: 'identifier',
    title: '',
    authors: [],
    year: null,
    venue: null,
    identifiers: {},
    urls: [],
    prose: null,
  };
}

function addressKind(
  url: string | undefined,
  identifiers: Identifiers,
): Pick<BibliographicEntry, 'kind' | 'kindReason'> {
  if (url === undefined) return { kind: 'paper', kindReason: 'identifier' };
  const links = [{ url, role: linkRole(url, ''), text: '' }];
  const mention = { title: '', authors: [], year: null, venue: null, links, identifiers };
  const judged = entryKind({ headings: [], text: '', prose: null, mention, links, bibliographic: false });
  return { kind: judged.kind, kindReason: judged.reason };
}
