/** Repairs references whose fields another program cut wrongly. The printed line is never changed. */

import { monthStart } from '../../../graph/model/months.ts';
import type { SourceReference } from '../../evidence.ts';
import { readCitation } from '../../read/citation/read-citation.ts';

const month = String.raw`${monthStart}[a-z]*\.?`;
/** Where a title runs on into the rest of its reference. */
const overrun = new RegExp(
  [
    String.raw`[\s.,:(<“"]+(?:(?:available(?: at| from)?|url|see)[:.]? ?)?(?:https?: ?/|www\.\w|ftp:/)`,
    String.raw`[.,]? ?\[(?:online|n\. ?d\.)`,
    String.raw`[.,?!"”] in:? (?=proc|\d+(?:st|nd|rd|th)|the proc|.*\b(?:acm|ieee|conference|symposium|workshop|seminar|pages)\b)`,
    String.raw`[.,"”] (?:proc(?:\.|eedings)|tech(?:\.|nical) rep|ph\.? ?d|(?:ieee|acm) trans|pages \d|pp\. ?\d|accessed|retrieved)`,
    String.raw`[,.]["”] \w|, (?:\w+ ){0,4}(?:conference|symposium|workshop) on `,
    // A small number may be a volume of the work itself.
    String.raw`, vol(?:ume|\.) (?:\d+ of |\d{2,}\b(?!:))`,
    String.raw`[.,] ${month} (?:19|20)\d\d\.?$`,
  ].join('|'),
  'i',
);
/** A URL with all that follows, since line breaks cut URLs into words. */
const link = /(https?:\/\/(?!(?:dx\.)?doi\.)\S+).*/;
/** The URL of a project, with its name. */
const homePage = /^https?:\/\/(?:github\.com\/[\w-]+\/|www\.)?([\w-]{3,})(?:\.apache)?(?:\.[a-z]{2,4})?\/?$/;
const leadingDate = /^(?:\[n\. ?d\.?\]|\((?:19|20)\d\d[^)]{0,12}\)|(?:19|20)\d\d(?:[a-z]|-\d{4})?\.)[. ]*/;
/** Initials, or "AND" before a name in capitals: the rest of a list of authors. */
const restOfNames =
  /^(?:AND(?: |(?=\p{Lu}+(?:,|$)))\p{Lu}|and \p{Lu}|et al|\p{Lu}\.(?:,| \P{Ll})|[^\d,.:]{2,25}, ?\p{Lu}(?:[.,]|$)|\p{L}+ and \p{Lu}\. \p{Lu}|.*\p{Lu}{3}, \p{Lu}\.?, |(?:Jr|III?)\b[.,]|(?:eds?|editors?)\b[.,)])/u;

/** Longer text is no reference, and the patterns would take long on it. */
const maxLength = 3000;

export function repairReference(reference: SourceReference): SourceReference {
  if (reference.raw.length + (reference.title?.length ?? 0) > maxLength) return reference;
  const repaired = withTitle(reference);
  return isHomePage(repaired) ? { ...repaired, authors: [] } : repaired;
}

/** "Facebook. RocksDB. https://rocksdb.org": writers make up an author for the page of a project, each another one. */
function isHomePage({ title, authors, raw }: SourceReference): boolean {
  const site =
    authors.length === 1 ? /https?:\/\/(?:github\.com\/[\w-]+\/)?[\w.-]+(?=\/?(?:$|[ ,.]))/.exec(raw)?.[0] : undefined;
  if (site === undefined || title === null) return false;
  return title.split(' ').every((word) => site.split(/\W/).includes(word.toLowerCase()));
}

function withTitle(reference: SourceReference): SourceReference {
  const { raw, authors } = reference;
  const title = bareTitle(reference.title ?? '');
  if (isTitle(title, raw)) {
    // "Mozilla. Kinto. http://…" begins with its author.
    const isAuthor = authors.length === 0 && title.split(' ').length <= 3 && bareTitle(raw).startsWith(`${title}. `);
    const again = isAuthor ? readAgain(reference) : undefined;
    return again?.authors.length === 1 ? again : { ...reference, title };
  }
  // Known titles are searched in a line without one, which is safer than to guess. Web pages have no known title.
  if (reference.title === null && !link.test(raw)) return reference;
  // A bare URL is its own title, so that references with different dates of access are one work.
  const url = /^[\d\W]*(https?:.*?)(?:[,.] (?:\p{Lu}|\d{4}|[[(]).*|\.)?$/u.exec(raw)?.[1];
  if (url !== undefined) return { ...reference, title: homePage.exec(url)?.[1] ?? url.replaceAll(' ', '') };
  return readAgain(reference) ?? { ...reference, title: behindNames(title) ?? behindNames(raw) ?? reference.title };
}

function readAgain(reference: SourceReference): SourceReference | undefined {
  const { raw, year } = reference;
  const { readings } = readCitation(withoutSmallCapitals(raw).replace(link, '$1'));
  const reading = readings.find(({ title }) => isTitle(bareTitle(title), raw) && !/[ ,]\p{Lu}\., /u.test(title));
  if (reading === undefined) return undefined;
  const authors = [...reading.authors, ...(reading.hasMoreAuthors ? ['et al.'] : [])].map((name) => ({ name }));
  return { ...reference, title: bareTitle(reading.title), authors, year: year ?? reading.year, venue: reading.venue };
}

/** The first sentence of several words after an initial or a year, where misprints in the names defeat the grammar. */
function behindNames(text: string): string | undefined {
  return /(?:\b\p{Lu}|\d{4})\. (\p{Lu}[^.,]* \p{Ll}{4}[^.]{5,})(?:\.|$)/u.exec(text)?.[1];
}

function bareTitle(title: string): string {
  const text = title.replace(leadingDate, '');
  const end = text.search(overrun);
  return end < 0 ? text : text.slice(0, /[?!]/.test(text[end]!) ? end + 1 : end).replace(/[\s.,;]+$/, '');
}

function isTitle(title: string, raw: string): boolean {
  if (!/\p{L}.*[\p{L}\d]/u.test(title) || /^(?:https?:|www\.|url\b)/i.test(title) || restOfNames.test(title))
    return false;
  if (title.length > 30) return true;
  // A few words are a name if initials follow them, or if they end like the name of a company.
  const behind = raw.includes(title) ? raw.slice(raw.indexOf(title) + title.length) : '';
  return !/^, \p{Lu}\.(?:,| \p{Lu}\.|-| \d| AND)/u.test(behind) && !/\b(?:inc|corp|corporation|ltd)$/i.test(title);
}

/** Text taken from a PDF has "L YNCH , N." and "ANDLYNCH" for names in small capitals. */
function withoutSmallCapitals(raw: string): string {
  return raw
    .replace(/^([^.]+), (inc|ltd)\./i, '$1.')
    .replace(/(?<=^|[ ,])(\p{Lu}) (\p{Lu}{2,}) ?(?=,)/gu, '$1$2')
    .replace(/(?<=\.,? )AND(?!ERS|RE)(?=\p{Lu}{3,},)/gu, 'AND ');
}
