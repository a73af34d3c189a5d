/**
 * Mentions of works grouped into *forms*: a record is a form of its own; reference strings that print the same title,
 * authors, year and identifiers are one. Forms are what merging compares. All that a comparison looks at follows from a
 * form's key, so two forms that were compared once need not be compared again.
 */

import { type Identifiers, identifierKeys } from '../../../graph/model/identifiers.ts';
import type { Author } from '../../../graph/model/paper.ts';
import { authorNames, type Evidence, type SourceRecord, type SourceReference } from '../../evidence.ts';
import { normalizeOnce } from '../../titles.ts';
import { type Comparable, type Description, toComparable } from '../compare/compare.ts';
import { sortWords } from '../compare/title-similarity.ts';
import { type CitedPlace, toCitedPlace } from './cited-place.ts';
import { type Locator, toLocator } from './locator.ts';
import { titleIdOf } from './paper-id.ts';

export interface Form {
  /** Unique, and equal for equal forms. */
  readonly key: string;
  /** Without a title when none was made out in the string. */
  readonly comparable: Comparable;
  /** The normalized string when no title was made out in it, else null. */
  readonly wholeString: string | null;
  readonly identifiers: Identifiers;
  /** Its identifiers as keys. */
  readonly idKeys: readonly string[];
  /** Strings without a title are alike when their words are, in any order and whatever the protocol of an address. */
  readonly wordsKey: string | null;
  /** The title as it counts for ids; of a string without one, the whole string. */
  readonly titleId: string;
  /** Of a record, and of a reference that a database gave in parts. */
  readonly locator: Locator | undefined;
  readonly place: CitedPlace | undefined;
  /** Present when the form is a record. */
  readonly record?: SourceRecord;
  /** How strings print it; empty for a record. */
  readonly prints: readonly Print[];
  /** How many strings print it; 0 for a record. */
  readonly strings: number;
}

/** One way in which strings print a form, with how many do. */
export interface Print {
  /** As printed; the whole string when no title was made out in it. */
  readonly title: string;
  readonly authors: readonly Author[];
  readonly venue: string | null;
  /** An address of the web stands in the string. */
  readonly hasLink: boolean;
  readonly count: number;
}

type References = readonly SourceReference[];

/** A form without what differs between the strings that print it. */
type Mold = Omit<Form, 'prints' | 'strings'>;

/** What was made ready once: titles are normalized many times otherwise. */
export class FormReader {
  readonly #ready = new Map<string, Pick<Form, 'comparable' | 'wholeString' | 'wordsKey' | 'titleId'>>();
  /** By the text of a reference. */
  readonly #molds = new Map<string, { readonly reference: SourceReference; readonly mold: Mold }>();
  /** Further readings of such a text. */
  readonly #others = new Map<SourceReference, Mold>();
  readonly #moldsByKey = new Map<string, Mold>();

  ofRecord(record: SourceRecord): Form {
    const { key, title, year, identifiers } = record;
    const ready = this.#describe({ title, authors: authorNames(record.authors), year }, null);
    const [locator, place] = [toLocator(record, ready.comparable), toCitedPlace(record, ready.comparable)];
    const idKeys = identifierKeys(identifiers);
    return { key, ...ready, identifiers, idKeys, locator, place, record, prints: [], strings: 0 };
  }

  ofReference(reference: SourceReference): Mold {
    const known = this.#molds.get(reference.raw);
    if (known !== undefined && isSameReading(known.reference, reference)) return known.mold;
    const mold = this.#others.get(reference) ?? this.#toMold(reference);
    if (known === undefined) this.#molds.set(reference.raw, { reference, mold });
    else this.#others.set(reference, mold);
    return mold;
  }

  #toMold(reference: SourceReference): Mold {
    const mold = toMold(reference, (description, raw) => this.#describe(description, raw));
    const known = this.#moldsByKey.get(mold.key);
    if (known === undefined) this.#moldsByKey.set(mold.key, mold);
    return known ?? mold;
  }

  /** A string of dots and brackets names no work: it is kept, and makes no paper. */
  namesSomething(reference: SourceReference): boolean {
    const { comparable, wholeString, idKeys } = this.ofReference(reference);
    return comparable.normalized !== '' || (wholeString ?? '') !== '' || idKeys.length > 0;
  }

  #describe(description: Description, raw: string | null) {
    if (raw !== null) return toDescribed(description, raw);
    const text = JSON.stringify([description.title, description.authors, description.year]);
    const ready = this.#ready.get(text) ?? toDescribed(description, null);
    this.#ready.set(text, ready);
    return ready;
  }
}

/** The form of so many equal references, without the caches of a `FormReader`. */
export function toForm(reference: SourceReference, count: number): Form {
  return printedForm(toMold(reference), [toPrint(reference, count)], count);
}

