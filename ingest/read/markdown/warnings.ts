/** Says what the reader saw and did not turn into entries. */

import { someOf } from '../../../graph/model/phrasing.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { hasDate, opensWithAuthors, withoutLabel } from '../citation/reference-reader.ts';
import { shortened } from '../entry/bibliographic-item.ts';
import type { ReadItem, SkippedItem } from '../entry/read-item.ts';
import { lostIdentifiers } from '../entry/written-identifiers.ts';
import { linkRole } from '../links/link-role.ts';
import { looksLikeReference } from '../pattern/bibliography.ts';
import { textOf } from '../pattern/content.ts';
import { isSentence } from '../pattern/phrases.ts';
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
    ...pastedBibtex(blocks),
    ...unreadLinks(blocks, items),
    ...shortened(unreadReferences(blocks, items)),
  ];
}

function noEntries(skipped: number): string {
  if (skipped === 0)
    return 'No entries: the text has no list items, and no paragraph, heading or table row names a paper.';
  return 'No entries: no list item has text of its own (table of contents, images).';
}

function pastedBibtex(blocks: readonly Block[]): string[] {
  const [first, second] = blocks.filter(({ content }) => /^@[a-z]+\{[^\s,]+,/i.test(textOf(content)));
  if (second === undefined) return [];
  return [`Line ${first!.line} begins BibTeX entries, which are misread as paragraphs. Save them in a .bib file.`];
}

/** Paragraphs that open with authors and have a date. Next to a reference that was read, one of the two is enough. */
function unreadReferences(blocks: readonly Block[], items: readonly ReadItem[]): string[] {
  const read = new Map(items.map((item) => [item.line, item]));
  // The line below a title can hold its authors and year.
  const details = new Set(blocks.flatMap(({ line }, at) => (read.has(blocks[at - 1]?.line ?? 0) ? line : [])));
  const isReference = (block: Block | undefined) =>
    block?.type === 'paragraph' && looksLikeReference(read.get(block.line)?.text ?? '');
  return blocks.flatMap(({ type, line, content }, at) => {
    if (type !== 'paragraph' || content.some((run) => read.has(run.line)) || read.has(line)) return [];
    const text = textOf(content);
    const isAmong = isReference(blocks[at - 1]) || isReference(blocks[at + 1]);
    const isLike = isAmong
      ? opensWithAuthors(withoutLabel(text)) || (hasDate(text) && !isSentence(text))
      : looksLikeReference(text) && !details.has(line);
    return isLike ? `Line ${line} looks like a reference but was not read as one: "${shorten(text, 80)}"` : [];
  });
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
  return [`${much}Links to papers without a title or an identifier were left out: line ${someOf(lines, maxLines)}.`];
}
