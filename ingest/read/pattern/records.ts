/**
 * Turns the blocks of a document into records. A paragraph with a paper on each line is several records.
 */

import type { Identifiers } from '../../../graph/model/identifiers.ts';
import { identifiersIn } from '../entry/written-identifiers.ts';
import { linkIdentifiers } from '../links/link-identifiers.ts';
import { type Content, textOf } from './content.ts';
import { ListPattern, type SlotRecord } from './list-pattern.ts';
import { type RecordReading, readRecord } from './mentions.ts';
import { isOpenEnded, isSentence, wordsOf } from './phrases.ts';
import { leadsToPaper, type Slot, slotsOf } from './slots.ts';

export interface Block {
  readonly type: 'item' | 'row' | 'paragraph' | 'heading';
  /** An entry whatever it says: a list item, or a row of a table of papers. Other blocks must name a work. */
  readonly isListed: boolean;
  readonly line: number;
  readonly section: readonly string[];
  /** A line of italics or bold directly above its list, which works like a heading. */
  readonly caption: string | null;
  /** The item that it is nested in. */
  readonly parent: Block | null;
  readonly content: Content;
  /** The header of its table. */
  readonly columns?: readonly string[];
}

export interface ListRecord extends SlotRecord {
  readonly block: Block;
  readonly text: string;
  /** What its own text says. */
  own: RecordReading;
  /** The same with what its details add. */
  reading: RecordReading;
  /** The record that this one describes. */
  owner: ListRecord | null;
  readonly details: ListRecord[];
  /** Most records of its section are printed references. */
  isInBibliography?: boolean;
  /** It was read as a printed reference. */
  isReference?: boolean;
}

/** Scores of titles; see `titleScore`. */
export const likelyTitle = 2;

export function readRecords(blocks: readonly Block[]): { records: ListRecord[]; pattern: ListPattern } {
  const slotted = blocks.map(toSlotRecord);
  const pattern = new ListPattern(slotted);
  const records = blocks.flatMap((block, at) => recordsOf(block, slotted[at]!, pattern));
  return { records, pattern };
}

function toSlotRecord({ content, type, parent, columns }: Block): SlotRecord {
  const shape = [type, parent === null, columns].join();
  return { slots: slotsOf(content), shape, ...(columns === undefined ? {} : { columns }) };
}

function recordsOf(block: Block, whole: SlotRecord, pattern: ListPattern): ListRecord[] {
  const starts = paperStarts(whole, pattern);
  if (starts.length === 1) return [toRecord(block, whole, readRecord(whole, pattern))];
  const parts = starts.map((start, at) => ({ ...whole, slots: whole.slots.slice(start, starts[at + 1]) }));
  const readings = parts.map((part) => readRecord(part, pattern));
  const cited = readings.filter(
    ({ first }) =>
      first.links.length > 0 ||
      (first.authors.length > 0 && first.year !== null) ||
      identifiersIn(first.text).length > 0,
  );
  if (cited.length < parts.length * 0.7) return [toRecord(block, whole, readRecord(whole, pattern))];
  if (block.type !== 'paragraph') {
    const others = readings.flatMap((each) => [each.first, ...each.others]).slice(1);
    return [toRecord(block, whole, { ...readings[0]!, others })];
  }
  return parts.map((part, at) => {
    const content = block.content.slice(part.slots[0]!.run, parts[at + 1]?.slots[0]?.run);
    return toRecord({ ...block, content, line: content[0]!.line }, part, readings[at]!);
  });
}

function toRecord(block: Block, slotted: SlotRecord, reading: RecordReading): ListRecord {
  return { ...slotted, block, text: textOf(block.content), own: reading, reading, owner: null, details: [] };
}

/** Indexes of the slots at which a paper begins: the lines that have their title marked as the block's best one is. */
function paperStarts(record: SlotRecord, pattern: ListPattern): number[] {
  const { slots } = record;
  const lines = slots.flatMap(({ mark, run }, at) =>
    mark !== 'gap' && (at === 0 || (slots[at - 1]!.mark === 'gap' && slots[at - 1]!.run !== run)) ? [at] : [],
  );
  const main = lines.length < 2 ? undefined : slots[pattern.title(record)?.at ?? -1];
  if (main === undefined) return [0];
  const titled = lines.flatMap((start, at) => {
    const title = pattern.title({ ...record, slots: slots.slice(start, lines[at + 1]) });
    if (title === null) return [];
    const { mark, column, link } = slots[start + title.at]!;
    return mark === main.mark &&
      column === main.column &&
      title.score >= (link === null || leadsToPaper(link) ? 1 : likelyTitle) &&
      title.weight >= likelyTitle
      ? [at]
      : [];
  });
  // Where the block ends with a title, what precedes each title belongs to it.
  const isTitleLast = titled.at(-1) === lines.length - 1 && titled[0]! > 0;
  return [0, ...titled.slice(1).map((at, before) => lines[isTitleLast ? titled[before]! + 1 : at]!)];
}

export function titleSlot({ slots, reading }: ListRecord): Slot | undefined {
  return slots[reading.title?.at ?? -1];
}

/** Has a link to a paper, or an identifier. */
export function isLocated({ reading: { first }, text }: ListRecord): boolean {
  return first.links.some(leadsToPaper) || identifiersIn(text).length > 0;
}

/** The title is part of a sentence: "Discussed in [the weekly letter](…)". */
export function isInSentence({ slots, text, reading: { title, first } }: ListRecord): boolean {
  const lead = textOf(slots.slice(0, title?.at ?? 0));
  return isOpenEnded(lead) || (wordsOf(lead).length > 3 && first.authors.length === 0 && isSentence(text));
}

export function scoreOf({ reading }: ListRecord): number {
  return reading.title?.score ?? Number.NEGATIVE_INFINITY;
}

/** Of a record and its details. A link to code has the identifier of the code. */
export function identifiersOf(record: ListRecord): Record<'written' | 'linked', Identifiers[]> {
  const slotsIn = (each: ListRecord): ListRecord['slots'] => [...each.slots, ...each.details.flatMap(slotsIn)];
  const slots = slotsIn(record);
  const linked = slots.flatMap(({ link }) =>
    link === null || link.role === 'code' ? [] : [linkIdentifiers(link.url).identifiers],
  );
  return {
    written: slots.flatMap((slot) =>
      slot.link !== null && /^http/.test(slot.text) ? [] : identifiersIn(textOf([slot])),
    ),
    linked: linked.filter((each) => Object.keys(each).length > 0),
  };
}
