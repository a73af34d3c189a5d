/** Which list items and tables hold entries, and why others do not. */
import type { List, Table, TableRow } from 'mdast';
import type { SkippedItem } from '../entry/read-item.ts';
import { linkRole } from '../links/link-role.ts';
import { isPageAnchor } from '../links/link-url.ts';
import { type Content, linksOf, textOf } from '../pattern/content.ts';
import { type Definitions, imageMark, readContent } from './item-content.ts';

/**
 * A table of contents: more than half of the items, nested ones counted, link to places on the same page, and none links
 * anywhere else. Items without a link between them ("Topics") belong to it.
 */
export function tableOfContents(list: List, definitions: Definitions): boolean {
  let items = 0;
  let anchored = 0;
  const pending: List[] = [list];
  for (let each = pending.pop(); each !== undefined; each = pending.pop()) {
    for (const item of each.children) {
      const links = linksOf(readContent(item.children, definitions));
      items++;
      if (links.some(({ url }) => !isPageAnchor(url))) return false;
      if (links.length > 0) anchored++;
      for (const child of item.children) if (child.type === 'list') pending.push(child);
    }
  }
  return anchored * 2 > items;
}

/** Why an item outside a table of contents is no entry; null when it is one. */
export function skipReason(content: Content): SkippedItem['reason'] | null {
  const beyond = content.filter(({ link }) => link === null || !isPageAnchor(link.url));
  if (/[\p{L}\p{N}]/u.test(textOf(beyond))) return null;
  if (textOf(content) !== '' && linksOf(content).some(({ url }) => isPageAnchor(url))) return 'table of contents';
  return content.some(({ text }) => text === imageMark) ? 'image only' : 'empty';
}

/** A table whose head names a column of papers, or without a head most of whose rows link to one; each of its rows is an entry. */
export function isPaperTable({ children: [head, ...rows] }: Table): boolean {
  const columns = head?.children.slice(0, 3).map((cell) => textOf(readContent([cell], new Map()))) ?? [];
  if (columns.every((name) => name === '')) return rows.filter(hasPaper).length > rows.length / 2;
  return columns.some((name) =>
    /^\W*(?:papers?|titles?|paper titles?|publications?|references?|articles?|titel|titre|título|论文|标题|题目|題名|タイトル)\W*$/iu.test(
      name,
    ),
  );
}

function hasPaper(row: TableRow): boolean {
  return readContent(row.children, new Map()).some(
    ({ link, text }) => link !== null && /^(?:paper|pdf)$/.test(linkRole(link.url, text)),
  );
}
