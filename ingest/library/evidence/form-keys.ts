/** All keys under which a form is looked for: by a merge, by a line of a list, by a citation without a title. */
import { fold } from '../../../graph/model/folding.ts';
import { linkIdentifiers } from '../../read/links/link-identifiers.ts';
import type { Form } from '../../works/forms/forms.ts';
import { identityKeys, pairKeys } from '../../works/pairs/shared-keys.ts';
import { hashKey } from './key-hash.ts';

/** Whoever cites a work without its title names the first authors. */
const authorsIndexed = 3;

/** As numbers, perhaps with repeats. They follow from a printed form's own key, so that they never change. */
export function hashedKeysOf(form: Form): number[] {
  const { year, authors } = form.comparable;
  const keys: number[] = [];
  for (const key of identityKeys(form)) keys.push(hashKey(key, 'id '));
  for (const key of pairKeys(form).has) keys.push(hashKey(key, 'title '));
  if (year !== null)
    for (const surname of authors.surnames.slice(0, authorsIndexed)) keys.push(hashKey(authorKey(surname, year)));
  const { shortNames = [], url = null } = form.record ?? {};
  for (const name of shortNames) keys.push(hashKey(`name:${fold(name)}`));
  if (url !== null) keys.push(hashKey(`url:${linkIdentifiers(url).canonicalUrl}`));
  return keys;
}

export function authorKey(surname: string, year: string | number): string {
  return `by ${surname} ${year}`;
}

/** Keys as a JSON list of numbers, for SQL: without repeats, and in the order of the table. */
export function hashes(keys: readonly string[], prefix = ''): string {
  const sorted = new Float64Array(keys.map((key) => hashKey(key, prefix))).sort();
  return `[${sorted.filter((key, at) => key !== sorted[at - 1]).join()}]`;
}
