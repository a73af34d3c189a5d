/** What a piece of text looks like by itself: people, a venue with a date, a sentence, a title. */

import { monthWord } from '../../../graph/model/months.ts';
import { givenNames, pinyinName, titleWords, wordEnding } from '../citation/known-words.ts';
import { namesOnly } from '../citation/names.ts';
import { isVenue, yearPattern } from '../citation/publication.ts';
import { fullYear } from '../citation/tail.ts';

const smallWords =
  'an?|and|as|at|by|for|from|in|into|of|on|or|the|to|via|with|without|using|through|over|under|between';
const smallWord = new RegExp(`^(?:${smallWords}|&)$`, 'i');
const openEnd = new RegExp(`(?:^|\\s)(?:${smallWords}|is|are|like|[Ss]ee|read|our|this)\\s*$`);
const month = new RegExp(String.raw`\b${monthWord}`, 'gi');
const publicationWord =
  /^(?:(?:ar|bior|medr|chemr)xiv|preprint|oral|spotlight|poster|highlight|findings|workshops?|conference|journal|best|award|papers?|track|short|long|accepted|published|submitted|appear|vol|volume|no|pp|pages|thesis|dissertation|masters?|tech|technical|report|th|st|nd|rd)$/i;
const venueOpening =
  /^(?:(?:in|at):? )?(?:the )?(?:\d\w* )?(?:proc\b|proceedings|(?:\w+ ){0,3}(?:journal|conference|symposium|workshop|transactions|annals) (?:of|on|for)\b|advances in neural|(?:ieee|acm|siam)\b(?! \d{3}\b)|arxiv\b|(?:accepted|published|to appear) (?:in|at|by|to) (?!and\b))/i;
