/** Removes the end of a publisher's URL from a DOI. */
import type { Identifiers } from '../../../graph/model/identifiers.ts';

/** What is left of a publisher's URL when a database copies the DOI from it. */
const pageOfDoi = /(?<=\/.+)\/(?:full|abstract|meta|e?pdf|fulltext\.html)$/;

export function withBareDoi<T extends { readonly identifiers: Identifiers }>(work: T): T {
  const doi = work.identifiers.doi?.replace(pageOfDoi, '');
  return doi === work.identifiers.doi ? work : { ...work, identifiers: { ...work.identifiers, doi } };
}
