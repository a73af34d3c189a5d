/** Flattens nodes of a Markdown tree, with the HTML in them, to text runs. Nested lists are left out. */
import { decodeHTML } from 'entities';
import type { Nodes } from 'mdast';
import { type Content, type ContentLink, type Style, type TextRun, textOf } from '../pattern/content.ts';

export type Definitions = ReadonlyMap<string, string>;

/** Ends a table cell in a text node. It is invisible, so an empty cell adds nothing to the text. */
export const cellEnd = '\u2063';
/** Takes the place of an image; `tidy` drops it. */
export const imageMark = '\uFFFC';

interface Writer {
  readonly runs: TextRun[];
  readonly definitions: Definitions;
  /** How many elements of each style are open. */
  readonly open: Record<Style, number>;
  link: ContentLink | null;
  line: number;
}

const blockTypes = new Set(['paragraph', 'heading', 'blockquote', 'code', 'table', 'tableRow', 'tableCell', 'break']);
/** By type of node or name of tag. */
const styles: ReadonlyMap<string, Style> = new Map([
  ['strong', 'bold'],
  ['b', 'bold'],
  ['emphasis', 'italic'],
  ['em', 'italic'],
  ['i', 'italic'],
  ['cite', 'italic'],
  ['inlineCode', 'code'],
  ['code', 'code'],
  ['kbd', 'code'],
]);

export function readContent(nodes: readonly Nodes[], definitions: Definitions): Content {
  const open = { plain: 0, bold: 0, italic: 0, code: 0 };
  const writer: Writer = { runs: [], definitions, open, link: null, line: 1 };
  for (const node of nodes) write(writer, node);
  return writer.runs;
}

function write(writer: Writer, node: Nodes): void {
  if (node.type === 'list' || node.type === 'definition' || node.type === 'footnoteDefinition') return;
  writer.line = node.position?.start.line ?? writer.line;
  const style = styles.get(node.type) ?? 'plain';
  const gap = node.type === 'html' ? 'tag' : blockTypes.has(node.type) ? 'break' : undefined;
  if (gap !== undefined) add(writer, ' ', gap);
  writer.open[style]++;
  if (node.type === 'html') writeHtml(writer, node.value);
  else if (node.type === 'image' || node.type === 'imageReference') add(writer, imageMark);
  else if (node.type === 'link') writeLink(writer, node.url, node.children);
  else if (node.type === 'linkReference')
    writeLink(writer, writer.definitions.get(node.identifier) ?? '', node.children);
  else if ('value' in node) writeText(writer, node.value);
  else if ('children' in node) for (const child of node.children) write(writer, child);
  writer.open[style]--;
  if (gap !== undefined) add(writer, ' ', gap);
}

function writeLink(writer: Writer, url: string, children: readonly Nodes[]): void {
  const outer = writer.link;
  const first = writer.runs.length;
  const link = openLink(writer, url);
  for (const child of children) write(writer, child);
  const runs = writer.runs.slice(first);
  link.imageOnly = textOf(runs) === '' && runs.some(({ text }) => text === imageMark);
  writer.link = outer;
}

/** Adds an empty run, so that a link without text is kept. */
function openLink(writer: Writer, url: string): { url: string; imageOnly: boolean } {
  const link = { url, imageOnly: false };
  writer.link = link;
  add(writer, '');
  return link;
}

function writeText(writer: Writer, text: string): void {
  for (const part of text.split(/(\n|,?\u2063)/)) {
    if (part !== '') add(writer, part, part === '\n' ? 'wrap' : part.endsWith(cellEnd) ? 'cell' : undefined);
    if (part === '\n') writer.line++;
  }
}

function add({ runs, open, link, line }: Writer, text: string, gap?: TextRun['gap']): void {
  const style = open.bold > 0 ? 'bold' : open.italic > 0 ? 'italic' : open.code > 0 ? 'code' : 'plain';
  runs.push({ text, link, style, line, ...(gap === undefined ? {} : { gap }) });
}

/** Keeps text, links, images, styles and line breaks; drops comments and all other tags. */
function writeHtml(writer: Writer, html: string): void {
  const tags = /<!--[\s\S]*?(?:-->|$)|<\/?([a-z][a-z0-9-]*)\b([^>]*)>/gi;
  let at = 0;
  for (const tag of html.matchAll(tags)) {
    writeText(writer, decodeHTML(html.slice(at, tag.index)));
    at = tag.index + tag[0].length;
    writeTag(writer, (tag[1] ?? '').toLowerCase(), tag[2] ?? '', tag[0].startsWith('</'));
    writer.line += tag[0].split('\n').length - 1;
  }
  writeText(writer, decodeHTML(html.slice(at)));
}

function writeTag(writer: Writer, name: string, attributes: string, closing: boolean): void {
  const style = styles.get(name);
  if (style !== undefined) writer.open[style] = Math.max(0, writer.open[style] + (closing ? -1 : 1));
  else if (name === 'img' && !closing) add(writer, imageMark);
  else if (name === 'br' || name === 'p' || name === 'div') add(writer, ' ', 'break');
  else if (name === 'summary' || name === 'li' || name === 'blockquote') add(writer, '', 'break');
  else if (name === 'a' && closing) writer.link = null;
  else if (name === 'a') {
    const href = /\bhref\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/i.exec(attributes);
    if (href !== null) openLink(writer, decodeHTML(href[1] ?? href[2] ?? href[3] ?? ''));
  }
}
