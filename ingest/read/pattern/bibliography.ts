/**
 * Finds the printed references among the records of a document and reads each as a whole. Markup does not delimit their
 * titles as it does in a list: italics are a book, a journal or a species.
 */
import { hasDate, opensWithAuthors, ReferenceReader, withoutLabel } from '../citation/reference-reader.ts';
import type { CitationReading } from '../entry/read-item.ts';
import { type Content, textOf } from './content.ts';
import { withFields } from './fields.ts';
import { isPublication, isSentence, peopleIn, wordsOf } from './phrases.ts';
import { type Block, type ListRecord, likelyTitle, scoreOf, titleSlot } from './records.ts';

const heading =
  /\b(?:references|bibliogra\w+|works cited|literature cited|literatur(?:verzeichnis)?|referencias)\b|références|参考文献/i;
const maxLength = 1500;
/** Share of a section's records that open with authors and have a date, from which it is a bibliography. */
const minShare = 0.5;

export function looksLikeReference(text: string): boolean {
  return text.length < maxLength && hasDate(text) && opensWithAuthors(withoutLabel(text));
}

/** Splits a paragraph that has a reference on each of its lines. */
export function splitReferences(block: Block): Block[] {
  const { content, type } = block;
  if (type !== 'paragraph') return [block];
  const lines = content.flatMap(({ gap }, at) => (at === 0 || gap === 'wrap' || gap === 'break' ? [at] : []));
  const textAt = (at: number) => textOf(content.slice(lines[at], lines[at + 1]));
  const filled = lines.flatMap((start, at) => (textAt(at) === '' ? [] : [{ start, text: textAt(at) }]));
  if (filled.length < 2) return [block];
  const starts = filled.filter(({ text }) => looksLikeReference(text));
  if (starts.length < filled.length * 0.7) return [block];
  const cuts = [
    0,
    ...filled.slice(1).flatMap((line) => (starts.includes(line) || hasDate(line.text) ? line.start : [])),
  ];
  return cuts.map((cut, at) => {
    const part = content.slice(cut, cuts[at + 1]);
    return { ...block, content: part, line: part.find(({ gap }) => gap === undefined)?.line ?? block.line };
  });
}

/** Gives the records that are printed references their reading, and marks them. */
export function readReferences(records: readonly ListRecord[]): void {
  const candidates = records.filter(isOnePiece);
  const opening = new Set(candidates.filter(({ text }) => looksLikeReference(text)));
  const shares = new Map<string, { all: number; references: number }>();
  for (const record of candidates) {
    const { all, references } = shares.get(groupOf(record)) ?? { all: 0, references: 0 };
    shares.set(groupOf(record), { all: all + 1, references: references + Number(opening.has(record)) });
  }
  const reader = new ReferenceReader();
  for (const record of candidates) {
    const { all, references } = shares.get(groupOf(record))!;
    const isNamed = heading.test(record.block.section.at(-1) ?? '');
    record.isInBibliography = isNamed
      ? references >= all * (minShare / 2)
      : references > 1 && references >= all * minShare;
    const isExpected = record.isInBibliography && record.text.length < maxLength && hasDate(record.text);
    if (!opening.has(record) && !isExpected) continue;
    const { readings, text } = reader.read(withoutLabel(printedText(record)), italicsOf(record.block.content));
    const [reading, ...alternatives] = readings as [CitationReading, ...CitationReading[]];
    if (isReference(reading, record, opening.has(record))) setReading(record, { ...reading, text, alternatives });
  }
}

/** No heading, and no row of a table, unless it has just a number and a text: Word lays out numbered references so. */
function isOnePiece({ block, text, slots }: ListRecord): boolean {
  const cells = slots.at(-1)?.column ?? 0;
  return block.type !== 'heading' && text !== '' && (cells === 0 || (cells === 1 && withoutLabel(text) !== text));
}

function groupOf({ block }: ListRecord): string {
  return [block.parent?.line, ...block.section].join('\n');
}

/** Without the labels of links at its end: "[pdf] [code]". */
function printedText({ slots }: ListRecord): string {
  const last = slots.findLastIndex(({ mark, text }) => mark !== 'link' && /[\p{L}\d]/u.test(text));
  const isLabel = (text: string, at: number) =>
    at > last && wordsOf(text).length < 4 && !/\d/.test(text) && !(at === last + 1 && text === '. ');
  return textOf(slots.filter(({ text }, at) => !isLabel(text, at))).replace(/(?<![\s[(|])[\s[(|]+$/, '');
}

function italicsOf(content: Content): string[] {
  const parts: Content[number][][] = [];
  content.forEach((run, at) => {
    if (run.style !== 'italic') return;
    if (content[at - 1]?.style === 'italic') parts.at(-1)!.push(run);
    else parts.push([run]);
  });
  return parts.map(textOf);
}

function isReference({ title, authors, print, certainty }: CitationReading, record: ListRecord, hasAuthors: boolean) {
  if (title === '') return authors.length > 0 && print !== undefined && scoreOf(record) < likelyTitle;
  // Authors and a venue are the details of a title above them.
  if (isPublication(title) || peopleIn(title)?.isSure) return false;
  if (hasAuthors)
    return authors.length > 0 && (record.isInBibliography || (certainty !== 'guess' && !isSentence(title)));
  // An organization, or a work without authors. Notes between the references are sentences.
  return (authors.length > 0 || certainty !== 'guess') && !isSentence(title) && wordsOf(title).length < 30;
}

/** A title that a link or bold print marks stays as the list's pattern read it, and only gains fields. */
function setReading(
  record: ListRecord,
  read: CitationReading & { readonly text: string; readonly alternatives: readonly CitationReading[] },
): void {
  const { own } = record;
  const mark = titleSlot(record)?.mark;
  const isByline = record.text.startsWith(own.first.title) && read.authors[0]?.endsWith(own.first.title) === true;
  const isSame = own.first.title === read.title;
  if (mark === 'link' || (mark === 'bold' && !isByline) || (own.others.length > 0 && !isSame)) {
    if (!isSame) return;
    record.own = { ...own, first: { ...withFields(own.first, read), ...(read.print && { print: read.print }) } };
    record.reading = record.own;
    return;
  }
  const first = { ...withFields(read, isSame ? own.first : read), links: own.first.links };
  const hasNote = isSame && own.prose !== null && isSentence(own.prose);
  const title = own.title ?? {
    reading: read,
    before: '',
    after: '',
    at: 0,
    position: 'reference',
    weight: 0,
    score: 0,
  };
  record.own = {
    title: { ...title, isCitation: true, score: Math.max(title.score, 2.4) },
    first,
    others: own.others,
    prose: hasNote || (isSame && record.block.isListed && !record.isInBibliography) ? own.prose : null,
  };
  record.reading = record.own;
  record.isReference = true;
}
