/** One work under two titles: a database has added a note ("[Review] [45 refs]"), or has translated the title. */
import { compareDescriptions } from '../compare/compare.ts';
import { compareAuthors } from '../compare/surnames.ts';
import type { Form } from '../forms/forms.ts';
import { isSameLocation } from '../forms/locator.ts';
import { haveOpposedIdentifiers } from './record-rules.ts';

/** The location alone is not enough: an author's abstracts and letters share a page. */
export function isRetitled(a: Form, b: Form): boolean {
  const [one, other] = [a.comparable, b.comparable];
  if (one.words === 0 || other.words === 0 || !isSameLocation(a.locator, b.locator)) return false;
  if (haveOpposedIdentifiers(a.identifiers, b.identifiers)) return false;
  if (compareAuthors(one.authors, other.authors).share < 0.75) return false;
  if (one.unbracketed === other.unbracketed && one.unbracketed.includes(' ')) return !differInBrackets(a, b);
  const range = rangeOf(a);
  if (range !== undefined && range === rangeOf(b)) return true;
  // What a database adds stands before or behind the whole title.
  const [short, long] = one.words <= other.words ? [one, other] : [other, one];
  return short.words > 2 && long.compact.includes(short.compact) && !compareDescriptions(one, other).isConflict;
}

/** Both have brackets, with other numbers in them: "(part 1)" and "(part 2)". */
function differInBrackets(a: Form, b: Form): boolean {
  const hasBrackets = ({ comparable }: Form) => comparable.unbracketed !== comparable.normalized;
  return hasBrackets(a) && hasBrackets(b) && compareDescriptions(a.comparable, b.comparable).isConflict;
}

/** First and last page of a piece of three pages or more, which no other piece has too. PubMed prints 123-129 as "123-9". */
function rangeOf({ locator }: Form): string | undefined {
  const [, first, end] = /^(\d+)\D+(\d+)$/.exec(locator?.print.pages ?? '') ?? [];
  if (first === undefined || end === undefined) return undefined;
  const last = first.slice(0, Math.max(0, first.length - end.length)) + end;
  return Number(last) - Number(first) >= 2 ? `${first}-${last}` : undefined;
}
