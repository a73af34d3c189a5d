/** Where the title of a reference ends and its venue begins, when no quotes say so. */

import { isOrganization } from './group-author.ts';
import { imprint } from './imprint.ts';
import { isVenue } from './publication.ts';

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
// What can only begin a venue.
const venueStart = new RegExp(
  [
    String.raw`(?:[.,;?!]\s+In:?\s+(?=(?:the\s+)?(?:\p{Lu}|\d))|\s+In:?\s+(?=(?:the\s+)?(?:Proc|\d|[A-Z]{3,}(?![A-Z]*[a-z]))))`,
    String.raw`(?:[.,;]|(?<=[?!”])(?=\sin:))\s+in(?::\s*|\s+(?=\p{Lu}\S*\s(?:\p{Ll}{2,3}\s)?\p{Lu}))`,
    // "… (Oxford University Press, Oxford, 2001)", "…; Springer: Berlin", "…, 2nd ed.", "…, Computer Science Press".
    String.raw`\s+\((?=[^()]{3,150},\s(?:1[6-9]|20)\d\d\)(?:[.,;]|$|\s(?:pp?|Chap)\.))`,
    String.raw`\s+(?=\((?:\p{Lu}\p{Ll}{2,8}\.?\s)?(?:19|20)\d\d\),)`,
    // "… (JMLR 2009)" at the end.
    String.raw`\s\((?=\p{Lu}[^()]{1,40}\s(?:19|20)\d\d\)\.?$)`,
    // "…, World Health Organization, Geneva, Switzerland, 2016": publisher, town and country.
    String.raw`,\s+(?=\p{Lu}[^,.:]{2,60},\s(?:\p{Lu}\p{Ll}+\s?){1,3},\s(?:[A-Z]{2},\s(?=USA))?(?:\p{Lu}\p{L}+\s?){1,2},\s(?:19|20)\d\d\b)`,
    String.raw`;\s+(?=\p{Lu}[^;:]{2,70}:\s\p{Lu}[^;:]{2,60}\d{4}|\p{Lu}[\p{L}-]+,\s\p{Lu}\.)`,
    String.raw`(?:[,;]\s+|\s\()(?=\d+(?:st|nd|rd|th)\s[Ee]d|edited\sby)`,
    String.raw`,\s+(?=(?:\p{Lu}[\p{L}-]*\s){1,4}(?:Press|Publish(?:ers|ing)|Verlag|Workshop|Symposium|Conference)\b)`,
    String.raw`,\s(?=${imprint}|online:|[Pp]aper\s(?:presented|prepared)|Ph\.?[Dd]\.?\s|DPhil|(?:[A-Z]+\s)?(?:Working|Discussion)\sPaper|\d+\.\sAufl)`,
    String.raw`\s(?=\((?:trans|eds?)\.\s|\[\d+\sparagraphs)`,
    // "…, Economic Policy 38, 827 (2024)", "…, Energy 247 (2021) 114770": a journal in full before its volume.
    String.raw`,\s+(?=\p{Lu}[\p{L}&’'-]*(?:\s(?:\p{Lu}[\p{L}&’'-]*|\p{Ll}{2,3}|&)){0,8},?\s(?:[Vv]ol\.\s?)?\d{1,3}(?:\s?\(\d|[,:]\s?(?:[Nn]o\.|pp\.|[A-Z]?\d)))`,
    // "… . eLife 4", "… . bioRxiv".
    String.raw`[.?]\s+(?=\p{Ll}{1,3}\p{Lu}\p{Ll}+[.,]?(?:\s[\d(]|$)|npj\s)`,
    String.raw`[.,;]\s+in:?\s+(?=[“"]?(?:the\s+)?(?:Proc|\d|ACM|IEEE|USENIX|\p{Lu}{3,}|\p{Lu}\p{Ll}+\s(?:ACM|Conf|Int|Symp|Work)))`,
    String.raw`[.,;]\s+(?=(?:Proc\b|Procs\b|Proceedings\b|Conf\.|Conference\s(?:Record|on)|Tech(?:nical|\.)?\s?Rep|Research\sReport|Ph\.?\s?D\.?\s[Tt]hes|PhD\s|Master'?s\s|Doctoral\s|Technical\s(?:Memo|Note)|Internet\sDraft|RFC\s?\d|Lecture\sNotes|LNCS\b|Commun(?:ications|\.)|Comm\.|Phys\.|[Pp]reprint\b|Tech\.\sreport|J\.\s|Journal\sof\s|Trans(?:actions|\.)\s|(?:ACM|IEEE|SIAM|USENIX|AFIPS)[\s/]|SIGMOD\b|SIGOPS\b|SOSP\b|OSDI\b|NSDI\b|VLDB\b|PVLDB\b|CoRR\b|arXiv\b|Springer\b|Morgan\sKaufmann?|Addison|Prentice|McGraw|MIT\sPress|Cambridge\sUniv|Oxford\sUniv|O['’]Reilly|John\sWiley|Wiley\b|North[- ]Holland|Academic\sPress|volume\s\d|vol\.\s?\d|pages?\s\d|pp\.|(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Sept|Oct|Nov|Dec)[a-z]*\.?,?\s\d{4}|(?:19|20)\d\d\b(?![-–]\d|\.\s\p{Lu}[^\d]{3,60}\d+\s?[;:(,]\s?\d|\s\p{Ll}{2}|:\s\p{L})|[Tt]o\sappear|[Uu]npublished|[Ss]ubmitted))`,
    // "…, OSDI 2006", "…, EuroSys '14".
    String.raw`[.,;]\s+(?=(?:USENIX\s)?\p{Lu}[\p{L}&]*\p{Lu}[\p{L}&]*(?:\s\p{Lu}\p{L}+)?,?\s?(?:['’]\s?\d\d\b|(?:19|20)\d\d\b))`,
    // "…, Phys. Rev. Lett. 11": abbreviations before a volume.
    String.raw`,\s+(?=(?:\p{Lu}\p{L}*\.?\s){0,5}\p{Lu}\p{L}{0,8}\.\s(?:[A-Z]\s)?(?:vol\.\s)?\d)`,
    // "… superconductivity Phys. Rev. 108 1175", "… // Вестник МГУ": the styles of IOP and GOST.
    String.raw`(?<=\p{Ll}{2})\s(?=(?:\p{Lu}\p{Ll}{0,8}\.:?\s){1,5}(?:\p{Lu}\p{Ll}*\s){0,2}\d+\s\d+(?:[-–]\d+)?$)|\s//\s`,
    // "… storage. management, 15(32)": a journal in small letters before its volume.
    String.raw`\.\s+(?=\p{Ll}{4,20},?\s\d{1,3}\s?[(,]\s?\d)`,
    String.raw`(?<!\b(?:by|of|in|since|to|for))\s+(?=\(?(?:19|20)\d\d\)?\s*[.,]?$)`,
  ].join('|'),
  'gu',
);
const venueEnd =
  /\s*(?:[,;(]|\.\s|\bvol(?:ume)?\b\.?\s?\d|\bpages?\b|\bpp\.|\b(?:19|20)\d\d\b|(?:^|\s)\d+\s*[(,:]|\s\d+$|$)/iu;
const fewestLetters = 3;

/** @param text what stands behind the authors */
export function titleAndVenue(text: string): TitleAndVenue {
  // "Title. Subtitle, in: Journal": this style marks the end, so a full stop before it is part of the title.
  const marked = /^(?:\D|(?<![.,] )\d){3,250}?(?=, in: )/.exec(text)?.[0];
  if (marked !== undefined)
    return { title: bareTitle(marked), venue: venueIn(text.slice(marked.length)), end: marked.length };
  const first = firstSentenceEnd(text);
  // "Gender disparities in science? Dropout, productivity and success. Scientometrics": a title of two sentences.
  const venue = firstVenueStart(text);
  const second = firstSentenceEnd(text, first.at + 6);
  const subtitle = venue !== null && venue.at > first.at + 6 && venue.at < second.at ? venue : second;
  const isSubtitle =
    isBookSubtitle(text.slice(0, first.at), text.slice(first.at + 2, subtitle.at), text.slice(subtitle.at + 1)) ||
    (second.at < text.length &&
      continuesTitle(text.slice(first.at + 2, second.at), text.slice(second.at + 1), text[first.at] !== '.'));
  const sentence = isSubtitle ? second : first;
  const byVenue = venue !== null && venue.at < sentence.at;
  const end = byVenue ? venue.at : sentence.at;
  const keepsMark = !byVenue && /[?!]/.test(text[end] ?? '');
  const title = bareTitle(text.slice(0, keepsMark ? end + 1 : end));
  const next = byVenue ? venue.end : Math.min(text.length, end + 1);
  return { title, venue: venueIn(text.slice(next)), end: next };
}

const bookOrChapter = new RegExp(String.raw`^\s(?:In:|In\s[^:]{3,120}\((?:[Ee]ds?|Hr?sg|Hg)\b|${imprint})`, 'u');
const noSubtitle =
  /^(?:In|Paper|Presented|Tech|Trans|Ed|Hrsg|Bd|Vol)\b|\d(?<!\b\d{4}[-–]\d{1,4}|\bin \d{1,4})(?!\d{0,3}[-–]\d)|\b(?:edition|thesis|dissertation|translated|edit(?:ed|ors?)|series|texts|monographs|report|publi\w+|verlag|universi\w+|institut\w*|foundation|department)\b/i;

/** "Gender trouble. Feminism and the subversion of identity. London: Routledge": the imprint or the book follows it. */
function isBookSubtitle(title: string, sentence: string, rest: string): boolean {
  if (sentence === '') return false;
  // Capitals that the title does not use mark the name of a series.
  if (/^[^\p{Lu}]{20,}$/u.test(title.slice(1)) && !/\s\p{Ll}{4}/u.test(sentence)) return false;
  const isPhrase =
    /^(?:An?|The|Eine?|Die|Der|Das|Zu[mr]|Une?|L[ae]s?)\s|\s(?!and\b|of\b|for\b)\p{Ll}|(?:\s\S+){4}|^\p{Lu}\p{Ll}+ing\s/u.test(
      sentence,
    );
  return (
    isPhrase &&
    bookOrChapter.test(rest) &&
    !noSubtitle.test(sentence) &&
    !isVenue(sentence) &&
    !isOrganization(sentence)
  );
}

/** Whether a second sentence is part of the title: it reads like one, and the venue still follows. */
function continuesTitle(sentence: string, rest: string, isAfterQuestion: boolean): boolean {
  if (/^(?:In\b|Paper|Presented|Tech|Available|Version)|\d{4}|\d\s?[:(]\s?\d|thesis|dissertation/.test(sentence))
    return false;
  const isProse = /^(?:An?|Part|[IVX]+\.)\s|\s\p{Ll}{4,}\s(?:.*\s)?\p{Ll}{3,}/u.test(sentence);
  const isPhrase = /\p{Ll}{3,}\s\p{Ll}+.*\s\p{L}+$/u.test(sentence) && !isVenue(sentence);
  if (isAfterQuestion) return /^\s*\p{L}/u.test(rest) ? isProse || isPhrase : isProse && isPhrase;
  return (
    isProse &&
    /^\s(?!Vol|No\b)\p{Lu}[^\d:]{2,70}\d+\s?[;:(,]\s?\d/u.test(rest) &&
    !/journal|proc|conference/i.test(sentence)
  );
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

function firstSentenceEnd(text: string, from = 0): { readonly at: number } {
  for (const { 0: mark, index } of text.matchAll(sentenceEnd)) {
    const before = text.slice(0, index);
    if (index < from || letters(before) < fewestLetters || (mark.startsWith('.') && abbreviations.test(before)))
      continue;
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
