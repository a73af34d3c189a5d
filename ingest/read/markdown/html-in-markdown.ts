/**
 * Lists, tables and headings that a Markdown file has as HTML, as the Markdown that they amount to. Lines stay those of the
 * file.
 */
import type { Nodes, Root, Table } from 'mdast';
import { visit } from 'unist-util-visit';
import { linksOf, textOf } from '../pattern/content.ts';
import { readContent } from './item-content.ts';
import { markupParsers } from './markup-parsers.ts';

const hasEntries = /<(?:li|tr|dt|h[1-6])[\s>]/i;

/** @param text of which the tree was made */
export function readHtmlIn({ children, ...root }: Root, text: string): Root {
  const read: Root['children'] = [];
  for (let at = 0; at < children.length; ) {
    // A blank line ends a piece of HTML, and seldom the list in it.
    const next = children.findIndex((node, place) => place >= at && node.type !== 'html');
    const end = next < 0 ? children.length : next;
    const pieces = children.slice(at, end);
    const [first, last] = [pieces[0]?.position, pieces.at(-1)?.position];
    const html = text.slice(first?.start.offset ?? 0, last?.end.offset ?? 0);
    read.push(...(hasEntries.test(html) ? asMarkdown(html, (first?.start.line ?? 1) - 1) : pieces));
    if (end < children.length) read.push(children[end]!);
    at = end + 1;
  }
  return { ...root, children: read };
}

function asMarkdown(html: string, linesBefore: number): Root['children'] {
  const { htmlFragment, toMdast } = markupParsers();
  const tree = toMdast(htmlFragment.parse(html)) as Root;
  visit(tree, (node: Nodes) => {
    if (node.position !== undefined) node.position.start.line += linesBefore;
    if (node.type === 'table') dropEmptyHead(node);
  });
  return tree.children;
}

/** A table without `<th>` gets an empty head, though its first row may name the columns. */
function dropEmptyHead(table: Table): void {
  const [head, first] = table.children.map((row) => readContent(row.children, new Map()));
  const isEmpty = head !== undefined && textOf(head) === '';
  if (isEmpty && first !== undefined && linksOf(first).length === 0) table.children.shift();
}
