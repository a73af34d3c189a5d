/**
 * Whether an entry and a record may state the same title, authors or venue. Merging asks whether they surely do; here a doubt
 * counts for the entry, because a false alarm costs more than a missed fault.
 */
import { distance } from 'fastest-levenshtein';
import { fold } from '../../../graph/model/folding.ts';
import { isUnnamed, namesBody } from '../../../graph/model/name-parts.ts';
import { normalizeTitle, singular, withoutMarkup } from '../../titles.ts';
import { titleNumerals } from '../../works/compare/numerals.ts';
import { toSurname } from '../../works/compare/surnames.ts';
import { areSameVenue, toVenue, type Venue } from '../../works/compare/venues.ts';
import { americanSpelling } from './title-slips.ts';

/** Spelling, articles, numbers, formulas and a missing subtitle do not count. */
export function mayBeSameTitle(a: string, b: string): boolean {
  const partsOf = (title: string) => [title, ...title.split(/[:.?!;]\s|\s[-–]+\s|—|--|\s[([]/)];
  const isCovered = (one: string, other: string) => {
    const letters = wordsOf(other).join('') + fold(other).replaceAll(' ', '');
    return wordsOf(one).every((word) => letters.includes(word));
  };
  const isPart = (part: string, whole: string) =>
    isCovered(part, whole) && partsOf(whole).some((piece) => wordsOf(piece).length > 0 && isCovered(piece, part));
  return isPart(a, b) || isPart(b, a);
}

function wordsOf(title: string): string[] {
  const normalized = normalizeTitle(title.replace(/\$[^$]*\$/g, ' '));
  const numerals = new Set(titleNumerals(normalized).map(({ at }) => at));
  return normalized
    .split(' ')
    .filter(
      (word, at) => /^[a-z]{2,}$/.test(word) && !numerals.has(at) && !/^(?:an|the|and|vs|versus|plus)$/.test(word),
    )
    .map((word) => singular(americanSpelling(word)));
}

/** The people of one list that the other does not name. Order, initials, accents and the split of a name do not count. */
export function namesNotIn(names: readonly string[], others: readonly string[]): string[] {
  const plain = (name: string) => fold(withoutMarkup(name)).replace(/(?<=[aou])e/g, '');
  const parts = others.flatMap((name) => [...plain(name).split(' '), plain(toSurname(name))]);
  const surnames = others.map((name) => plain(toSurname(name)));
  const isNear = (a: string, b: string) =>
    a === b ||
    (Math.min(a.length, b.length) >= 4 && (a.includes(b) || b.includes(a) || distance(a, b) <= a.length / 4));
  return names.filter((name) => {
    const surname = plain(toSurname(name));
    if (isUnnamed(name) || namesBody(name) || !/^[a-z]{2,}$/.test(surname)) return false;
    const words = plain(name).split(' ');
    return (
      !parts.some((part) => isNear(surname, part)) && !words.some((word) => word.length > 1 && surnames.includes(word))
    );
  });
}

export const preprintServer = /\b(?:\w*rxiv|corr|preprints?|eprint|ssrn|research square)\b/i;

/** Series, newsletters and repositories hold the papers of many venues. */
const seriesOrRepository =
  /lecture notes|\blncs\b|ebooks|\bseries\b|ceur|lipics|leibniz|procedia|pmlr|proceedings of machine learning|proc\w*\.? (?:of the )?acm (?:on|program)|sigplan not|oper\w*\.? syst\w*\.? rev|comput\w*\.? commun\w*\.? rev|archit\w*\.? news|engineering notes|evaluation review|communications in computer and|advances in intelligent|repository|\b(?:zenodo|pubmed|hal|doaj|dspace|figshare|university)\b/i;

/** Whether a venue tells too little to be compared: a series, "Proc. ACM", or a BibTeX abbreviation that is not defined. */
export function isVague(venue: string | null): boolean {
  return (
    venue === null || seriesOrRepository.test(venue) || !toVenue(venue)?.words.length || /^\\?[a-z]\S*$/.test(venue)
  );
}

/** Short names that the words of the full name do not give. */
const irregularNames: readonly (readonly [RegExp, RegExp])[] = [
  [/\bchi\b/, /human factors in comput/],
  [/\bp?vldb\b/, /very large data/],
  [/\baistats\b/, /intelligence and stat/],
  [/\bapj/, /astrophys/],
  [/\bwww\b/, /web conf/],
  [/\baaai\b/, /national conference on artificial/],
  [/\bsiggraph\b/, /graph/],
  [/\bsigcomm\b/, /communication/],
  [/\binfocom\b/, /computer communications/],
  [/\boakland\b|\bs (?:and )?p\b/, /security and privacy/],
  [/\b(?:euro|asia)?crypto?\b/, /cryptolog/],
  [/\busenix\b|\batc\b/, /annual technical|usenix/],
];

export function mayBeSameVenue(a: string, b: string): boolean {
  const [one, other] = [toVenue(a), toVenue(b)];
  if (one === null || other === null) return true;
  if (!/[-(:,]/.test(a + b) && areSisterJournals(one, other)) return false;
  if (areSameVenue({ ...one, isPeriodical: other.isPeriodical }, other)) return true;
  const isIrregular = (short: string, long: string) =>
    irregularNames.some(([name, words]) => name.test(fold(short)) && words.test(fold(long)));
  return isShortFor(one, other) || isShortFor(other, one) || isIrregular(a, b) || isIrregular(b, a);
}

/** One word tells "Nature" from "Nature Methods", while the names of conferences are cut at will. */
function areSisterJournals(...venues: [Venue, Venue]): boolean {
  const isPlain = ({ acronyms, allWords }: Venue) =>
    acronyms.length === 0 && !allWords.some((word) => /^(?:proc|conf|symp|workshop|\d)/.test(word));
  const telling = ({ words }: Venue) =>
    words.filter((word) => !/^(?:j|journal|magazine|reports|into|ed|edition|f[uü]r|de[rs]?|et)$/.test(word));
  const [shorter, longer] = venues.map(telling).sort((x, y) => x.length - y.length) as [string[], string[]];
  const isWithin = shorter.every((word) => longer.includes(word));
  return venues.every(isPlain) && isWithin && longer.length === shorter.length + 1 && longer.length <= 3;
}

/** Each word abbreviates one of the other's, or an acronym is made of the beginnings of the other's words. */
function isShortFor({ words, acronyms, allWords }: Venue, long: Venue): boolean {
  const names = words.length === 1 ? [...acronyms, ...words, allWords.join('')] : acronyms;
  const abbreviates = (word: string) => {
    // Abbreviations leave out letters ("Natl"), and so do former acronyms ("NIPS").
    const letters = new RegExp(`^${[...word].join('.*')}`, 'u');
    const fitting = acronyms.includes(word) ? long.acronyms : long.allWords;
    return fitting.some((other) => letters.test(other) || (word.length > 3 && other.endsWith(word)));
  };
  const shared = words.filter(abbreviates).length;
  return (shared > 0 && shared >= words.length * 0.75) || names.some((name) => isAcronym(name, long.allWords));
}

/** "NeurIPS" and "MobiCom"; a name may add the "IC" of a conference, or the "J", "T" or "P" of a journal. */
function isAcronym(name: string, words: readonly string[]): boolean {
  const spell = (rest: string, from: number): boolean =>
    rest === '' ||
    words.some(
      (word, at) =>
        at >= from &&
        word[0] === rest[0] &&
        [1, 2, 3, 4, 5].some((length) => word.startsWith(rest.slice(0, length)) && spell(rest.slice(length), at + 1)),
    );
  const forms = [name, name.replace(/^(?:sig|i?c|[ijpt])(?=...)(?!acm$|ieee$)/, '')];
  return name.length <= 10 && forms.some((form) => spell(form, 0));
}