const longYear = new RegExp(`(?<![\\d:])(${yearPattern})(?!\\d|\\.\\d{4})`);
const shortYear = /['’‘]\s?(\d\d)(?![\d\p{L}])|^\W*(?:[Aa]r[Xx]iv|\p{L}*\p{Lu}\p{L}*\p{Lu}\p{L}?)[ -]?([012]\d)\W*$/u;
const speech =
  /\b(?:we|our|I|(?:[Tt]his|[Tt]he) (?:paper|work|article|study|repo\w*|list|book|authors?)|which|[Pp]lease|propose[sd]|introduces|presents|describes|shows|provides)\b|^(?:We|This|These|It|Here|If you)\s\p{Ll}|[，。]/u;

/** The text ends in a word that needs another: "for the architecture read". */
export function isOpenEnded(text: string): boolean {
  return openEnd.test(text.slice(-20));
}

/** Two characters count as a word in scripts without spaces. */
export function wordsOf(text: string): string[] {
  return text.match(/[\u3040-\u9fff]{1,2}|\p{L}(?:(?![\u3040-\u9fff])[\p{L}\p{M}\d&'’-])*/gu) ?? [];
}

/** The year of "2021-03", "CVPR2019", "FC '16" or "ICLR19". */
export function yearOf(text: string): number | null {
  const long = longYear.exec(text);
  const short = long === null && text.length < 60 ? shortYear.exec(text) : null;
  return long !== null ? Number(long[1]) : short === null ? null : fullYear(Number(short[1] ?? short[2]));
}

/** The text without its date and the punctuation around it. */
export function undated(text: string): string {
  return text
    .replace(month, ' ')
    .replace(/['’‘]?\s?\d{2,}[\d./-]*(?![\p{L}\d])|\b\d\b/gu, ' ')
    .replace(/^[^\p{L}\d]+|[^\p{L}\d]+$/gu, '')
    .replace(/\s+/g, ' ');
}

/** Where or when something was published: "CVPR'19 Oral", "2021 Nature Methods", "Journal of Ecology". */
export function isPublication(text: string): boolean {
  // "GPT-4 Technical Report" is a title.
  if (text.length > 250 || /^[\w.-]+ technical report\b/i.test(text)) return false;
  const rest = undated(text);
  if (venueOpening.test(rest)) return true;
  const words = wordsOf(rest);
  const others = words.filter(
    (word) => !publicationWord.test(word) && !smallWord.test(word) && !/^[^-]+\p{Lu}/u.test(word.split('-')[0]!),
  );
  if (yearOf(text) === null)
    return others.length === 0 && words.length < 5 && words.some((word) => publicationWord.test(word));
  return (
    words.length < 7 &&
    !/:\s\p{L}/u.test(text) &&
    (others.length <= 1 || (others.length <= 3 && words.length === others.length && isVenue(rest.toLowerCase())))
  );
}

export interface People {
  readonly names: readonly string[];
  readonly hasMore: boolean;
  /** False when they could be the words of a short title. */
  readonly isSure: boolean;
}

/** The people of a text that names nothing else. A long row of names may have a few that the grammar does not know. */
export function peopleIn(written: string): People | null {
  if (written.length > 3000 || /\s(?:for|of|in|on|to|the|from|via|with|using)\s/.test(written)) return null;
  const text = written.replace(/[*†‡§]|(?<=\p{Ll})\d\b/gu, '').replace(/^\P{L}*(?:by\s)?|[\s,;:|()[\]–—-]+$/giu, '');
  const words = wordsOf(text).filter((word) => word.length > 2 && word !== 'and');
  if (words.filter(isCommonWord).length > words.length / 2 && !/\p{Lu}\.|\bal\b/u.test(text)) return null;
  // "Distributed Computing, Hagit Attiya and Jennifer Welch" begins with a title.
  if (isCommonPhrase(text.split(',', 1)[0]!)) return null;
  const found = namesOnly(text, true);
  if (
    found !== null &&
    !hasAcronym(found.names, text) &&
    (!found.isSurnames || found.hasMore || found.names.length > 1)
  ) {
    return {
      ...found,
      isSure:
        found.hasMore ||
        (found.evidence >= 2 && arePeople(found.names, text)) ||
        (found.names.length > 2 && !found.isSurnames),
    };
  }
  const parts = text.replace(/\.$/, '').split(/\s*(?:[,;，·]\s*(?:and |& )?| and | & )/);
  const names = parts.filter(hasNameForm);
  const isRow =
    names.length >= 3 &&
    names.length >= parts.length * 0.7 &&
    !/\d{4}|:/.test(text) &&
    parts.every((part) => wordsOf(part).length <= 4 && !/^\p{Lu}\p{Ll}+ \p{Ll}{4,}$/u.test(part));
  return isRow ? { names, hasMore: names.length < parts.length, isSure: true } : null;
}

/** Names with a known given name or with initials: "A Multitask" and "Use Local SGD" only have the form of one. */
export function arePeople(names: readonly string[], text: string): boolean {
  if (/\bet\.? al\b/.test(text)) return true;
  // After punctuation, "by" introduces authors, also bare surnames; "Learning by Doing" has none.
  const credited = /[,.(–—-]\s?by\s(.+)/u.exec(text)?.[1];
  if (names[0] !== undefined && credited?.startsWith(names[0]) === true) return true;
  const isClear = (name: string) =>
    /\p{Lu}\./u.test(name) || (name.includes(' ') && givenNames.has(name.split(' ')[0]!.toLowerCase()));
  return (
    !hasAcronym(names, text) &&
    (names.some(isClear) || names.filter((name) => hasNameForm(name) && !name.split(' ').some(isCommonWord)).length > 1)
  );
}

/** The grammar reads "Wasserstein GAN" as a surname with three initials, and "PAWS" as a surname in capitals. */
export function hasAcronym(names: readonly string[], text: string): boolean {
  const isShouted = (name: string) =>
    !name.includes('.') &&
    name
      .split(' ')
      .some((word) => !text.includes(word) && (word.length < 5 || !name.includes(' ') || !/\p{Ll}/u.test(text)));
  const isAcronym = (name: string) =>
    (text.split(' ').length < 3 ? /^(?:\p{Lu}\. ){2}/u : /^(?:\p{Lu}\. ){3}/u).test(name) &&
    !/\p{Lu}\.\s?\p{Lu}\./u.test(text);
  const odd = names.filter((name) => isShouted(name) || isAcronym(name) || /\p{Ll}\p{Lu}\p{Ll}?\p{Lu}/u.test(name));
  return odd.length * 2 > names.length;
}

function hasNameForm(text: string): boolean {
  return (
    /^\p{Lu}[\p{L}.'’-]*(?: [\p{L}.'’-]+){0,2} \p{Lu}[\p{L}'’-]+$/u.test(text) && !text.split(' ').every(isCommonWord)
  );
}

export function isCommonPhrase(text: string): boolean {
  return text.includes(' ') && text.split(' ').every(isCommonWord);
}

function isCommonWord(written: string): boolean {
  const word = written.toLowerCase();
  return !givenNames.has(word) && (titleWords.has(word) || (wordEnding.test(word) && !pinyinName.test(word)));
}

export function isTitleCase(text: string): boolean {
  const words = wordsOf(text).filter((word) => word.length > 2 && !smallWord.test(word));
  return words.length >= 3 && words.filter((word) => /\p{Lu}/u.test(word)).length >= words.length * 0.75;
}

export function isSentence(text: string): boolean {
  return !isTitleCase(text) && (speech.test(text) || /\p{Ll}{3}\.\s+\p{Lu}\p{Ll}*\s\p{Ll}/u.test(text));
}

const scoresByLength = [
  [1, 0],
  [2, 1],
  [3, 1.6],
  [4, 2],
  [22, 2.4],
  [30, 1.5],
  [40, 0],
] as const;

/** How much a text reads like a title: about 3 for a typical one, 0 for a single word, less for names, venues and prose. */
export function titleScore(text: string): number {
  const count = wordsOf(text).length;
  const people = peopleIn(text);
  if (count === 0 || people?.isSure === true || isPublication(text)) return -3;
  return (
    (scoresByLength.find(([max]) => count <= max)?.[1] ?? -3) +
    (isTitleCase(text) ? 0.7 : 0) +
    (/^[^:]{2,40}:\s\S+\s\S/.test(text) ? 0.3 : 0) -
    (people === null ? 0 : 1.2) -
    (/^\p{Ll}+\s/u.test(text) ? 1.2 : 0) -
    (isSentence(text) || /^[\w.-]+\/[\w./-]+$/.test(text) ? 1.5 : 0)
  );
}
