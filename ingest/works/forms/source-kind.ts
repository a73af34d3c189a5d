/**
 * What the source of a database's reference is. Web of Science prints a journal and a book alike, abbreviated and cut to 20
 * characters: "ACAD MANAGE J", "GOVERNING COMMONS EV". All patterns are over folded text.
 */
import type { Identifiers } from '../../../graph/model/identifiers.ts';
import type { PaperType } from '../../../graph/model/paper.ts';
import { isOrdinaryWord } from '../../../graph/names/proper-names.ts';

export const maxLength = 20;

/** First match wins. */
const kinds: readonly (readonly [RegExp, PaperType])[] = [
  [/\b(?:thesis|dissertation)\b/, 'thesis'],
  [/\b(?:(?:ar|bio|med|psy ?ar) ?[xr]+iv|preprint|ssrn)|^corr$/, 'article'],
  [
    /\b(?:unpub|unpublished|in press|patent|communication$|no title|newspaper|times$|news$|post$|daily$|(?:0[1-9]|1[0-2])[0-3]\d$)/,
    'document',
  ],
  [/\b(?:work(?:ing)?|disc(?:ussion)?) pap|\btech(?:nical)? rep|^rep\b|\breport\b/, 'report'],
  [
    /^p (?!(?:natl?|roy|r soc|ieee|am math|lond|zool)\b)|\b(?:proc|proceedings?|conf|conference|symp|symposium|worksh|workshop|congr|congress|meeting|lect notes)\b|\b(?:int|ieee|acm|ann|annu|eur|nat|\d+) [csm]\b|^[cs] /,
    'paper-conference',
  ],
  [
    /^[bjptz] (?!.{19})|\b[jtq] |\b(?:journal|rev|revista|lett|letters|bull|bulletin|quart|quarterly|ann|annu|annals|acta|arch|trans|transactions|ieee|acm|plos|bmc|monogr|monographs?|mag|magazine|commun|front|frontiers in)\b|\breviews?$/,
    'article-journal',
  ],
  [
    /^(?:nature|science|cell|lancet|ecology|evolution|genetics|neuron|neurology|brain|circulation|blood|cancer|sensors|energy|energies|sustainability|biometrics|omega|oikos|forbes|fortune|economist|guardian)$|^(?:nature|nat|sci|appl|mol|phys) \w+$/,
    'article-journal',
  ],
];

/** Whether the database may have cut off the end of the name. */
export function mayBeCut(name: string): boolean {
  return name.length >= maxLength - 2 && name.length <= maxLength;
}

export interface Place {
  readonly volume: string | undefined;
  readonly page: string | undefined;
}

/** @param name folded */
export function sourceKind(name: string, { volume, page }: Place, { doi }: Identifiers): PaperType {
  if (volume !== undefined) return 'article-journal';
  const stated = kinds.find(([pattern]) => pattern.test(name))?.[1];
  if (stated !== undefined) return stated;
  const isOfBook = doi !== undefined && hasIsbn(doi);
  if (isOfBook && /[_.-](?:ch)?\d{1,3}$/.test(doi.replace(isbn, '').replace('.001.0001', ''))) return 'chapter';
  if (!isOfBook && !readsLikeTitle(name, doi !== undefined || page !== undefined))
    return doi === undefined ? 'document' : 'article-journal';
  // The Book Citation Index gives a whole book the page 1.
  return page === undefined || page === '1' ? 'book' : 'chapter';
}

const isbn = /97[89](?:-?\d){10}/;

export function hasIsbn(doi: string): boolean {
  return isbn.test(doi) || /^10\.1007\/b\d+$/.test(doi);
}

/** An ISBN of either length, or a form that publishers keep for whole books. */
export function isOfBookPublisher(doi: string): boolean {
  return hasIsbn(doi) || /^10\.(?:1002|1007|1093)\/\d(?:-?\d){8}-?[\dx]$|^10\.1201\/b\d+$|\.001\.0001$/.test(doi);
}

/** JSTOR, Choice and the journals of the large publishers; then any DOI with an ISSN, or with volume, issue and page. */
const ofJournal =
  /^10\.(?:2307\/\d|5860\/choice|(?:1021|1038|1039|1057|1080|1086|1097|1111|1126|1177|1198|1300)\/|1002\/[a-z(]|1007\/(?:bf|s)\d|101[67]\/[js])|\/s?\d{4}-\d{3}[\dx]\b|[a-z][./](?:\d{4}\.)?\d{1,3}[./]\d{1,2}[./]\w+$/;

export function mayBeOfReview(doi: string): boolean {
  return ofJournal.test(doi);
}

/** The names of journals are abbreviated word by word; titles keep most of their words. A DOI or a page asks for more of them. */
function readsLikeTitle(name: string, isStrict: boolean): boolean {
  if (/^\d/.test(name) || (!mayBeCut(name) && name.length < maxLength && / (?:[jbq]|sci|res|stud)$/.test(name)))
    return false;
  const whole = name.split(' ').filter((word) => word.length > 4 && isOrdinaryWord(word));
  if (!isStrict) return whole.length > 0 || mayBeCut(name);
  return whole.length > 1 && whole.join('').length > 12;
}
