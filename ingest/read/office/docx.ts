/** A Word document as HTML, one paragraph a line: headings, lists, tables, links, emphasis, and the notes at its end. */
import { escapeUTF8 } from 'entities/escape';
import { StemmaError } from '../../../graph/model/errors.ts';
import { longestList } from '../entry/list-text.ts';
import { select, textOf, type XmlElement } from '../entry/xml.ts';
import { openPackage } from './package.ts';

interface Context {
  /** Names by id. The names of built-in styles are English in every language of Word. */
  readonly styles: ReadonlyMap<string | undefined, string | undefined>;
  readonly urls: ReadonlyMap<string | undefined, string>;
}

interface Block {
  readonly html: string;
  /** Of a list item, from 1; else 0. */
  readonly depth: number;
}

const characters = new Map([
  ['tab', ' '],
  ['br', '<br>'],
  ['cr', '<br>'],
  ['noBreakHyphen', '-'],
]);
/** Properties, text that was deleted with changes tracked, and the second copy of a text box. */
const unshown = /Pr$|^(?:del|moveFrom|Fallback)$/;

export async function documentHtml(bytes: Buffer, file: string): Promise<string> {
  const parts = await openPackage(bytes, file);
  const styles = new Map(
    await parts.map(
      'word/styles.xml',
      ['style'],
      (style) => [style.attributes['w:styleId'], property(style, 'name')] as const,
    ),
  );
  const main = [...(await parts.relations('')).values()].find((part) => part.startsWith('word/document'));
  const blocks: Block[] = [];
  let length = 0;
  for (const part of [main ?? 'word/document.xml', 'word/footnotes.xml', 'word/endnotes.xml']) {
    const context = { styles, urls: await parts.relations(part) };
    await parts.map(part, ['p', 'tbl'], (element) => {
      const block = toBlock(element, context);
      if (block.html !== '') blocks.push(block);
      length += block.html.length;
      if (length > longestList)
        throw new StemmaError('too-large', `${file} has more than the limit of ${longestList} characters.`);
    });
  }
  return `<!doctype html>${joinBlocks(blocks)}`;
}

function toBlock(element: XmlElement, context: Context): Block {
  if (element.name === 'tbl') return { html: tableHtml(element, context), depth: 0 };
  // Word splits text into runs at will.
  const html = fieldLinks(inline(element, context))
    .replace(/<\/i><\/b><b><i>|<\/b><b>|<\/i><i>/g, '')
    .trim();
  const style = context.styles.get(property(element, 'pPr/pStyle')) ?? '';
  const level = /^title$/i.test(style) ? '0' : /^heading ([1-5])/i.exec(style)?.[1];
  const isItem = Number(property(element, 'pPr/numPr/numId')) > 0 || /^list (?:bullet|number)/i.test(style);
  if (html === '' || /^toc \d/i.test(style)) return { html: '', depth: 0 };
  if (isItem && level === undefined)
    return { html, depth: 1 + Number(/^\d/.exec(property(element, 'pPr/numPr/ilvl') ?? '')) };
  const tag = level === undefined ? 'p' : `h${Number(level) + 1}`;
  return { html: `<${tag}>${html}</${tag}>`, depth: 0 };
}

function joinBlocks(blocks: readonly Block[]): string {
  const open: number[] = [];
  const lines = blocks
    .filter(({ html }) => html !== '')
    .map(({ html, depth }) => {
      const closed = '</ul>'.repeat(open.splice(open.filter((level) => level <= depth).length).length);
      if (depth === 0) return closed + html;
      if (open.at(-1) === depth) return `${closed}<li>${html}`;
      open.push(depth);
      return `${closed}<ul><li>${html}`;
    });
  return lines.join('\n') + '</ul>'.repeat(open.length);
}

function tableHtml(table: XmlElement, context: Context): string {
  const cellHtml = (cell: XmlElement) =>
    `<td>${joinBlocks(select(cell, '*').map((block) => toBlock(block, context)))}</td>`;
  return `<table>${select(table, 'tr')
    .map((row) => `<tr>${select(row, 'tc').map(cellHtml).join('')}</tr>`)
    .join('\n')}</table>`;
}

function inline(element: XmlElement, context: Context): string {
  const { name, attributes } = element;
  if (unshown.test(name)) return '';
  if (name === 't' || name === 'instrText') return escapeUTF8(textOf(element));
  if (name === 'fldChar') return `<${attributes['w:fldCharType']?.replace(/\W/g, '')}>`;
  const html =
    characters.get(name) ??
    select(element, '*')
      .map((child) => inline(child, context))
      .join('');
  const url =
    name === 'hyperlink'
      ? context.urls.get(attributes['r:id'])
      : /HYPERLINK "([^"]+)"/.exec(attributes['w:instr'] ?? '')?.[1];
  if (url !== undefined) return `<a href="${escapeUTF8(url)}">${html}</a>`;
  if (name !== 'r' || select(element, 't').length === 0) return name === 'p' ? `${html} ` : html;
  const marks = ['i', 'b'].filter((tag) =>
    select(element, `rPr/${tag}`).some((mark) => !/0|false/.test(mark.attributes['w:val'] ?? '')),
  );
  return marks.reduce((text, tag) => `<${tag}>${text}</${tag}>`, html);
}

/** A field is `<begin>instruction<separate>text<end>`. Links stay; other instructions, such as Zotero's, are dropped. */
function fieldLinks(html: string): string {
  return html
    .replace(
      /<begin> *HYPERLINK &quot;([^<\s]+?)&quot;[^<]*<separate>((?:[^<]|<\/?[bi]>)*)<end>/g,
      '<a href="$1">$2</a>',
    )
    .replace(/<begin>[^<]*|<separate>|<end>/g, '');
}

function property(element: XmlElement, path: string): string | undefined {
  return select(element, path)[0]?.attributes['w:val'];
}
