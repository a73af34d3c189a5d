/**
 * One person's name in each form that is printed: "Lamport, L.", "L. Lamport", "Lamport L", "Leslie Lamport", "Lamport,
 * Leslie", "Lamport", with how sure it is that the words are a name.
 */
import { foldLetters } from '../../../graph/model/folding.ts';
import { capitalized } from '../../../graph/model/phrasing.ts';
import { givenNames, pinyinName, titleWords, wordEnding } from './known-words.ts';
import { letterPattern, matchLetters } from './letter-pattern.ts';

export interface Name {
  readonly name: string;
  readonly end: number;
  readonly evidence: number;
}

export type NameReader = (text: string, at: number) => Name | null;

const particles =
  'van vander vanden von der den de del della di da dos du la le el al bin ibn ben ter ten zu zur af ul'.split(' ');
const spellings = particles.flatMap((word) => [word, capitalized(word), word.toUpperCase()]);
const particle = `(?:(?:${spellings.join('|')})\\s+|d['’]\\s?|u\\.\\s)`;
const capital = "(?:[dlLDO]['’]|Mc|Mac|Van|De|Le|Di|La|O|d[aei]|[ae]l-?|van)?\\p{Lu}[\\p{L}\\p{M}'’‘`~´¨]*";
const surname = `(?:${particle}){0,3}${capital}(?:(?:[-‐–]\\s?|\\s[-‐–](?=\\S))${capital}|[-‐–]\\p{Ll}[\\p{L}\\p{M}]*){0,3}(?:\\s[iy]\\s${capital})?`;
/** "Th." and "Yu." are initials, but "J. Wu." and "H. Yu." before a title are whole names. */
const oneInitial = '(?:Yu(?=\\.(?!\\s\\p{L}{2,}(?::|\\s(?!and))))|[CKPSTZ]h(?=\\.)|\\p{Lu}(?:-\\p{L})?)';
const initials = `(?:${oneInitial}\\.(?:-?\\p{Ll}\\.)?(?:\\s?[-‐–]\\s?)?\\s{0,2}){1,5}`;
const suffix = '(?:,?\\s(?:Jr|Sr|JR|SR)\\b\\.?|,?\\s(?:II|III|IV)\\b)?';
/** What may follow a name: the list goes on, or something else begins. */
const behind = `(?=\\s*(?:[.,;:([“"…)\\]\\u2063]|$)|\\s+(?:and|AND|&|et|with|in|In|[-–—]|(?:19|20)\\d\\d\\b))`;
const inverted = letterPattern(
  `(${surname}(?:\\s${surname}){0,2}?)(${suffix}),\\s*((?:${initials}|\\p{Lu}(?=\\s*[,;:(]|\\s+(?:and|AND|&)\\s)|(?:\\p{Lu}\\.?[\\s-]?){1,3}(?=[,;:(&]))(?:\\s?${particle}{1,2})?)(${suffix})`,
);
const initialsFirst = letterPattern(
  `(\\p{Lu}{2,3}\\s|(?:${oneInitial}(?:\\.(?:-\\p{Ll}\\.)?|(?=\\s))(?:\\s?[-‐–]\\s?)?\\s{0,2}){1,5})(${surname}(?:\\s${surname}){0,2}?)(${suffix})${behind}`,
);
const middle = `(?:\\s(?:\\p{Lu}\\.[-‐]?\\p{Lu}\\.|\\p{Lu}\\.?|${capital}(?:[-‐]${capital})?)){0,3}?`;
const whole = letterPattern(
  `(${capital}(?:[-‐](?:${capital}|\\p{Ll}+))?${middle})\\s(?!\\p{Lu}(?![\\p{L}'’]))(${surname})(${suffix})${behind}`,
);
const wholeInverted = letterPattern(
  `(${surname}(?:\\s${surname}){0,2}?),\\s(${capital}(?:[-‐](?:${capital}|\\p{Ll}+))?(?:\\s${capital}(?<=\\p{L}{2})){0,2}(?:\\s?(?:\\p{Lu}\\.|\\p{Lu}\\b)){0,3})(${suffix})(?=\\s*(?:[.,;:(“"…]|$)|\\s+(?:and|&)\\s|(?<=\\.)\\s)`,
);
/** What follows the initial of "Donald E. Knuth.", and no title. */
const restOfName = `\\s+(?:\\p{Lu}\\.\\s*)*${surname}(?:\\s${surname})?${suffix}\\s*(?:[.,;:(“"–—\\u2063-]|\\b(?:and|AND|et)\\b|&|$)`;
const letters = (most: number) => `\\p{Lu}(?:-?\\p{Lu}){0,${most - 1}}`;
const compactForm = (single: string, surnames: number) =>
  letterPattern(
    `(${surname}(?:\\s${surname}){0,${surnames - 1}})\\s(?:(${letters(5)})(?:,?\\s(Jr|Sr|II+|[234](?:nd|rd|th))\\.?)?(?=[,;:]|\\s*\\((?:\\d{4}|[Ee]d)|\\s+(?:and\\b|&|et al))|(\\p{Lu}(?:-?\\p{Lu}){1,3}|${single})(?:,?\\s(Jr|Sr|II+|[234](?:nd|rd|th)))?(?=\\.|$))`,
  );
