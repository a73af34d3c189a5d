/** The grammar's end of a title without quotes: its first sentence, or what can only begin a venue. */
import { monthStart } from '../../../graph/model/months.ts';

export interface TitleAndVenue {
  readonly title: string;
  readonly venue: string | null;
  /** Characters of the text that the title takes, what ends it included. */
  readonly end: number;
}

// Full stops behind these end no sentence.
const abbreviations =
  /(?:^|[\s(])(?:vs|v|e\.g|i\.e|cf|etc|st|mr|dr|no|vol|pp|ed|eds|inc|ltd|co|corp|fig|sec|approx|al|ver|rev|jr|u\.s|[a-z])$/i;
const sentenceEnd = /[.?!。](?=\s+[\p{Lu}\p{Lo}\p{N}“"'(<[]|\s*$)|\.(?=\p{Lu}\p{Ll}+\s)|[.?!]['”"](?=\s)/gu;
/** What follows a title and never belongs to it. The tagger's titles end here at the latest. */
const sureVenueStart = new RegExp(
  [
    String.raw`[.,;?!]\s+[Ii]n:\s|\s//\s|,\sin\s(?=\p{Lu}\S*\s(?:\p{Ll}{2,3}\s)?\p{Lu})`,
    String.raw`[.,;]\s+(?=(?:In\s(?:the\s)?)?Proc(?:s|eedings)?\b|Tech(?:nical|\.)?\s?[Rr]ep|(?:Ph\.?\s?D|[BM]\.?\s?Sc?)\b|(?:Master'?s|Doctoral)\s|(?:ACM|IEEE|SIAM|USENIX)[\s/]|(?:Band|Bd|Nr)\b\.?(?:\s\d|$)|\d+\.\s?Aufl|\d+(?:st|nd|rd|th)\s[Ee]d|[Oo]nline[:-]|[Tt]o\s(?:appear|be\spublished))`,
  ].join('|'),
  'u',
);
const venueStart = new RegExp(
  [
    sureVenueStart.source,
    String.raw`[.,;?!]\s+[Ii]n\s+(?=(?:the\s+)?(?:\p{Lu}|\d))|\s+In:?\s+(?=(?:the\s+)?(?:Proc|\d|[A-Z]{3,}(?![A-Z]*[a-z])))`,
    // "… (JMLR 2009)" at the end.
    String.raw`\s\((?=\p{Lu}[^()]{1,40}\s(?:19|20)\d\d\)\.?$)`,
    String.raw`[.,;]\s+(?=Commun(?:ications|\.)|J\.\s|Journal\sof\s|Trans(?:actions|\.)\s|CoRR\b|arXiv\b|Springer\b|vol(?:ume|\.)\s?\d|pages?\s\d|pp\.|${monthStart}[a-z]*\.?,?\s\d{4}|(?:19|20)\d\d\b(?![-–]\d|\s\p{Ll}{2}|:\s\p{L}))`,
    // "…, OSDI 2006", "…, EuroSys '14".
    String.raw`[.,;]\s+(?=\p{Lu}[\p{L}&]*\p{Lu}[\p{L}&]*(?:\s\p{Lu}\p{L}+)?,?\s?(?:['’]\s?\d\d\b|(?:19|20)\d\d\b))`,
    String.raw`(?<!\b(?:by|of|in|since|to|for))\s+(?=\(?(?:19|20)\d\d\)?\s*[.,]?$)`,
  ].join('|'),
  'gu',
);
const venueEnd =
  /\s*(?:[,;(]|\.\s|\bvol(?:ume)?\b\.?\s?\d|\bpages?\b|\bpp\.|\b(?:19|20)\d\d\b|(?:^|\s)\d+\s*[(,:]|\s\d+$|$)/iu;
const fewestLetters = 3;

/** @param text what stands behind the authors */
export function titleAndVenue(text: string): TitleAndVenue {
  const sentence = firstSentenceEnd(text);
  const venue = firstVenueStart(text);
  const byVenue = venue !== null && venue.at < sentence.at;
  const end = byVenue ? venue.at : sentence.at;
  const keepsMark = !byVenue && /[?!]/.test(text[end] ?? '');
  const title = bareTitle(text.slice(0, keepsMark ? end + 1 : end));
  const next = byVenue ? venue.end : Math.min(text.length, end + 1);
  return { title, venue: venueIn(text.slice(next)), end: next };
}

/** Characters of a text before the first sure start of a venue. */
export function lengthBeforeVenue(text: string): number {
  return sureVenueStart.exec(text)?.index ?? text.length;
}

/** Without quotes and punctuation around it. */
export function bareTitle(title: string): string {
  return (
    title
      .replace(/^(?:\p{Extended_Pictographic}|\uFE0F|\s)+|(?:\p{Extended_Pictographic}|\uFE0F|\s)+$/gu, '')
      // The mark of the sort of work in Chinese citations.
      .replace(/\s*\[[A-Z](?:\/[A-Z]{2})?\]$/, '')
      .replace(/^(?:[\s.,:;'`–—-]|[“"](?![^”"]+[”"].))+|[\s,;:`]+$/g, '')
      // A closing quote stays if the title opens it.
      .replace(/^([^“"„]*?)[\s,;:”"]+$|[,;:](?=[”"]$)/, '$1')
      .replace(/(?<!\.\p{L}|\betc|\bal)\.$/u, '')
  );
}

function firstSentenceEnd(text: string): { readonly at: number } {
  for (const { 0: mark, index } of text.matchAll(sentenceEnd)) {
    const before = text.slice(0, index);
    if (letters(before) < fewestLetters || (mark.startsWith('.') && abbreviations.test(before))) continue;
    return { at: index };
  }
  return { at: text.length };
}

function firstVenueStart(text: string): { readonly at: number; readonly end: number } | null {
  for (const { 0: found, index } of text.matchAll(venueStart)) {
    if (letters(text.slice(0, index)) >= fewestLetters) return { at: index, end: index + found.length };
  }
  return null;
}

/** The venue at the beginning of what stands behind a title; null when there is none. */
export function venueIn(text: string): string | null {
  const start = text.replace(/^[\s.,;:]*(?:\(\d{4}\)\.\s)?(?:In:?\s+)?/i, '');
  const end = venueEnd.exec(start)?.index ?? start.length;
  const venue = start.slice(0, abbreviated(start, end)).replace(/[\s.,;:]+$/, '');
  return letters(venue) < 2 ? null : venue;
}

/** "Proc. of the 3rd ACM Symp. on …" goes on behind the full stops of its abbreviations. */
function abbreviated(text: string, end: number): number {
  let at = end;
  while (text.startsWith('. ', at) && /\b\p{Lu}\p{Ll}{0,6}$/u.test(text.slice(0, at))) {
    const next = venueEnd.exec(text.slice(at + 2));
    if (next === null || next.index === 0) break;
    at = at + 2 + next.index;
  }
  return at;
}

function letters(text: string): number {
  return text.match(/\p{L}/gu)?.length ?? 0;
}
