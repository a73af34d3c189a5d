/**
 * Reads a reading list in Markdown through its syntax tree (remark with GitHub's extensions). The walk collects the blocks
 * that may name papers: list items, table rows, paragraphs and headings. `../pattern` finds the papers in them.
 */

import type { Heading, List, ListItem, Nodes, Root, Table } from 'mdast';
import { StemmaError } from '../../../graph/model/errors.ts';
import { titleOfName } from '../entry/bibliographic-item.ts';
import { withPlainMarkers } from '../entry/invisible.ts';
import { checkListText, longestList } from '../entry/list-text.ts';
import type { ReadListResult, SkippedItem } from '../entry/read-item.ts';
import { linksOf, textOf } from '../pattern/content.ts';
import { readEntries } from '../pattern/entries.ts';
import type { Block } from '../pattern/records.ts';
import { readHtmlIn } from './html-in-markdown.ts';
import { cellEnd, type Definitions, readContent } from './item-content.ts';
import { markupParsers } from './markup-parsers.ts';
import { isPaperTable, skipReason, tableOfContents } from './table-of-contents.ts';
import { readingWarnings } from './warnings.ts';

/**
 * @param text the file's text
 * @param options.name file name or URL for messages, and the title of a list without a first-level heading
 * @param options.limit most characters accepted
 * @throws StemmaError `bad-input` for what is no text or is nested absurdly deep, `too-large` beyond the limit
 */
export function readMarkdownList(
  text: string,
  options: { readonly name: string; readonly limit?: number },
): ReadListResult {
  const { name, limit = longestList } = options;
  const clean = checkListText(text.length > limit ? text : withPlainMarkers(text), name, limit);
  return readMarkdownTree(() => readHtmlIn(markupParsers().markdown.parse(clean), clean), name, clean);
}

/** The same from a syntax tree, whatever `source` it is made of. */
export function readMarkdownTree(makeTree: () => Root, name: string, source: string): ReadListResult {
  try {
    return new MarkdownWalk(makeTree(), name).result(source);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new StemmaError('bad-input', `${name} is nested too deeply to be read`, {
      hint: 'Flatten its lists and quotations.',
      cause: error,
    });
  }
}

/** One pass over the tree; holds what is known at the place where it stands. */
class MarkdownWalk {
  readonly #root: Root;
  readonly #definitions: Map<string, string>;
  readonly #title: string;
  /** Whether the first first-level heading is the document's title and so no section. */
  readonly #titleLine: number;
  readonly #blocks: Block[] = [];
  readonly #skipped: SkippedItem[] = [];
  #headings: { readonly depth: number; readonly text: string }[] = [];

