/** Forms that a source says are one work: a record with an alias, and the forms that have this identifier. */

import { addTo } from '../../../graph/model/group-by.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { Form } from '../forms/forms.ts';
import { haveOpposedIdentifiers } from './record-rules.ts';

/** @returns pairs of places in `forms` */
export function statedPairs(forms: readonly Form[]): [number, number][] {
  const claims = new Map<string, number[]>();
  forms.forEach(({ record }, at) => {
    for (const alias of record?.aliases ?? []) addTo(claims, alias, at);
  });
  for (const [alias, places] of claims) if (isContested(places.map((at) => forms[at]!))) claims.delete(alias);
  if (claims.size === 0) return [];
  return forms.flatMap(({ identifiers, record }, at) =>
    [...identifierKeys(identifiers), ...(record?.aliases ?? [])]
      .flatMap((key) => claims.get(key) ?? [])
      .map((claimant): [number, number] => [claimant, at]),
  );
}

/** A preprint may be published as two papers, which must not be joined through it. */
function isContested(claimants: readonly Form[]): boolean {
  const published = claimants.filter(({ record }) => record!.type !== 'article');
  return published.some((one) => published.some((other) => haveOpposedIdentifiers(one.identifiers, other.identifiers)));
}
