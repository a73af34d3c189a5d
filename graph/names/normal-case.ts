/** Titles and journals that a database gives in capitals, in normal case. Acronyms keep their capitals. */
import { memoize } from '../model/memoize.ts';
import { isOrdinaryWord } from './proper-names.ts';
import { venueTitle } from './venue-titles.ts';

const wordsIn = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const smallWords = wordsIn(
  `a an the and but or nor for as at by in of on per to via vs with from into de des du la le les et der die das und von fur`,
);
/** Acronyms that are English words too, or can be read as one. */
const acronyms = wordsIn(
  `ACM ACS ADHD AI AIAA AIDS AIP AMIA ANOVA APA ASCE ASME BMC COVID CRISPR DNA ECG EEG ELISA EMBO EMG EU EURASIP FASEB FEBS FEMS
   GIS HIV IBM ICES IEE IEEE IEICE IET IFAC IFIP INFORMS ISA ISME ISO ISPRS JAMA MEG MIS MIT NASA NATO NBER NOAA OECD PLOS RAND
   RNA SAE SARS SAS SIAM SPIE UK UNESCO UNIX US USA USENIX USSR`,
);
/** Abbreviations without a vowel, which are no acronyms. */
const abbreviations = wordsIn('BR CTR FDN HDB HLTH JPN LTD MGMT MT NATL PT SCH ST STR');
const romanNumeral = /^(?:X{0,3}(?:I[XV]|V?I{0,3}))$/;
const words = /[\p{L}\p{M}\d]+(?:['’]\p{L}+)?/gu;

/** Whether the text has capitals only. Scripts without case do not count as capitals. */
export function isInCapitals(text: string): boolean {
  return !/[\p{Ll}\p{Lo}]/u.test(text) && /\p{Lu}{2}/u.test(text);
}

/**
 * "ESTIMATION OF DNA DAMAGE" as "Estimation of DNA Damage". Any other title stays as it is, and so does a name such as "BERT".
 * @param prose the abstract, whose spelling tells acronyms from words
 */
export function titleInNormalCase(title: string, prose: string | null = null): string {
  if (!isInCapitals(title) || !/\p{L}{4}/u.test(title)) return title;
  if (!title.includes(' ') && !(title.length > 6 && title.split('-').every(isOrdinaryWord))) return title;
  const spelled = new Set(prose === null || isInCapitals(prose) ? [] : prose.match(words));
  return recased(title, (word) => {
    if (spelled.has(word.toLowerCase())) return false;
    return spelled.has(word) || (/^[A-Z]{2,4}$/.test(word) && !isOrdinaryWord(word));
  });
}

/** "IEEE T BIO-MED ENG" as "IEEE T Bio-Med Eng": a short word is an abbreviation, unless it is a known acronym. */
export const abbreviationInNormalCase = memoize((text): string =>
  isInCapitals(text) ? recased(text, (word) => word.startsWith('SIG') && !/^SIG(?:N|HT|$)/.test(word)) : text,
);

/** The name of a conference in capitals is mostly its acronym, and stays: "SOSP", "ACM SIGMOD 2004". */
export function venueInNormalCase(venue: string, isJournal: boolean): string {
  return (isJournal ? journalInNormalCase : otherInNormalCase)(venue);
}

const journalInNormalCase = memoize((venue) => recasedVenue(venue, true));
const otherInNormalCase = memoize((venue) => recasedVenue(venue, false));

function recasedVenue(venue: string, isJournal: boolean): string {
  if (!isInCapitals(venue)) return venue;
  const all = venue.match(/\p{L}{2,}/gu)!;
  if (venue.includes(' ') && isJournal) return abbreviationInNormalCase(venue);
  if (all.length > 3) return titleInNormalCase(venue);
  if (venueTitle(venue, null) !== null) return venue;
  const isWord = (word: string) =>
    isJournal ? word.length > 4 || isOrdinaryWord(word) : word.length > 5 && isOrdinaryWord(word);
  return all.some(isWord) ? abbreviationInNormalCase(venue) : venue;
}

function recased(text: string, isAcronym: (word: string) => boolean): string {
  return text.replace(words, (word, at: number) => {
    const lower = word.toLowerCase();
    if (/^\d+(?:st|nd|rd|th|s)$/.test(lower)) return lower;
    const isInside = /[\p{L}\d,)][ -]$/u.test(text.slice(Math.max(0, at - 2), at)) && at + word.length < text.length;
    // "VITAMIN A DEFICIENCY", "SERIES A-GENERAL"
    const isLetter =
      word === 'A' && (text[at + 1] !== ' ' || /(?:VITAMIN|TYPE|PART|SERIES|GROUP) $/.test(text.slice(0, at)));
    if (smallWords.has(lower) && isInside && !isLetter) return lower;
    const isVowelless = /^[^AEIOUY]+$/.test(word) && /^[A-Z]+$/.test(word) && !abbreviations.has(word);
    const isKept = acronyms.has(word) || isVowelless || /\d/.test(word) || romanNumeral.test(word);
    return isKept || (!smallWords.has(lower) && isAcronym(word)) ? word : word[0] + word.slice(1).toLowerCase();
  });
}
