/** Rules for references alone, which writers type from memory. Two records are never joined by them. */
import type { Comparable, MatchRule, Verdict } from '../compare/compare.ts';
import { isRecurring } from '../compare/recurring-titles.ts';
import { compareAuthors } from '../compare/surnames.ts';
import type { Form } from '../forms/forms.ts';
import { haveOpposedIdentifiers } from './record-rules.ts';

/** @param verdict of `compareDescriptions`, which did not accept the pair */
export function looseRule(a: Form, b: Form, verdict: Verdict): MatchRule | null {
  if (
    verdict.isConflict ||
    a.comparable.words === 0 ||
    (a.record && b.record) ||
    haveOpposedIdentifiers(a.identifiers, b.identifiers)
  )
    return null;
  if (a.comparable.compact === b.comparable.compact) {
    // Under one author, a longer title in another year may be another edition of a book.
    const isName = Number.isNaN(verdict.share) || a.comparable.words === 1;
    return isName && [a, b].every(mayBeWebPage) ? 'w' : null;
  }
  return isMisremembered(a.comparable, b.comparable) ? 'b1' : null;
}

/** Such a page is cited with or without its owner, and with the year of the visit. */
function mayBeWebPage({ record, identifiers, comparable: { authors, normalized } }: Form): boolean {
  return (
    record === undefined &&
    Object.keys(identifiers).length === 0 &&
    authors.surnames.length <= 1 &&
    !isRecurring(normalized)
  );
}

/** The same authors and year, and a title that lacks a word or two. A different word may be another study: "in mice", "in rats". */
function isMisremembered(a: Comparable, b: Comparable): boolean {
  if (a.genre !== b.genre || a.year === null || a.year !== b.year) return false;
  if (a.authors.surnames[0] !== b.authors.surnames[0] || compareAuthors(a.authors, b.authors).share !== 1) return false;
  const [short, long] = [a, b].map(({ skeleton }) => skeleton.split(' ')).sort((x, y) => x.length - y.length) as [
    string[],
    string[],
  ];
  // A first word tells works apart: "Concurrent cache-oblivious B-trees".
  if (short[0] !== long[0] || !short.every((word) => long.includes(word))) return false;
  return short.length >= 3 * Math.max(1, long.length - short.length);
}
