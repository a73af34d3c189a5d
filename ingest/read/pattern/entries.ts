/** From the blocks of a document to entries: their papers, kinds, keys and parents. */

import { type EntryLink, scholarlyKinds } from '../../../graph/model/reading-list.ts';
import { unquoted } from '../citation/marked-title.ts';
import { entryKind, type KindJudgement } from '../entry/entry-kind.ts';
import { itemKey, KeyRegister } from '../entry/item-key.ts';
import { type BareMention, toMention } from '../entry/mention-links.ts';
import type { PaperMention, ReadItem } from '../entry/read-item.ts';
import { withIdentifiers } from '../entry/written-identifiers.ts';
import { linkLabel } from '../links/link-label.ts';
import { readReferences, splitReferences } from './bibliography.ts';
import { linksOf } from './content.ts';
import { attachDetails } from './details.ts';
import { noFields } from './fields.ts';
import { type JudgedRecord, judgeRecords } from './judge-records.ts';
import { wordsOf, yearOf } from './phrases.ts';
import { type Block, identifiersOf, type ListRecord, readRecords } from './records.ts';
import { leadsToPaper } from './slots.ts';

/** Entries in the order of the text. */
export function readEntries(blocks: readonly Block[], listTitle: string): ReadItem[] {
  const { records, pattern } = readRecords(blocks.flatMap(splitReferences));
  readReferences(records);
  attachDetails(records, pattern);
  const kept = judgeRecords(records, listTitle)
    .map((entry) => ({ record: entry.record, ...entryFields(entry) }))
    .filter(
      ({ record, kind, mentions }) =>
        record.block.isListed ||
        (record.text !== '' && mentions.length > 0 && (scholarlyKinds.has(kind) || record.isReference)),
    );
  const keys = keysOf(kept.map(({ record }) => record));
  const headings = new Set(kept.flatMap(({ record }) => (record.block.type === 'heading' ? [record.text] : [])));
  return kept.map(({ record, ...described }, index) => {
    const { block, owner, text } = record;
    const parent = keys.get(block.parent ?? owner?.block);
    return {
      key: keys.get(block)!,
      line: block.line,
      order: index + 1,
      section: block.section.filter((heading) => !headings.has(heading)),
      ...(parent === undefined ? {} : { parent }),
      text,
      ...described,
    };
  });
}

/** Listed blocks get their keys first, so that an equal paragraph above one does not take over its stored decision. */
function keysOf(records: readonly ListRecord[]): Map<Block | undefined, string> {
  const register = new KeyRegister();
  const ordered = records.toSorted((a, b) => Number(b.block.isListed) - Number(a.block.isListed));
  return new Map(
    ordered.map(({ block, text }) => {
      const primary = linksOf(block.content).find(
        ({ url, imageOnly }) => !imageOnly && !url.startsWith('#') && url !== '',
      );
      return [block, register.unique(itemKey(text, primary?.url ?? null))];
    }),
  );
}

function entryFields(entry: JudgedRecord): Pick<ReadItem, 'prose' | 'kind' | 'kindReason' | 'links' | 'mentions'> {
  const { record, headings, isTitled, isGuess, isAmongPapers } = entry;
  const { reading, text, owner } = record;
  const unlisted = record.details.filter(({ block }) => !block.isListed);
  const links = [record, ...unlisted].flatMap(ownLinks);
  const wordsIn = (each: ListRecord) => (each.reading.title === null && each.reading.prose === null ? [] : [each.text]);
  const prose =
    [...(isTitled ? [reading.prose ?? ''] : wordsIn(record)), ...unlisted.flatMap(wordsIn)].join(' ').trim() || null;
  const mentions = owner === null ? mentionsOf(entry) : [];
  const { authors, year, venue } = reading.first;
  const judged: KindJudgement =
    owner !== null
      ? { kind: 'other', reason: 'describes the entry above' }
      : entryKind({
          headings,
          text,
          prose,
          links,
          mention: mentions[0] ?? null,
          bibliographic: (isTitled || mentions[0]?.title === '') && (year !== null || authors.length > 0),
          isPublished: isTitled && year !== null && venue !== null,
          isTitle: isGuess,
          isAmongPapers,
        });
  return { prose, kind: judged.kind, kindReason: judged.reason, links, mentions };
}

function ownLinks({ slots, reading }: ListRecord): EntryLink[] {
  const roles = new Map(reading.first.links.map(({ url, role }) => [url, role]));
  return slots.flatMap(({ link }) =>
    link === null ? [] : [link.role === 'other' ? { ...link, role: roles.get(link.url) ?? link.role } : link],
  );
}

function mentionsOf({ record, isTitled, isGuess }: JudgedRecord): PaperMention[] {
  const { first, others } = record.reading;
  const named = isTitled ? [isGuess ? { ...first, certainty: 'guess' as const } : first, ...others] : untitled(record);
  const { written, linked } = identifiersOf(record);
  return withIdentifiers(withIdentifiers(named.map(toMention), written, true), linked, false);
}

/** No slot reads like a title: the item is called as its link is, or is known by its link, or by authors, journal and page. */
function untitled({ reading: { first, title }, block, text }: ListRecord): BareMention[] {
  if (title === null && (first.print !== undefined || first.title !== '')) return [first];
  if (!block.isListed) return [];
  const name = first.links[0]?.text ?? '';
  const isName =
    text.startsWith(name) &&
    wordsOf(name).length > 1 &&
    linkLabel(name) === null &&
    yearOf(name) === null &&
    !/^\[|^\S+$/.test(name);
  const isPaper = first.links.some(leadsToPaper);
  if (isName && !(isPaper && first.authors.length > 1)) return [{ ...first, ...noFields, title: unquoted(name) }];
  return isPaper ? [{ ...first, title: '' }] : [];
}
