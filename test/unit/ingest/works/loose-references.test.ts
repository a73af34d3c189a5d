import { expect, it } from 'vitest';
import { repairReference } from '../../../../ingest/sources/bibliography/repair-reference.ts';
import { reference } from '../../../support/evidence.ts';
import { mergeEvidence } from '../../../support/merge-everything.ts';

it.each([
  [
    'AND LYNCH',
    'BERG, A., AND LYNCH, N. Tidal mixing in estuaries. Coastal Letters 3 (1990).',
    'Tidal mixing in estuaries',
  ],
  ['[n.d.]', 'Anna Berg. [n.d.]. The Tide Home Page. http://tides.example/home.html', 'The Tide Home Page'],
  ['Tidal mixing, volume 29', 'A. Berg. Tidal mixing, volume 29. ACM, 1995.', 'Tidal mixing'],
  ['Tides. https://tides.example/', 'Tides. https://tides.example/.', 'Tides'],
  ...['Cancer statistics, 2020', 'E. coli in estuaries', 'Queueing systems, volume 2', 'ANDROID SECURITY'].map(
    (title) => [title, `A. Berg. ${title}. 2020.`, title],
  ),
])('reads the title "%s" of "%s" as "%s"', (title, raw, expected) => {
  expect(repairReference(reference('a', 1, { title, raw })).title).toBe(expected);
});

it.each([
  [1, ['Distributed algorithms', 'Lynch Nancy', 1996], ['Distributed Algorithms', 'N. A. Lynch', 1997]],
  [1, ['Protocol Buffers', '', 2014], ['Protocol buffers', 'Google', 2012]],
  [1, ['Apache Solr', 'Apache', 2013], ['Apache Solr', 'Solr', 2017]],
  [1, ['The nucleus of a tidal system', 'A. Berg', 1970], ['The nucleus of a tidal operating system', 'A. Berg', 1970]],
  [2, ['Distributed algorithms', 'Nancy Lynch', 1996], ['Distributed algorithms', 'Nancy Berg', 1996]],
  [2, ['Salt uptake in young mice', 'A. Berg', 2001], ['Salt uptake in young hamsters', 'A. Berg', 2001]],
  [2, ['Uptake of vitamin C in seals', 'A. Berg', 2001], ['Uptake of vitamin D in seals', 'A. Berg', 2001]],
])('makes %i of %j and %j', (works, ...printed) => {
  const references = printed.map(([title, name, year], at) =>
    reference('a', at, { title, year, authors: name ? [name] : [] }),
  );
  expect(mergeEvidence({ records: [], references }).works).toHaveLength(works);
});