const compact = compactForm(`\\p{Lu}(?!\\.(?:-|${restOfName}))`, 2);
/** Behind other compact names no given name is expected. */
const nextCompact = compactForm('\\p{Lu}', 3);
const surnameAlone = letterPattern(`(${surname})(?=\\s*(?:[.,;:)(\\]]|$)|\\s+(?:and|AND|&|et|['’]?\\d))`);
/** "Woo T.P., Chiueh T. C., and …", as astronomers print it. */
const dotted = letterPattern(
  `(${surname}(?:\\s${surname})?)\\s((?:\\p{Lu}\\.[\\s-]?){0,3}\\p{Lu}\\.)(?!${restOfName})`,
);
const hanName = /(\p{Script=Han}{2,4})(?=\s*(?:[.,;:、，；()（）]|$)|\s)/uy;

export function invertedName(text: string, at: number): Name | null {
  const found = matchLetters(inverted, text, at);
  if (found === null) return null;
  const [all, family, before, given, after] = found;
  // "Robbert van Renesse, K. Lu": the initial is the next one's.
  const isSwapped = /\s/.test(family!) && isGiven(family!) && !isParticle(family!);
  return named(given!, family!, before || after || '', at + all!.trimEnd().length, isSwapped ? -1 : 3);
}

export function initialsName(text: string, at: number): Name | null {
  const found = matchLetters(initialsFirst, text, at);
  if (found === null) return null;
  // "A Survey": one letter without a point is an article.
  const isArticle = /^[AI]\s+$/.test(found[1]!) && isWord(found[2]!.split(' ')[0]!);
  // "JF Muth", and no "ACM Transactions" or "IP Multicast".
  const isRun = /^\p{Lu}{2}/u.test(found[1]!);
  const isPhrase = isArticle || (isRun && found[2]!.split(' ').some((word) => isWord(word) || isAcronym(word)));
  return named(found[1]!, found[2]!, found[3]!, at + found[0]!.length, isPhrase ? -4 : isRun ? 1 : 3);
}

export function wholeName(text: string, at: number): Name | null {
  const found = matchLetters(whole, text, at);
  if (found === null) return null;
  return named(found[1]!, found[2]!, found[3]!, at + found[0]!.length, wholeEvidence(found[1]!, found[2]!));
}

export function invertedWholeName(text: string, at: number): Name | null {
  const found = matchLetters(wholeInverted, text, at);
  if (found === null) return null;
  const [all, family, given, after] = found;
  const families = family!.split(' ');
  const isLong = families.length > 1 && !isParticle(family!);
  // "Chengzheng Sun, Clarence Ellis": two people rather than one with two surnames.
  const isSwapped = isLong && (families.some(isGiven) || /\s\p{L}{2,}$/u.test(given!));
  const evidence =
    wholeEvidence(given!, family!) - (isGiven(given!) ? 0 : 1) - (isSwapped ? 4 : 0) - (isLong ? 1.5 : 0);
  return named(given!, family!, after!, at + all!.length, evidence);
}

