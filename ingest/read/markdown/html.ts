/**
 * Reads a page of links as the Markdown list that it amounts to, so that a page and a README of the same list give the same
 * entries. Navigation, headers and
 * footers are left out.
 */
import type { Element, ElementContent, Nodes as HtmlNodes, Root as HtmlRoot } from 'hast';
import type { ListItem, Nodes, Root } from 'mdast';
import { StemmaError } from '../../../graph/model/errors.ts';
import { titleOfName } from '../entry/bibliographic-item.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import { refuseDenseMarkup } from '../entry/list-text.ts';
import type { ReadListResult } from '../entry/read-item.ts';
import { cellEnd } from './item-content.ts';
import { readMarkdownTree } from './markdown.ts';
import { markupParsers } from './markup-parsers.ts';

const left = new Set(
  'nav header footer aside button head script style noscript template svg iframe select textarea'.split(' '),
);

/** Elements that say something without having anything inside. */
const alone = new Set('img br hr wbr input'.split(' '));
/** Stands in links without words; `tidy` drops it. */
const invisible = '\u200B';

/**
 * @param options.name file name or address, for messages, and the title of a page without one
 * @throws StemmaError `bad-input` for what is no text, or for a page that is nested absurdly deep
 */
export function readHtmlList(html: string, options: { readonly name: string }): ReadListResult {
  const { name } = options;
  const source = checkBibliographyText(html, name);
  refuseDenseMarkup(source, name);
  const { title, tree } = toTree(source, name);
  for (const node of nodesOf(tree)) if (node.type === 'heading') node.depth = Math.min(node.depth + 1, 6) as 2;
  const isListed = nodesOf(tree).some((node) => node.type === 'listItem' && hasLink(node));
  const list = readMarkdownTree(() => (isListed ? tree : withItems(tree)), name, source);
  return { ...list, title: title || titleOfName(name) };
}

function toTree(html: string, name: string): { readonly title: string; readonly tree: Root } {
  try {
    const { html: parser, toMdast } = markupParsers();
    const page = parser.parse(html);
    const tree = toMdast({ ...page, children: page.children.flatMap(listed) }, { document: true }) as Root;
    return { title: titleIn(page), tree };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new StemmaError('bad-input', `${name} is nested too deeply to be read`, { cause: error });
  }
}

/** The page's own words: without navigation, with tables and definitions as lists. */
function listed<T extends HtmlNodes>(node: T): T[] {
  if (node.type !== 'element') return [node];
  if (left.has(node.tagName)) return [];
  const inside: Element = { ...node, children: withoutGaps(node.children.flatMap(listed)) };
  if (node.tagName === 'table') return [asList(inside, rowsOf(inside))] as Element[] as T[];
  if (node.tagName === 'dl') return [asList(inside, definitionsOf(inside))] as Element[] as T[];
  return [inside] as Element[] as T[];
}

/**
 * Drops what shows nothing. The conversion looks behind each element for the next one that shows something, so a page of
 * nothing but empty elements would cost the square of its length.
 */
function withoutGaps(nodes: readonly ElementContent[]): ElementContent[] {
  const kept: ElementContent[] = [];
  for (const node of nodes) {
    if (node.type === 'comment') continue;
    const isGap = node.type === 'text' && node.value.trim() === '';
    const before = kept.at(-1);
    if (isGap && before?.type === 'text') before.value += ' ';
    else if (node.type !== 'element' || node.children.length > 0 || alone.has(node.tagName)) kept.push(node);
    else if (node.properties.href !== undefined) kept.push({ ...node, children: [text(invisible)] });
  }
  return kept;
}

function asList(of: Element, children: Element[]): Element {
  return { ...of, tagName: 'ul', properties: {}, children };
}

/** Each row with a cell that is no heading, its cells parted by commas. */
function rowsOf(table: Element): Element[] {
  return elementsOf(table, 'tr').flatMap((row) => {
    const cells = row.children.filter((cell): cell is Element => cell.type === 'element');
    if (!cells.some(({ tagName }) => tagName === 'td')) return [];
    const filled = cells.filter(({ children }) => children.length > 0);
    return [
      asItem(
        row,
        filled.flatMap((cell, at) => (at === 0 ? cell.children : [text(`,${cellEnd} `), ...cell.children])),
      ),
    ];
  });
}

/** Each term with what stands behind it. */
function definitionsOf(list: Element): Element[] {
  const items: Element[] = [];
  for (const child of elementsOf(list, 'dt', 'dd')) {
    const term = items.at(-1);
    if (child.tagName === 'dd' && term !== undefined) term.children.push(text(' - '), ...child.children);
    else items.push(asItem(child, [...child.children]));
  }
  return items;
}

function asItem(of: Element, children: ElementContent[]): Element {
  return { ...of, tagName: 'li', properties: {}, children };
}

function text(value: string): ElementContent {
  return { type: 'text', value };
}

/** Elements of these names, those inside of them left out. */
function elementsOf(node: Element, ...names: readonly string[]): Element[] {
  return node.children.flatMap((child) => {
    if (child.type !== 'element') return [];
    return names.includes(child.tagName) ? [child] : elementsOf(child, ...names);
  });
}

function titleIn(page: HtmlRoot): string {
  const title = page.children.flatMap((node) => (node.type === 'element' ? elementsOf(node, 'title') : []))[0];
  const words = title?.children.map((child) => (child.type === 'text' ? child.value : '')).join('') ?? '';
  return words.replace(/\s+/g, ' ').trim();
}

function nodesOf(tree: Nodes): Nodes[] {
  return [tree, ...('children' in tree ? tree.children.flatMap(nodesOf) : [])];
}

function hasLink(node: Nodes): boolean {
  return nodesOf(node).some((each) => each.type === 'link' && !each.url.startsWith('#'));
}

/** Paragraphs with links as the items of lists, headings between them as they are. */
function withItems(tree: Root): Root {
  const children = tree.children.flatMap((node): Root['children'] => {
    if (node.type !== 'paragraph') return [node];
    const item: ListItem = { type: 'listItem', children: [node], position: node.position };
    return hasLink(node) ? [{ type: 'list', children: [item], position: node.position }] : [node];
  });
  return { ...tree, children };
}
