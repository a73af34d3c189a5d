/** Completes the lines of a plain text list. Every line stays an entry with its own key. */
import type { PaperMention, ReadItem } from '../entry/read-item.ts';
import { identifiersIn, withIdentifiers, withoutIdentifiers } from '../entry/written-identifiers.ts';
import type { Content } from '../pattern/content.ts';
import { readEntries } from '../pattern/entries.ts';
import { wordsOf, yearOf } from '../pattern/phrases.ts';
import type { Block } from '../pattern/records.ts';

const maxLines = 6;

/** A line may have several identifiers: of its one paper, or, when it has nothing else, of a paper each. */
export function withAllIdentifiers(item: ReadItem): ReadItem {
  const found = identifiersIn(item.text);
  const [mention] = item.mentions;
  if (found.length === 0 || mention === undefined) return item;
  const isBare = wordsOf(withoutIdentifiers(item.text)).every((word) => /^(?:and|dois?|arxiv)$/i.test(word));
  const identifiers = { ...(isBare ? {} : mention.identifiers), ...found[0] };
  const first: PaperMention = isBare
    ? { title: '', authors: [], year: null, venue: null, links: mention.links.slice(0, 1), identifiers }
    : { ...mention, identifiers };
  return { ...item, mentions: withIdentifiers([first], found, !isBare) };
}

/** Reads by the list's pattern what the citation grammar cannot: records of several lines, and lines of tags and columns. */
export function withListPattern(items: readonly ReadItem[]): ReadItem[] {
  const groups = paragraphsOf(items).flatMap((group) =>
    mayBeOneRecord(group) ? [group] : group.map((item) => [item]),
  );
  const doubtful = groups.filter((group) => group.length > 1 || isTagged(group[0]!));
  const read = new Map(readEntries(doubtful.map(toBlock), '').map((entry) => [entry.line, entry]));
  return groups.flatMap((group) => {
    const [first, ...rest] = group as [ReadItem, ...ReadItem[]];
    const { mentions = [], prose = null } = read.get(first.line) ?? {};
    // Words that are left over may be another title.
    if (mentions.length !== 1 || mentions[0]!.title === '' || (rest.length > 0 && wordsOf(prose ?? '').length > 1))
      return group;
    const detail = { parent: first.key, kind: 'other', kindReason: 'describes the entry above', mentions: [] } as const;
    return [{ ...first, mentions }, ...rest.map((item) => ({ ...item, ...detail }))];
  });
}

/** Groups of consecutive lines; each line by itself unless most groups have several. */
function paragraphsOf(items: readonly ReadItem[]): ReadItem[][] {
  const groups: ReadItem[][] = [];
  items.forEach((item, at) => {
    if (items[at - 1]?.line === item.line - 1) groups.at(-1)!.push(item);
    else groups.push([item]);
  });
  const records = groups.filter(mayBeOneRecord).length;
  return records > 1 && records >= groups.length / 2 ? groups : items.map((item) => [item]);
}

function mayBeOneRecord(lines: readonly ReadItem[]): boolean {
  if (lines.length < 2 || lines.length > maxLines) return false;
  const dated = lines.filter(({ text }) => yearOf(withoutIdentifiers(text)) !== null).length;
  const linked = lines.filter(({ links }) => links.length > 0).length;
  return dated <= 1 && linked <= 1 && dated + linked > 0;
}

function isTagged({ mentions: [mention] }: ReadItem): boolean {
  return mention?.authors.length === 0 && /^[[(]|^\d{4}\s?[-–:,]|\s\|\s|\d\d[)\]]$/.test(mention.title);
}

function toBlock(lines: readonly ReadItem[]): Block {
  const content = lines.flatMap(({ text, line }): Content => {
    const run = { text, line, link: null, style: 'plain' } as const;
    return [run, { ...run, text: '\n', gap: 'wrap' }];
  });
  return { type: 'item', isListed: true, line: lines[0]!.line, section: [], caption: null, parent: null, content };
}