const compactName =
  (form: RegExp) =>
  (text: string, at: number): Name | null => {
    const found = matchLetters(form, text, at);
    if (found === null) return null;
    const given = [...(found[2] ?? found[4]!).replace(/-/g, '')].map((letter) => `${letter}.`).join(' ');
    const family = found[1]!;
    const end = at + found[0]!.length;
    // "Spark SQL: Relational data processing", "System R: A relational approach".
    const isSystem = form === compact && text[end] === ':';
    const isPhrase = family.split(' ').some(isWord) && (isSystem || !/[\s.(]/.test(text[end + 1] ?? ' '));
    return named(given, family, found[3] ?? found[5] ?? '', at + found[0]!.length, isPhrase ? -1 : 2.5);
  };

export const firstCompactName = compactName(compact);
export const nextCompactName = compactName(nextCompact);

export function dottedName(text: string, at: number): Name | null {
  const found = matchLetters(dotted, text, at);
  return found === null ? null : named(found[2]!, found[1]!, '', at + found[0]!.length, 2.5);
}

/** One surname with its particles, and nothing else. */
export function isSurname(text: string): boolean {
  return matchLetters(surnameAlone, text, 0)?.[0] === text;
}

export function surnameOnly(text: string, at: number): Name | null {
  const found = matchLetters(surnameAlone, text, at);
  if (found === null) return null;
  const evidence =
    isListed(found[1]!) || found[1]!.length < 2 || /^\p{Lu}{2,6}$/u.test(found[1]!) ? -3 : isWord(found[1]!) ? 0.5 : 1;
  return named('', found[1]!, '', at + found[0]!.length, evidence);
}

export function hanReader(text: string, at: number): Name | null {
  const found = matchAt(hanName, text, at)?.found;
  return found === undefined ? null : { name: found[1]!, end: at + found[0]!.length, evidence: 0.3 };
}

/** How much "Leslie Lamport" looks like a person and "Flexible Paxos" does not. */
function wholeEvidence(given: string, family: string): number {
  const families = family.split(' ');
  // "Pat Helland's keynote" names no author.
  if (/['’]s?$/.test(family) || (families.length > 1 && families.every(isWord))) return -4;
  const isFamilyWord = isWord(families.at(-1)!) || (families.length > 1 && isWord(families[0]!) && !isParticle(family));
  const [first, ...others] = given.split(/\s+/);
  if (/^[AI]$/.test(first!) && isWord([...others, ...families][0]!)) return -4;
  if (/^\p{Lu}\.?$/u.test(first!)) return isFamilyWord ? 0.5 : 3;
  if (isGiven(first!)) return isFamilyWord ? 0.6 : 3;
  if (others.some((part) => /^\p{Lu}\.?$/u.test(part))) return isListed(first!) ? 0.7 : 2;
  if ([first!, ...others].some(isWord) || /^\p{Lu}{2,}$/u.test(first!)) return -4;
  return isFamilyWord ? -2 : 0.5;
}

function isParticle(family: string): boolean {
  return particles.includes(family.split(' ')[0]!.toLowerCase());
}

function isAcronym(word: string): boolean {
  return /^\p{Lu}{2,}$/u.test(word);
}

export function isGiven(word: string): boolean {
  const folded = foldLetters(word.split(/\s/)[0]!);
  return givenNames.has(folded) || (folded.includes('-') && givenNames.has(folded.split('-')[0]!));
}

/** Whether it stands in titles rather than in names. */
export function isWord(word: string): boolean {
  const folded = foldLetters(word);
  return isListed(word) || isListed(word.split('-')[0]!) || (wordEnding.test(folded) && !pinyinName.test(folded));
}

function isListed(word: string): boolean {
  const folded = foldLetters(word).replace(/['’]s$/, '');
  return (
    titleWords.has(folded) ||
    /^(?:an?|of|the|in|on|for|to|is|are|or|and|with|from|jan|feb|mar|apr|may|jun|jul|aug|sept?|oct|nov|dec|mass|inc)$/.test(
      folded,
    )
  );
}

function named(given: string, family: string, suffixText: string, end: number, evidence: number): Name {
  return { name: personName(given, family, suffixText), end, evidence };
}

/** "M.S." with spaces, "LAMPORT" as "Lamport". */
export function personName(given: string, family: string, suffixText = ''): string {
  const spaced = given.replace(/\.(?=\p{L})/gu, '. ').replace(/\s*([-‐–])\s*/g, '$1');
  return [spaced, family.replace(/\s*([-‐–])\s*/g, '-'), suffixText.replace(/^,?\s*/, '')]
    .map((part) => part.trim().replace(/\s+/g, ' '))
    .filter((part) => part !== '')
    .join(' ')
    .replace(/\p{Lu}{3,}/gu, (word) => (word === 'III' ? word : word[0] + word.slice(1).toLowerCase()));
}

export interface Found {
  readonly found: RegExpExecArray;
  readonly end: number;
}

export function matchAt(pattern: RegExp, text: string, at: number): Found | null {
  pattern.lastIndex = at;
  const found = pattern.exec(text);
  return found === null ? null : { found, end: at + found[0]!.length };
}
