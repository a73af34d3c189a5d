/** A work without a record, as the references to it describe it. */

import { addCount } from '../../../graph/model/group-by.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { Author, PaperType, PrintDetails, StoredPaper } from '../../../graph/model/paper.ts';
import { isCutFrom } from '../../../graph/names/cut-surname.ts';
import { titleInNormalCase, venueInNormalCase } from '../../../graph/names/normal-case.ts';
import { typeOfPrintedVenue } from '../../../graph/names/printed-venue.ts';
import { isDecorated, withoutFormatting, withoutOuterQuotes } from '../../titles.ts';
import type { Form } from '../forms/forms.ts';
import { asBookTitle, asReference, isIndexEntry, isShortened } from '../forms/index-entry.ts';
import { chooseId, ownedOnly, unite } from '../forms/paper-id.ts';
import { isOfBookPublisher, mayBeOfReview } from '../forms/source-kind.ts';
import { isBook } from '../pairs/join-places.ts';
import { isInSerial } from '../pairs/separate-pieces.ts';

export function stubPaper(all: readonly Form[], preferred: Form, isOwned: (key: string) => boolean): StoredPaper {
  const year = usualYear(all);
  // Scopus prints many an article as it prints a book, by its title alone.
  const isOfBook = isBook(all) && !all.some((form) => isInSerial(form) && form.identifiers.doi !== undefined);
  // Identifiers of a book's other editions are only aliases.
  const forms = isOfBook ? all.filter(({ comparable }) => (comparable.year ?? year) === year) : all;
  const isDoubtful = (form: Form) => isOfBook && isIndexEntry(form) && !isOwnDoi(form.identifiers.doi ?? '', forms);
  // A book's references may print the DOIs of several editions.
  const usualDoi =
    isOfBook && mostFrequent(forms.map(({ identifiers, strings }) => [identifiers.doi ?? null, strings]));
  const identified = forms.map((form) => ({
    identifiers: isDoubtful(form) ? {} : ownedOnly(form.identifiers, isOwned),
    // A database has looked up the DOI of a reference without title.
    isPublished: isOfBook ? usualDoi === form.identifiers.doi : isIndexEntry(form),
  }));
  const print = isOfBook ? {} : fullestPrint(preferred, forms);
  const printedVenue = isOfBook ? null : mostFrequent(venuesOf(forms));
  const type = isOfBook ? 'book' : stubType(preferred, printedVenue, print);
  const isAbbreviated = type === 'article-journal' || (isIndexEntry(preferred) && /\s/.test(printedVenue ?? ''));
  const paper: StoredPaper = {
    id: chooseId(identified, preferred.titleId),
    title: isIndexEntry(preferred) && !isOfBook ? '' : printedTitle(preferred),
    shortNames: [],
    year,
    publishedOn: null,
    authors: longestList(preferred, forms),
    venue: printedVenue && venueInNormalCase(printedVenue, isAbbreviated),
    type,
    abstract: null,
    identifiers: unite(identified),
    url: null,
    status: 'stub',
    referencesStatus: 'unknown',
    reportedReferenceCount: null,
    ...(Object.keys(print).length > 0 && { print }),
  };
  if (!isIndexEntry(preferred)) return hasNoTitle(preferred, paper) ? Object.assign(paper, missingTitle) : paper;
  if (!isOfBook) return Object.assign(paper, asReference(paper));
  const sources = venuesOf(all.filter(({ place }) => place?.kind === 'book'));
  const usual = mostFrequent(sources) ?? paper.title;
  const source = mostFrequent(sources.filter(([name]) => !isShortened(name) && name.length >= usual.length)) ?? usual;
  return Object.assign(paper, asBookTitle(source));
}

/** Web of Science gives many a book the DOI of a review of it, or in a few references that of an unrelated work. */
function isOwnDoi(doi: string, forms: readonly Form[]): boolean {
  if (isOfBookPublisher(doi)) return true;
  const lead = forms.reduce((sum, { identifiers, strings }) => sum + (identifiers.doi === doi ? strings : -strings), 0);
  return doi !== '' && lead >= 0 && !mayBeOfReview(doi);
}

