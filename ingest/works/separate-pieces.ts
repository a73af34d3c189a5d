/** Records that share a DOI or a title and are different works all the same. */
import type { Form } from './forms.ts';
import { isRecurring } from './recurring-titles.ts';
import { compareAuthors } from './surnames.ts';
import { titleSimilarity } from './title-similarity.ts';

/** Two chapters, or a chapter and its book: chapters often carry the book's DOI. */
export function arePartsOfBook(a: Form, b: Form): boolean {
  const types = [a.record?.type, b.record?.type];
  if (!types.includes('chapter') || a.comparable.words === 0 || b.comparable.words === 0) return false;
  const similarity = titleSimilarity(a.comparable, b.comparable);
  if (differIn('pages', a, b)) return similarity < 0.9;
  if (similarity >= 0.5 || a.comparable.main === b.comparable.main) return false;
  return (
    types.includes('book') ||
    types[0] === types[1] ||
    compareAuthors(a.comparable.authors, b.comparable.authors).share < 0.5
  );
}

/** Pieces of one title in different places, such as the editorials of two issues. */
export function areSeparatePieces(a: Form, b: Form): boolean {
  if (a.record === undefined || b.record === undefined || a.titleId !== b.titleId) return false;
  const isOtherIssue = differIn('volume', a, b) || differIn('issue', a, b);
  if (isRecurring(a.comparable.normalized)) return isOtherIssue || differIn('pages', a, b);
  return isOtherIssue && differIn('pages', a, b) && a.record.venue !== null && a.record.venue === b.record.venue;
}

/** Both state the number, and it differs. Of pages the first counts. */
function differIn(part: 'volume' | 'issue' | 'pages', a: Form, b: Form): boolean {
  const [one, other] = [a, b].map(({ record }) => /[1-9]\d*/.exec(record?.print?.[part] ?? '')?.[0]);
  return one !== undefined && other !== undefined && one !== other;
}