  constructor(root: Root, name: string) {
    this.#root = root;
    this.#definitions = collectDefinitions(root);
    const tops = root.children.filter((node) => node.type === 'heading' && node.depth === 1);
    const top = tops[0];
    const text = top === undefined ? '' : textOf(readContent([top], this.#definitions));
    this.#title = text === '' ? titleOfName(name) : text;
    this.#titleLine = tops.length === 1 && text !== '' ? lineOf(top!) : 0;
  }

  result(source: string): ReadListResult {
    this.#walk(this.#root.children, null, null);
    const items = readEntries(this.#blocks, this.#title);
    return {
      title: this.#title,
      items,
      skipped: this.#skipped,
      warnings: readingWarnings(source, this.#blocks, items, this.#skipped),
    };
  }

  /** @param isInItem the text of these nodes is already that of a list item */
  #walk(nodes: readonly Nodes[], parent: Block | null, caption: string | null, isInItem = false): void {
    nodes.forEach((node, index) => {
      if (node.type === 'heading') this.#readHeading(node, isInItem);
      else if (node.type === 'list')
        this.#readList(node, parent, captionOf(nodes[index - 1], this.#definitions) ?? caption);
      else if (node.type === 'table') this.#readTable(node, parent, caption);
      else if (node.type === 'paragraph' || node.type === 'html') {
        if (!isInItem) this.#add(node, [node], { type: 'paragraph', isListed: false, parent, caption });
      } else if ('children' in node) this.#walk(node.children, parent, caption, isInItem);
    });
  }

  #readHeading(heading: Heading, isInItem: boolean): void {
    if (lineOf(heading) === this.#titleLine) return;
    const text = textOf(readContent([heading], this.#definitions));
    this.#headings = this.#headings.filter(({ depth }) => depth < heading.depth);
    if (text === '') return;
    if (!isInItem) this.#add(heading, [heading], { type: 'heading', isListed: false, parent: null, caption: null });
    this.#headings.push({ depth: heading.depth, text });
  }

  #readList(list: List, parent: Block | null, caption: string | null): void {
    if (tableOfContents(list, this.#definitions)) {
      for (const item of list.children) this.#skip(item, 'table of contents');
      return;
    }
    for (const item of list.children) this.#readItem(item, parent, caption);
  }

  #readTable(table: Table, parent: Block | null, caption: string | null): void {
    const columns = (table.children[0]?.children ?? []).map((cell) => textOf(readContent([cell], this.#definitions)));
    const isOfPapers = isPaperTable(table);
    table.children.forEach((row, index) => {
      const first = row.children.findIndex(({ children }) => children.length > 0);
      const cells = row.children.flatMap(({ children }, at): Nodes[] => {
        const value = at > first && children.length > 0 ? `,${cellEnd} ` : cellEnd;
        return at === 0 ? children : [{ type: 'text', value }, ...children];
      });
      // A table without a header has its first paper there.
      this.#add(row, cells, {
        type: 'row',
        isListed: isOfPapers && index > 0,
        parent,
        caption,
        ...(index > 0 ? { columns } : {}),
      });
    });
  }

  #readItem(item: ListItem, parent: Block | null, caption: string | null): void {
    const block = this.#add(item, item.children, { type: 'item', isListed: true, parent, caption });
    // A heading inside an item holds for its nested items only.
    const outer = this.#headings;
    this.#walk(item.children, block.isListed ? block : parent, caption, true);
    this.#headings = outer;
  }

  /** A block without words is no entry by itself, but its badges may lead to a paper. */
  #add(node: Nodes, inside: readonly Nodes[], place: Omit<Block, 'line' | 'section' | 'content'>): Block {
    const content = readContent(inside, this.#definitions);
    const reason = skipReason(content);
    const line = lineOf(node) || (content.at(-1)?.line ?? 1);
    if (reason !== null && place.isListed) this.#skipped.push({ line, text: textOf(content), reason });
    const section = this.#headings.map(({ text }) => text);
    const block = { ...place, isListed: place.isListed && reason === null, line, section, content };
    if (reason === null || (reason !== 'table of contents' && linksOf(content).length > 0)) this.#blocks.push(block);
    return block;
  }

  #skip(item: ListItem, reason: SkippedItem['reason']): void {
    this.#skipped.push({
      line: lineOf(item),
      text: textOf(readContent(item.children, this.#definitions)),
      reason,
    });
    for (const child of item.children) {
      if (child.type === 'list') for (const nested of child.children) this.#skip(nested, reason);
    }
  }
}

/** The text of a paragraph that is all italics or bold, which lists use as a small heading. */
function captionOf(node: Nodes | undefined, definitions: Definitions): string | null {
  if (node?.type !== 'paragraph' || node.children.length !== 1) return null;
  const only = node.children[0]!;
  return only.type === 'emphasis' || only.type === 'strong' ? textOf(readContent([only], definitions)) : null;
}

function collectDefinitions(root: Root): Map<string, string> {
  const definitions = new Map<string, string>();
  const pending: Nodes[] = [root];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (node.type === 'definition' && !definitions.has(node.identifier)) definitions.set(node.identifier, node.url);
    if ('children' in node) for (let at = node.children.length - 1; at >= 0; at--) pending.push(node.children[at]!);
  }
  return definitions;
}

function lineOf(node: Nodes): number {
  return node.position?.start.line ?? 0;
}
