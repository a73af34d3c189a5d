/** The two ways to look a work up at OpenAlex: by an identifier, and by the URL of a copy. */

import { chunks } from '../../../graph/model/arrays.ts';
import { schemeOf } from '../../../graph/model/identifiers.ts';
import type { LookUpKey } from '../look-up-key.ts';
import { idIn } from '../shared/api-source.ts';
import type { BatchMethod, LookUpMethod } from '../shared/fetch-works.ts';
import { doiOfArxivId } from '../shared/record-parts.ts';
import { mapWorks } from './mapping.ts';
import { doisInBatch, fitsFilter, idsInBatch, workByDoi, workById, worksWith } from './requests.ts';

/** So few are requested one by one, which is free. */
const fewKeys = 5;
/** Characters; keeps the URL below the documented 4 KB. */
const longestFilter = 3500;

const listOfWorks: Pick<BatchMethod, 'split' | 'join'> = {
  split: (content) => (content as { results: unknown[] }).results,
  join: (results) => ({ results }),
};

/** @param hasCredits whether batches can be paid for */
export function byIdentifier(hasCredits: () => boolean): LookUpMethod {
  return {
    single: (key) => {
      const { field, value } = termOf(key);
      return field === 'doi' ? workByDoi(value) : workById(field === 'openalex' ? value : key);
    },
    map: mapWorks,
    batch: {
      ...listOfWorks,
      group: (keys) => (keys.length > fewKeys && hasCredits() ? groupByField(keys) : []),
      request: (keys) =>
        worksWith(
          termOf(keys[0]!).field,
          keys.map((key) => termOf(key).value),
        ),
      // A merged work answers under the id of its survivor, which only a single request maps back.
      hides: (key) => key.startsWith('openalex:'),
    },
  };
}

/** A published work is filed under its own DOI, so arXiv's finds nothing; OpenReview has no DOIs. */
export const byCopy: LookUpMethod = {
  single: (key) => worksWithCopies([key]),
  map: mapWorks,
  // Two URLs for each key.
  batch: { ...listOfWorks, group: (keys) => chunks(keys, 40), request: worksWithCopies },
};

function worksWithCopies(keys: readonly LookUpKey[]) {
  const urls = keys.flatMap((key) =>
    key.startsWith('arxiv:')
      ? ['http', 'https'].map((scheme) => `${scheme}://arxiv.org/abs/${idIn(key)}`)
      : ['forum', 'pdf'].map((page) => `https://openreview.net/${page}?id=${idIn(key)}`),
  );
  return worksWith('locations.landing_page_url', urls);
}

/** ACL ids are left out: records do not always show them, so a batch could not be mapped back. */
function groupByField(keys: readonly LookUpKey[]): LookUpKey[][] {
  const of = (schemes: RegExp) => keys.filter((key) => schemes.test(key) && fitsFilter(key));
  const dois = [...chunks(of(/^(?:doi|arxiv):/), doisInBatch)].flatMap((batch) =>
    batch.join('').length > longestFilter ? [...chunks(batch, doisInBatch / 5)] : [batch],
  );
  return [...chunks(of(/^openalex:/), idsInBatch), ...chunks(of(/^pmid:/), idsInBatch), ...dois];
}

/** The field and value under which OpenAlex may know a key. */
function termOf(key: LookUpKey): { readonly field: string; readonly value: string } {
  const [field, value] = [schemeOf(key), idIn(key)];
  if (field === 'arxiv') return { field: 'doi', value: doiOfArxivId(value) };
  return field === 'acl' ? { field: 'doi', value: `10.18653/v1/${value.toLowerCase()}` } : { field, value };
}