function toMold(reference: SourceReference, prepare = toDescribed): Mold {
  const { title, raw, authors, year, identifiers } = reference;
  const description = { title: title ?? '', authors: authorNames(authors), year };
  const { comparable, wholeString, wordsKey, titleId } = prepare(description, title === null ? raw : null);
  const idKeys = identifierKeys(identifiers);
  const [locator, place] = [toLocator(reference, comparable), toCitedPlace(reference, comparable)];
  const key = moldKey({ comparable, wholeString, titleId, idKeys, locator });
  return { key, comparable, wholeString, titleId, wordsKey, identifiers, idKeys, locator, place };
}

function toDescribed(description: Description, raw: string | null) {
  const { title, authors, year } = description;
  const comparable = toComparable(description);
  const wholeString = raw === null ? null : normalizeOnce(raw);
  // Titles of signs alone are told apart by their signs.
  const named = comparable.normalized || wholeString || (raw ?? title);
  const wordsKey = wholeString === null ? null : `words:${sortWords(wholeString.replace(/\bhttps?\b/g, '').trim())}`;
  return { comparable, wholeString, wordsKey, titleId: titleIdOf(named, authors[0], year) };
}

/** The references of an export share their parts wherever their text is the same. */
function isSameReading(a: SourceReference, b: SourceReference): boolean {
  const isSame = a.title === b.title && a.year === b.year && a.venue === b.venue;
  return isSame && a.authors === b.authors && a.identifiers === b.identifiers && a.print === b.print;
}

/** Records first, then printed forms, each by key. */
export function toForms({ records, references }: Evidence, reader = new FormReader()): Form[] {
  const printed = Array.from(printedForms(references, reader).values(), (form) => withPrints(form, form.prints));
  return [...records.map((record) => reader.ofRecord(record)), ...printed].sort(inFormOrder);
}

/** By key, each with a print for every reference; a removed one counts negatively. `withPrints` adds them up. */
export function printedForms(added: References, reader: FormReader, removed: References = []): Map<string, Form> {
  const forms = new Map<string, Form & { readonly prints: Print[] }>();
  const count = (references: References, sign: 1 | -1) => {
    for (const reference of references) {
      const mold = reader.ofReference(reference);
      const known = forms.get(mold.key);
      if (known === undefined) forms.set(mold.key, printedForm(mold, [toPrint(reference, sign)], 0));
      else known.prints.push(toPrint(reference, sign));
    }
  };
  count(added, 1);
  count(removed, -1);
  return forms;
}

export function inFormOrder(a: Form, b: Form): number {
  const records = Number(b.record !== undefined) - Number(a.record !== undefined);
  return records || (a.key < b.key ? -1 : a.key > b.key ? 1 : 0);
}

/** @param prints in any order, perhaps with repeats; a negative count takes strings away */
export function withPrints(mold: Mold, prints: readonly Print[]): Form {
  const [only] = prints;
  if (prints.length === 1 && only!.count > 0) return printedForm(mold, prints, only!.count);
  const counted = new Map<string, Print>();
  for (const print of prints) {
    const { title, authors, venue, hasLink, count } = print;
    const key = JSON.stringify([title, authors.map(({ name, orcid }) => [name, orcid]), venue, hasLink]);
    counted.set(key, { ...print, count: count + (counted.get(key)?.count ?? 0) });
  }
  const kept = [...counted].filter(([, { count }]) => count > 0).sort(([a], [b]) => (a < b ? -1 : 1));
  const strings = kept.reduce((sum, [, { count }]) => sum + count, 0);
  return printedForm(
    mold,
    kept.map(([, print]) => print),
    strings,
  );
}

/** Field by field: in Node 20 a spread object that gets further fields is slow to make and to read. */
function printedForm<P extends readonly Print[]>(
  { key, comparable, wholeString, wordsKey, titleId, identifiers, idKeys, locator, place }: Mold,
  prints: P,
  strings: number,
): Form & { readonly prints: P } {
  return { key, comparable, wholeString, wordsKey, titleId, identifiers, idKeys, locator, place, prints, strings };
}

export function toPrint(
  { title, raw, authors, venue }: Pick<SourceReference, 'title' | 'raw' | 'authors' | 'venue'>,
  count = 1,
): Print {
  return { title: title ?? raw, authors, venue, hasLink: /https?:\s*\/\//.test(raw), count };
}

/** All of a printed form that a comparison looks at. */
function moldKey({
  comparable,
  wholeString,
  titleId,
  idKeys,
  locator,
}: Omit<Mold, 'key' | 'place' | 'identifiers' | 'wordsKey'>) {
  const { normalized, main, genre, authors, year } = comparable;
  return [
    wholeString === null ? normalized : `"${wholeString}"`,
    main === normalized ? '' : main,
    genre,
    authors.surnames.join(' '),
    authors.incomplete ? '+' : '',
    year ?? '',
    ...idKeys,
    titleId,
    ...(locator === undefined ? [] : [locator.key, locator.source, locator.print.volume, locator.print.pages]),
  ].join('|');
}
