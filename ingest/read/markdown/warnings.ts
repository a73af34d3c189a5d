/** Says what the reader saw and did not turn into entries. */
import type { ReadItem, SkippedItem } from '../entry/read-item.ts';
import { lostIdentifiers } from '../entry/written-identifiers.ts';
import { linkRole } from '../links/link-role.ts';
import type { Block } from '../pattern/records.ts';

const maxLines = 10;

/** @param text the source of the blocks */
export function readingWarnings(
  text: string,
  blocks: readonly Block[],
  items: readonly ReadItem[],
  skipped: readonly SkippedItem[],
): string[] {
  return [
    ...(items.length === 0 ? [noEntries(skipped.length)] : []),
    ...lostIdentifiers(text, items),
    ...unreadLinks(blocks, items),
  ];
}

function noEntries(skipped: number): string {
  if (skipped === 0)
    return 'No entries: the text has no list items, and no paragraph, heading or table row names a paper.';
  return 'No entries: no list item has text of its own (table of contents, images).';
}

function unreadLinks(blocks: readonly Block[], items: readonly ReadItem[]): string[] {
  const read = new Set(
    items.flatMap((item) => [item, ...item.mentions].flatMap(({ links }) => links.map(({ url }) => url))),
  );
  const unread = blocks
    .flatMap(({ content }) => content)
    .filter(({ link }) => link !== null && !read.has(link.url) && /^(?:paper|pdf)$/.test(linkRole(link.url, '')));
  const lines = [...new Set(unread.map(({ line }) => line))];
  if (lines.length === 0) return [];
  const much = lines.length > 2 && lines.length > items.length / 4 ? 'Much of the file was not read. ' : '';
  const more = lines.length > maxLines ? ` and ${lines.length - maxLines} more` : '';
  return [
    `${much}Links to papers without a title or an identifier were left out: line ${lines.slice(0, maxLines).join(', ')}${more}.`,
  ];
}
