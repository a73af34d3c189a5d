/** Decides which records name a work: by their own links and fields, else by the records that are written like them. */

import { groupBy } from '../../../graph/model/group-by.ts';
import { scholarlyKinds } from '../../../graph/model/reading-list.ts';
import { sectionKind } from '../entry/section-kind.ts';
import { linksOf } from './content.ts';
import { detach } from './details.ts';
import { isOpenEnded, isTitleCase, wordsOf } from './phrases.ts';
import { areTitles, isRemark, isTitleAlone } from './plain-title.ts';
import { type Block, isInSentence, isLocated, type ListRecord, likelyTitle, scoreOf, titleSlot } from './records.ts';
import { titleField } from './slot-title.ts';
import { leadsToPaper } from './slots.ts';

export interface JudgedRecord {
  readonly record: ListRecord;
  readonly headings: readonly string[];
  /** It is written as the list writes its papers. */
  readonly isAmongPapers: boolean;
  /** Its best slot is taken for a title. */
  isTitled: boolean;
  /** Nothing but its form and its neighbours say that it is a paper. */
  isGuess: boolean;
}

const minPapers = 3;

export function judgeRecords(records: readonly ListRecord[], listTitle: string): JudgedRecord[] {
  const titled = records.filter(
    (record) =>
      scoreOf(record) >= 1.5 ||
      (record.own.title !== null && record.own.first.links.length + record.own.first.authors.length > 0),
  );
  const positions = groupBy(titled, ({ own }) => own.title!.position);
  const ofPapers = new Set([...positions].filter(([, group]) => arePapers(group)).map(([position]) => position));
  const parents = new Set(records.flatMap(({ block, owner }) => (owner === null ? [block.parent] : [])));
  const judged = records.map((record): JudgedRecord => {
    const isRegular = ofPapers.has(record.own.title?.position ?? '');
    const isTitled = record.owner === null && hasTitle(record, isRegular, parents);
    if (!isTitled && record.owner === null) detach(record);
    const isAmongPapers = isTitled && isRegular && scoreOf(record) >= likelyTitle;
    return { record, headings: headingsOf(record.block, listTitle), isAmongPapers, isTitled, isGuess: false };
  });
  acceptPlainTitles(judged);
  return judged;
}

/** By their links and fields, or because nearly all read like the title of a paper; not when many lead to blogs or talks. */
function arePapers(group: readonly ListRecord[]): boolean {
  const share = (test: (record: ListRecord) => boolean) => group.filter(test).length / group.length;
  const isOther = (record: ListRecord) =>
    !isScholarly(record) && /companion|talk|book/.test(titleSlot(record)?.link?.role ?? '');
  const readsLikePaper = ({ own: { first } }: ListRecord) =>
    first.links.some(({ url }) => !url.includes('#')) && isTitleCase(first.title) && wordsOf(first.title).length >= 5;
  return (
    group.length >= minPapers &&
    share(isOther) < 0.12 &&
    (share(isScholarly) >= 0.5 || (group.length >= 10 && share(readsLikePaper) >= 0.8))
  );
}

function isScholarly(record: ListRecord): boolean {
  const { authors, year, venue } = record.reading.first;
  return isLocated(record) || authors.length > 0 || (year !== null && venue !== null);
}

