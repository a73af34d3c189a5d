/** All keys under which a form is looked for: by a merge, by a line of a list, by a citation without a title. */
import { fold } from '../../../graph/model/folding.ts';
import { linkIdentifiers } from '../../read/links/link-identifiers.ts';
import type { Form } from '../../works/forms/forms.ts';
import { identityKeys, pairKeys } from '../../works/pairs/shared-keys.ts';
import { hashKey } from './key-hash.ts';

/** Whoever cites a work without its title names the first authors. */
const authorsIndexed = 3;

/** Keys as numbers, perhaps with repeats. They follow from a printed form's own key, so that they never change. */
export interface HashedKeys {
  /** Those under which the form is stored; its identity keys come first. */
  readonly has: readonly number[];
  /** Those that another form must have to be merged with it. */
  readonly asks: readonly number[];
}

export function hashedKeys(form: Form): HashedKeys {
  const { year, authors } = form.comparable;
  const pair = pairKeys(form);
  const identity = identityKeys(form).map(identityHash);
  const has = identity.concat(pair.has.map(titleHash));
  if (year !== null)
    for (const surname of authors.surnames.slice(0, authorsIndexed)) has.push(hashKey(authorKey(surname, year)));
  const { shortNames = [], url = null } = form.record ?? {};
  for (const name of shortNames) has.push(hashKey(`name:${fold(name)}`));
  if (url !== null) has.push(hashKey(`url:${linkIdentifiers(url).canonicalUrl}`));
  return { has, asks: identity.concat(pair.asks.map(titleHash)) };
}

export const hashedKeysOf = (form: Form): readonly number[] => hashedKeys(form).has;
export const identityHash = (key: string): number => hashKey(key, 'id ');
export const titleHash = (key: string): number => hashKey(key, 'title ');

export function authorKey(surname: string, year: string | number): string {
  return `by ${surname} ${year}`;
}

/** Keys as a JSON list of numbers, for SQL: without repeats, and in the order of the table. */
export function hashes(keys: readonly string[], prefix = ''): string {
  const sorted = new Float64Array(keys.map((key) => hashKey(key, prefix))).sort();
  return `[${sorted.filter((key, at) => key !== sorted[at - 1]).join()}]`;
}
