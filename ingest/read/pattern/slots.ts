/** Splits a block into slots: the pieces of text between changes of markup, line breaks, cells, bars and quotes. */

import type { EntryLink } from '../../../graph/model/reading-list.ts';
import { linkRole } from '../links/link-role.ts';
import { isReadable } from '../links/link-url.ts';
import { type Content, hasWords, type Style, type TextRun, textOf, tidy } from './content.ts';
import { withoutNoteSyntax } from './note-syntax.ts';
import { isOpenEnded, isPublication, peopleIn, wordsOf } from './phrases.ts';

export interface Slot {
  /** As written, with its punctuation and white space. */
  readonly text: string;
  /** A `gap` ends a line or a cell. */
  readonly mark: Style | 'link' | 'quote' | 'gap';
  /** Null also for a link that leads nowhere. */
  readonly link: EntryLink | null;
  /** Of a table, from 0. */
  readonly column: number;
  /** Index of the run that it begins in. */
  readonly run: number;
}

const separators =
  /(\s\|+\s|https?:\/\/[^\s<>]+|«[^«»]{2,300}»|„[^„“]{2,300}“|《[^《》]{1,300}》|["“][^"“”]{2,300}["”])/;

export function slotsOf(content: Content): Slot[] {
  return joinFlowing(byMarkup(content)).flatMap(bySeparators);
}

function byMarkup(content: Content): Slot[] {
  const slots: Slot[] = [];
  let column = 0;
  for (let run = 0, end = 1; run < content.length; run = end++) {
    const first = content[run]!;
    const mark = markOf(content, run);
    while (end < content.length && markOf(content, end) === mark && content[end]!.link === first.link) end++;
    const runs = content.slice(run, end);
    const written = runs.map((each) => (each.gap === 'tag' ? '' : each.text)).join('');
    const text = mark === 'link' ? written : withoutNoteSyntax(written);
    const link = mark === 'link' ? linkOf(runs, slots.at(-1)?.text ?? '') : null;
    if (text !== '' || link !== null || mark === 'gap') slots.push({ text, mark, link, column, run });
    column += runs.filter(({ gap }) => gap === 'cell').length;
  }
  return slots;
}

function markOf(content: Content, at: number): Slot['mark'] {
  const { link, gap, style } = content[at]!;
  if (link !== null && gap !== 'cell') return 'link';
  const isLineEnd = gap === 'wrap' && style === 'plain' && !isWrapped(content[at - 1], content[at + 1]);
  return gap === 'cell' || gap === 'break' || isLineEnd ? 'gap' : style;
}

/** Whether a line end in the source falls in the middle of a phrase. */
function isWrapped(before: TextRun | undefined, after: TextRun | undefined): boolean {
  if (before === undefined || after === undefined) return false;
  if (isOpenEnded(before.text)) return true;
  if ([before, after].some(({ link, style }) => link !== null || style !== 'plain')) return false;
  if (/^\s*(?!by\s)\p{Ll}+[\s.,]/u.test(after.text)) return true;
  if (!/[\p{L},:-]\s*$/u.test(before.text) || /^\s*(?:[^\p{L}\s]|\S+:\s)/u.test(after.text)) return false;
  return before.text.length > 50 && peopleIn(after.text) === null && !isPublication(after.text);
}

/** A badge counts only when it leads to a paper or a talk. */
function linkOf(runs: Content, before: string): EntryLink | null {
  const { url, imageOnly } = runs[0]!.link!;
  if (!isReadable(url)) return null;
  const text = textOf(runs);
  const link = { url, text, role: linkRole(url, text, { before: before.slice(-40) }) };
  return imageOnly && !leadsToPaper(link) && link.role !== 'talk' ? null : link;
}

export function leadsToPaper(link: EntryLink | null): boolean {
  return link?.role === 'paper' || link?.role === 'pdf';
}

/** Emphasis inside a phrase delimits nothing: "The genome of *E. coli* K-12", "**SSD**: Single Shot Detector". */
function joinFlowing(slots: readonly Slot[]): Slot[] {
  const joined: Slot[] = [];
  slots.forEach((slot, at) => {
    const last = joined.at(-1);
    const mark = flows(plainText(last), slot, plainText(slots[at + 1])) ? 'plain' : slot.mark;
    if (mark !== 'link' && last?.mark === mark) joined[joined.length - 1] = { ...last, text: last.text + slot.text };
    else joined.push({ ...slot, mark });
  });
  return joined;
}

function plainText(slot: Slot | undefined): string {
  return slot?.mark === 'plain' ? slot.text : '';
}

function flows(lead: string, { text, mark }: Slot, after: string): boolean {
  if (mark === 'link' || mark === 'gap' || mark === 'plain') return false;
  const before = lead.slice(-40);
  // The quotes around it delimit it already.
  if (/(?:^|\s)["“]$/.test(before) && /^[.,]?["”]/.test(after)) return true;
  const words = wordsOf(text).length;
  if (words > 3 || !/^[\p{L}\d]/u.test(text) || isPublication(text)) return false;
  if (/\p{L}-?$/u.test(before) || isOpenEnded(before)) return true;
  if (/^,\s\p{Lu}/u.test(after) && /,\s$/.test(before)) return peopleIn(text) !== null;
  if (!/[\p{L}\d]$/u.test(text)) return false;
  if (/\p{L}\s$/u.test(before)) return /^[\s:-]*\p{L}/u.test(after);
  return words < 3 && (/^-?\p{Ll}|^\s(?!by\b|in\b)\p{Ll}+\s/u.test(after) || (words === 1 && /^:\s[^:]+$/.test(after)));
}

function bySeparators(slot: Slot): Slot[] {
  if (slot.mark !== 'plain') return [slot];
  const slots: Slot[] = [];
  const parts = slot.text.split(separators);
  parts.forEach((text, at) => {
    const last = slots.at(-1);
    const mark = at % 2 === 0 ? 'plain' : separatorMark(parts[at - 1]!, text, parts[at + 1]!);
    const url = mark === 'link' ? tidy(text).replace(/[.,;)\]]+$/, '') : '';
    const link = url === '' ? null : { url, text: url, role: linkRole(url, url) };
    if (mark === 'plain' && last?.mark === 'plain') slots[slots.length - 1] = { ...last, text: last.text + text };
    else if (text !== '') slots.push({ ...slot, text, mark, link });
  });
  return slots;
}

/** Quotes inside a title delimit nothing: 'How the "Rules" Have Changed'. */
function separatorMark(before: string, text: string, after: string): Slot['mark'] {
  if (text.startsWith('http')) return 'link';
  if (!hasWords(text)) return 'gap';
  const opens = !/(?:^|\s)(?:\p{Ll}+|The|An?|On|\S+['’]s)\s$/u.test(before.slice(-30));
  const closes =
    /[.,]["”]$/.test(text) || /^\s*(?:$|[.,;([]|[-–—]\s|(?:[Ii]n|by)\s)/.test(after) || isPublication(after);
  return text.startsWith('《') || (opens && closes) ? 'quote' : 'plain';
}
