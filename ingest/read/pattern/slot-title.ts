/** The title that one slot would give, without the tags before it and the authors, venue and date after it. */
import { titleBeforeVenue } from '../citation/closing-venue.ts';
import { citationIn, readMarkedTitle, unquoted } from '../citation/marked-title.ts';
import { isVenue } from '../citation/publication.ts';
import { citedIn, readTail } from '../citation/tail.ts';
import type { CitationReading } from '../entry/read-item.ts';
import { withoutIdentifiers } from '../entry/written-identifiers.ts';
import { linkLabel } from '../links/link-label.ts';
import { tidy } from './content.ts';
import {
  arePeople,
  hasAcronym,
  isCommonPhrase,
  isPublication,
  isSentence,
  isTitleCase,
  peopleIn,
  titleScore,
  undated,
  wordsOf,
  yearOf,
} from './phrases.ts';

export interface SlotTitle {
  readonly reading: CitationReading;
  /** What was cut off on either side, still to be read. */
  readonly before: string;
  readonly after: string;
  /** The citation grammar read the slot. */
  readonly isCitation: boolean;
  readonly score: number;
}

/** Whether the list repeats this text. */
export type IsRepeated = (text: string) => boolean;

/** Where a title may end within a slot. */
export const pieceEnds = /[,.;]\s+|(?<=[?!])\s+|\s[-–—/·•]+\s|\s*(?=[([（【])|\s(?=by\s\p{Lu})|，/gu;
/** Names of fields that hold the title, and of those that never do. */
export const titleField =
  /^\P{L}*(?:papers?|(?:paper )?(?:titles?|names?)|publications?|references?|articles?|(?:required|optional|recommended)(?: readings?)?|readings?|titel|titre|título|论文|标题|题目|題名|タイトル)\P{L}*$/iu;
export const otherField =
  /^\P{L}*(?:(?:first )?authors?|abstract|summary|description|intro(?:duction)?|comments?|notes?|tl;? ?dr|key(?: ?words)?|tags?|topics?|tasks?|venue|journal|conference|publisher|published|year|date|affiliations?|institut\w+|code|作者|摘要|简介|介绍|备注)\P{L}*$/iu;

const maxLength = 1500;
const leadingTag =
  /^(?:[[(（【]([^[\]()（）【】]{0,50})[\])）】](?![\p{Ll}-]+\b(?!:))|([^,:：]{1,40}?)(?:[,:.)]\s|：|\s[-–—]\s))/u;
const leadingSigns = /^[^\p{L}\p{N}[(（【"“《«„$#]+/u;

/** @param isMarked markup delimits the slot, so that all of it is probably the title */
export function slotTitle(written: string, isMarked: boolean, isRepeated: IsRepeated): SlotTitle | null {
  // In a long text, a double space sets a title off from its summary.
  const cut = written.length > 250 ? /^\s*[^.]{5,200}?[^,\s](?= {2,}\p{Lu})/u.exec(written)?.[0] : undefined;
  const spaced = cut === undefined || !isTitleCase(cut) ? written : `${cut}.${written.slice(cut.length)}`;
  const whole = tidy(
    withoutIdentifiers(spaced.slice(0, maxLength).replace(/^<([^<>]+)>$/, '$1')).replace(/:[a-z][a-z_\d]+:/g, ''),
  );
  if (!/\p{L}/u.test(whole) || (!isMarked && otherField.test(/^[^:：]*\P{Lu}(?=[:：])/u.exec(whole)?.[0] ?? '')))
    return null;
  const start = titleStart(whole, isRepeated);
  const text = whole
    .slice(start)
    .replace(/(?:[,.] [Ii]n)?[\s[(（【:,;|/\\–—-]+$|[,.] [Ii]n$/, '')
    .replace(/^[[《]([^[\]《》]+)[\]》]$|^[«„]\s?([^«„]+?)\s?[»“]$/, '$1$2');
  const before = whole.slice(0, start);
  const end = titleEnd(text, isMarked, isRepeated);
  const head = text.slice(0, end);
  const people = peopleIn(text);
  if (people !== null && (people.isSure || /\p{Lu}\. /u.test(text))) return null;
  const cited = /[.,:("“–—]|\s(?:-|by)\s/.test(text) ? citationIn(text) : null;
  if (cited !== null && isBetter(cited, text, head, isMarked)) {
    return { reading: cited, before, after: '', isCitation: true, score: titleScore(cited.title) };
  }
  const plain = { title: unquoted(head), authors: [], year: null, venue: null };
  const reading = isMarked ? markedReading(head, plain) : (titleBeforeVenue(head) ?? plain);
  const score =
    isPublication(text) && undated(text.slice(end)) === ''
      ? Math.min(-1, titleScore(reading.title))
      : titleScore(reading.title);
  return { reading, before, after: text.slice(end), isCitation: false, score };
}

function markedReading(text: string, plain: CitationReading): CitationReading {
  const reading = /[.,:([#–—]|\s-\s|\sby\s/.test(text) ? readMarkedTitle(text) : plain;
  const isCutWell = reading.authors.length === 0 || reading.year !== null || arePeople(reading.authors, text);
  const isSwapped =
    reading.authors.length > 0 &&
    wordsOf(reading.title).length < 2 &&
    reading.year === null &&
    !text.startsWith(reading.title || '\n');
  return { ...(isCutWell && !isSwapped ? reading : plain), certainty: 'stated' };
}

/** The grammar decides when people come first, and in plain text also when it finds the title's end no later. */
function isBetter(
  { title, authors, year, venue, certainty }: CitationReading,
  text: string,
  head: string,
  isMarked: boolean,
): boolean {
  if (hasAcronym(authors, text) && !/^\S+ \p{Lu}+[.,]\s/u.test(text)) return false;
  if (authors.length > 0 && year === null && !arePeople(authors, text) && !text.includes(`. ${authors[0]}`))
    return false;
  const at = title === '' ? text.length : text.indexOf(title.slice(0, 12));
  if (at >= 0 && at <= 1)
    return (
      !isMarked && title.length <= head.length && (authors.length > 0 || unquoted(head) === title || head === text)
    );
  if (authors.length > 0 && isCommonPhrase(authors[0]!) && year === null) return false;
  if (title === '' && (!arePeople(authors, text) || !/\d/.test(text))) return false;
  if (certainty === 'stated') return true;
  if (authors.length === 0 || peopleIn(title)?.isSure === true) return false;
  const lead = text.slice(0, at);
  if (isMarked && title !== '' && wordsOf(title).length < 2) return false;
  if (arePeople(authors, lead) || yearOf(lead) !== null || authors.length > 2) return true;
  return !isMarked && !/:\s*$/.test(lead) && titleScore(title) >= (year !== null && venue !== null ? 1 : 2);
}

/** Skips "[CVPR]", "(2019)", "12.", "2018 -", "Title:". */
function titleStart(text: string, isRepeated: IsRepeated): number {
  for (let at = 0; ; ) {
    at += leadingSigns.exec(text.slice(at))?.[0].length ?? 0;
    const [tag, bracketed, bare = ''] = leadingTag.exec(text.slice(at)) ?? [];
    if (tag === undefined || wordsOf(text.slice(at + tag.length)).length < 2) return at;
    const isName = /:\s$/.test(tag) ? !isRepeated(bare) : wordsOf(text.slice(at + tag.length)).length < 4;
    const isTag =
      /^(?:(?:week|lecture|session|day) )?[\d./-]+$/i.test(bare) ||
      titleField.test(bare) ||
      (!isName &&
        isPublication(bare) &&
        (isVenue(undated(bare)) || wordsOf(bare).length < 2) &&
        peopleIn(bare.replace(/[\d()]/g, '')) === null &&
        !/\(/.test(bare));
    if (
      bracketed === undefined
        ? !isTag && !isCitedLead(bare, tag)
        : wordsOf(bracketed).length > 4 && !isPublication(bracketed)
    )
      return at;
    at += tag.length;
  }
}

/** "Lamport 1989 - Title". */
function isCitedLead(text: string, tag: string): boolean {
  return /[:–—-]\s$/.test(tag) && !text.includes('(') && citedIn(text) !== null && !isVenue(undated(text));
}

/** The first separator that is followed by something other than more title. */
function titleEnd(text: string, isMarked: boolean, isRepeated: IsRepeated): number {
  const ends = [...text.matchAll(pieceEnds)].filter(
    ({ 0: mark, index }) => index > 1 && (mark !== '' || text[index - 1] !== ' '),
  );
  const found = ends.slice(0, 12).find(({ 0: mark, index }, at) => {
    const [head, rest] = [text.slice(0, index), text.slice(index + mark.length)];
    if (mark.startsWith('.') && /\b(?:vs|al|\p{Lu})$/u.test(head)) return false;
    const [, inside, behind] = /^[([（【]([^)\]）】]*).?(.*)$/.exec(rest) ?? [];
    if (inside !== undefined) return endsAtBracket(inside, behind!, !isMarked && rest.startsWith('['), isRepeated);
    const piece = text.slice(index + mark.length, ends[at + 1]?.index);
    if (
      isPublication(piece) &&
      !(mark.startsWith(',') && yearOf(piece) === null && /^\p{Ll}+$/u.test(piece) && !/xiv|preprint/.test(piece))
    )
      return true;
    if (wordsOf(head).length < 2) return false;
    if (
      !mark.startsWith(',') &&
      isRepeated(piece) &&
      !/^(?:an?|the|part) /i.test(piece) &&
      (!isMarked || isVenue(piece))
    )
      return true;
    if (yearOf(rest) !== null && isPublication(rest) && (isVenue(piece) || isRepeated(piece))) return true;
    if (isMarked) return mark === ', ' && peopleIn(rest.replace(/\(\d{4}\)$/, ''))?.isSure === true;
    if (mark.startsWith(',') && /^\p{Lu}\p{Ll}+\. \p{Lu}\p{Ll}+\./u.test(rest) && isVenue(undated(rest))) return true;
    if (arePeople(readTail(text.slice(index))?.authors ?? [], piece) || peopleIn(rest)?.isSure === true) return true;
    if (mark.startsWith('.')) return wordsOf(head).length > 3;
    return /[-–—]/.test(mark) && (isSentence(rest) || (isTitleCase(head) && /^\S+\s\p{Ll}+\s\p{Ll}/u.test(rest)));
  });
  return found?.index ?? text.length;
}

function endsAtBracket(inside: string, behind: string, isTag: boolean, isRepeated: IsRepeated): boolean {
  // "(Extended Version)" tells two versions apart, and "(1914–1918)" is a subject.
  if (/\b(?:version|abstract)$|\d\d[-–]\d{4}/i.test(inside)) return false;
  if (longDate.test(inside)) return true;
  if (/^[\s:-]*\p{L}/u.test(behind)) return false;
  return (
    isTag ||
    inside.startsWith('@') ||
    isPublication(inside) ||
    linkLabel(inside) !== null ||
    (isRepeated(inside) && !/^\p{Lu}+s?$/u.test(inside))
  );
}

const longDate = /(?:19|20)\d\d|['’]\d\d/;