/** Whether anything beside its own words shows that the best slot is a title. */
function hasTitle(record: ListRecord, isRegular: boolean, parents: ReadonlySet<Block | null>): boolean {
  const { title, first } = record.reading;
  if (title === null) return false;
  if (record.isReference) return true;
  const { mark, link, column } = titleSlot(record)!;
  const { isListed, type } = record.block;
  const isCited = first.year !== null && (first.authors.length > 0 || first.venue !== null);
  if (link !== null) return isListed || !isInSentence(record) || (leadsToPaper(link) && title.score >= likelyTitle);
  if (isLocated({ ...record, reading: record.own })) return title.weight >= (isListed ? 0 : 1);
  if (isInSentence(record) && !isCited) return false;
  if (title.isCitation) return isListed || isCited || (isRegular && first.venue !== null);
  const hasForm = mark !== 'plain' || isTitleCase(first.title);
  if (type === 'heading')
    return (isLocated(record) || first.authors.length > 0) && (isRegular || (title.score >= 3 && isLocated(record)));
  // Two words may have the form of a name, but not beside authors and a year.
  if (isLocated(record) && isRegular && isCited) return true;
  if (isLocated(record)) return title.score >= (isRegular ? 0 : 1) && (isRegular || hasForm);
  if (mark === 'quote')
    return isListed
      ? (isRegular && title.score >= 1 && !isRemark(first.title)) ||
          first.authors.length > 0 ||
          isCited ||
          record.text.includes('《')
      : isCited;
  if (isCited || first.authors.length > 0 || first.year !== null)
    return (
      title.score >= 1 &&
      (isRegular ||
        (isCited &&
          isListed &&
          record.own.first.year !== null &&
          (first.authors.length > 0 || !/^\p{Ll}/u.test(first.title))) ||
        (hasForm && (isListed || isCited)))
    );
  if (!isListed) return isRegular && first.links.length > 0 && title.score >= likelyTitle;
  if (type === 'row' && titleField.test(record.columns?.[column] ?? '')) return title.score >= 1;
  if (record.own.first.links.length > 0)
    return title.weight >= 0 && (isRegular || record.own.first.links.some(({ text }) => !text.startsWith('http')));
  return mark === 'bold'
    ? title.score >= 1.5
    : isRegular && (title.score >= 3 || linksOf(record.block.content).length > 0) && !parents.has(record.block);
}

/** The headings and the caption above a block; the list's title where there is no heading. */
function headingsOf({ section, caption }: Block, listTitle: string): readonly string[] {
  // "Reading list" or "Storage course" as the title of a list says nothing of its entries.
  const isPromise =
    section.length === 0 && !['list', 'other', 'course'].includes(sectionKind([listTitle])?.kind ?? 'list');
  const headings = isPromise ? [listTitle] : section;
  return caption === null ? headings : [...headings, caption];
}

/** Lines without link, author or year are titles by their heading, or by the lines beside them. */
function acceptPlainTitles(entries: readonly JudgedRecord[]): void {
  const parents = new Set(entries.map(({ record }) => record.block.parent));
  const introduced = introducedByProse(entries);
  const isPlain = ({ record: { block, owner, reading }, isTitled }: JudgedRecord) =>
    !isTitled &&
    block.isListed &&
    reading.title !== null &&
    linksOf(block.content).length === 0 &&
    block.parent === null &&
    !parents.has(block) &&
    owner === null;
  const textsOf = (some: readonly JudgedRecord[]) => some.map(({ record }) => record.text);
  const isListOfTitles = areTitles(textsOf(entries.filter(isPlain)), 0.65);
  for (const group of groupBy(entries, ({ headings }) => headings.join('\n')).values()) {
    const plain = group.filter(isPlain);
    const section = sectionKind(group[0]!.headings)?.kind;
    const areExpected =
      section === undefined
        ? group.filter(({ record, isTitled }) => isTitled && isScholarly(record)).length > plain.length + 2 ||
          (isListOfTitles && areTitles(textsOf(plain), 0.8))
        : scholarlyKinds.has(section);
    for (const entry of plain) {
      const { text } = entry.record;
      entry.isGuess =
        areExpected && !introduced.has(entry)
          ? !isRemark(text)
          : (areExpected || section === undefined) && isTitleAlone(text);
      entry.isTitled = entry.isGuess;
    }
  }
}

/** Items of a preface, before the first section, that continue a sentence: "How this page is arranged:". */
function introducedByProse(entries: readonly JudgedRecord[]): Set<JudgedRecord> {
  const preface = entries.slice(
    0,
    Math.max(
      0,
      entries.findIndex(({ record }) => record.block.type === 'heading'),
    ),
  );
  const start = preface.findIndex(
    ({ record }) => record.block.type === 'paragraph' && (record.text.endsWith(':') || isOpenEnded(record.text)),
  );
  return new Set(start < 0 ? [] : preface.slice(start));
}