function printedTitle({ prints }: Form): string {
  const titles = prints.map(({ title, count }) => [title, count] as const);
  return titleInNormalCase(withoutOuterQuotes(withoutFormatting(mostFrequent(plainest(titles)) ?? '')));
}

const missingTitle = { titleStatus: 'missing' } as const;

/** A bare identifier, or a reference in the style of physics. Any other string may hold a title that was not made out. */
function hasNoTitle({ wholeString }: Form, { title, identifiers, authors, year, venue }: StoredPaper): boolean {
  if (wholeString === null) return false;
  return title.includes(' ')
    ? authors.length > 0 && year !== null && venue !== null
    : identifierKeys(identifiers).length > 0;
}

/** Earlier versions stored the page or volume of a reference without source as its venue. */
function venuesOf(forms: readonly Form[]): (readonly [string, number])[] {
  const venues: [string, number][] = [];
  for (const { prints } of forms) {
    for (const { venue, count } of prints)
      if (venue !== null && !/^[PV]\d+$|^\[no title/i.test(venue)) venues.push([venue, count]);
  }
  return venues;
}

/** Volume and pages of the preferred form, or of one that adds what it lacks. */
function fullestPrint(preferred: Form, forms: readonly Form[]): PrintDetails {
  const own = preferred.locator?.print ?? {};
  if (forms.length === 1 || (own.volume !== undefined && own.pages !== undefined)) return own;
  const fuller = forms.filter(({ locator }) => {
    const { volume, pages } = locator?.print ?? {};
    return volume && pages && volume === (own.volume ?? volume) && pages === (own.pages ?? pages);
  });
  return fuller.length === 0 ? own : mostPrinted(fuller).locator!.print;
}

function stubType(preferred: Form, venue: string | null, { volume }: PrintDetails): PaperType {
  const { place, prints, comparable } = preferred;
  if (isIndexEntry(preferred)) return volume === undefined ? (place?.kind ?? 'document') : 'article-journal';
  if (venue === null) {
    const isPage = comparable.authors.surnames.length === 0 && prints.some(({ hasLink }) => hasLink);
    return isPage ? 'webpage' : volume === undefined ? 'document' : 'article-journal';
  }
  const type = typeOfPrintedVenue(venueInNormalCase(venue, volume !== undefined));
  return type === 'document' && volume !== undefined ? 'article-journal' : type;
}

/** The form that most strings print; ties to the one with more known, then by key. */
export function mostPrinted(forms: readonly Form[]): Form {
  if (forms.length === 1) return forms[0]!;
  const known = ({ comparable }: Form) =>
    Number(comparable.year !== null) + Number(comparable.authors.surnames.length > 0);
  return [...forms].sort(
    (a, b) =>
      Number(isIndexEntry(a)) - Number(isIndexEntry(b)) ||
      b.strings - a.strings ||
      known(b) - known(a) ||
      (a.key < b.key ? -1 : 1),
  )[0]!;
}

/** The year that most citing strings print, ties to the smaller; null when none prints one. */
function usualYear(forms: readonly Form[]): number | null {
  return mostFrequent(forms.map(({ comparable, strings }) => [comparable.year, strings] as const));
}

function longestList(preferred: Form, forms: readonly Form[]): readonly Author[] {
  let longest = preferred.prints[0]!.authors;
  for (const { prints } of [preferred, ...forms])
    for (const { authors } of prints)
      if (authors.length > longest.length || (authors.length === 1 && isCutFrom(longest, authors))) longest = authors;
  return longest;
}

/** Of values with how often each is printed; ties to the smaller. */
function mostFrequent<T extends string | number>(values: readonly (readonly [T | null, number])[]): T | null {
  if (values.length === 1) return values[0]![0];
  const counts = new Map<T, number>();
  for (const [value, count] of values) if (value !== null) addCount(counts, value, count);
  const [top] = [...counts].sort(([one, a], [other, b]) => b - a || (one < other ? -1 : 1));
  return top?.[0] ?? null;
}

/** Titles that say nothing of the version ("(extended abstract)"), if any. */
function plainest(titles: readonly (readonly [string, number])[]) {
  if (titles.length === 1) return titles;
  const plain = titles.filter(([title]) => !isDecorated(title));
  return plain.length > 0 ? plain : titles;
}
