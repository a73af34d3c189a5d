/** All keys under which a form is looked for: by a merge, by a line of a list, by a citation without a title. */
import { fold } from '../../../graph/model/folding.ts';
import { linkIdentifiers } from '../../read/links/link-identifiers.ts';
import type { Form } from '../../works/forms.ts';
import { identityKeys, pairKeys } from '../../works/shared-keys.ts';
import { hashKey } from './key-hash.ts';

/** Whoever cites a work without its title names the first authors. */
const authorsIndexed = 3;

const known = new WeakMap<Form, readonly number[]>();

/** As numbers. They follow from a printed form's own key, so that they never change. */
export function hashedKeysOf(form: Form): readonly number[] {
  const hashed = known.get(form) ?? [...new Set(keysOf(form))].map(hashKey);
  known.set(form, hashed);
  return hashed;
}

function keysOf(form: Form): string[] {
  const { year, authors } = form.comparable;
  const { shortNames = [], url = null } = form.record ?? {};
  return [
    `key ${form.key}`,
    ...identityKeys(form).map((key) => `id ${key}`),
    ...pairKeys(form).has.map((key) => `title ${key}`),
    ...(year === null ? [] : authors.surnames.slice(0, authorsIndexed).map((surname) => authorKey(surname, year))),
    ...shortNames.map((name) => `name:${fold(name)}`),
    ...(url === null ? [] : [`url:${linkIdentifiers(url).canonicalUrl}`]),
  ];
}

export function authorKey(surname: string, year: string | number): string {
  return `by ${surname} ${year}`;
}

/** Keys as a JSON list of numbers, for SQL. */
export function hashes(keys: readonly string[]): string {
  return JSON.stringify([...new Set(keys)].map(hashKey));
}
