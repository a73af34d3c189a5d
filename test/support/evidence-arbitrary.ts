/** Random evidence in which many records and strings are nearly alike. */
import fc from 'fast-check';
import type { Evidence } from '../../ingest/evidence.ts';
import type { Decided } from '../../ingest/works/merge/clusters.ts';
import { record, reference } from './evidence.ts';

const someTitles = [
  'Paxos Made Simple',
  'Paxos made simple',
  'Fast Paxos',
  'Paxos Made Live',
  'Paxos made Live - an engineering perspective',
  'The Raft Consensus Algorithm',
  'Raft consensus algorithm',
  'Disk Paxos',
  'Eventually Consistent',
  'On the Paxos made simple',
  'Paxos Made Simple (extended abstract)',
  '???',
];
const someAuthors = fc.uniqueArray(
  fc.constantFrom('Leslie Lamport', 'L. Lamport', 'D. Ongaro', 'Tushar Chandra', 'W. Vogels'),
  { maxLength: 2 },
);
const someYear = fc.option(fc.integer({ min: 1996, max: 2014 }), { nil: null });
const someDoi = fc.option(fc.constantFrom('10.1/a', '10.1/b', '10.1145/1.9', '10.1145/2.9'), { nil: undefined });
const someIdentifiers = someDoi.map((doi) => (doi === undefined ? {} : { doi }));
const someKey = fc.constantFrom('test:r0', 'test:r1', 'test:r2', 'test:r3', 'doi:10.1/a', 'doi:10.1/b');
const somePairs = fc.array(fc.tuple(someKey, someKey), { maxLength: 2 });

/** What a person may say of it. */
export const decisions: fc.Arbitrary<Decided> = fc.record({ same: somePairs, different: somePairs });

export const evidence: fc.Arbitrary<Evidence> = fc
  .record({
    records: fc.array(
      fc.record({
        title: fc.constantFrom(...someTitles),
        authors: someAuthors,
        year: someYear,
        identifiers: someIdentifiers,
        aliases: fc.constantFrom([], [], [], ['doi:10.1/b'], ['doi:10.1/c']),
      }),
      { maxLength: 6 },
    ),
    references: fc.array(
      fc.record({
        from: fc.nat(7),
        title: fc.option(fc.constantFrom(...someTitles), { nil: null }),
        authors: someAuthors,
        year: someYear,
        identifiers: someIdentifiers,
      }),
      { maxLength: 14 },
    ),
  })
  .map(({ records, references }) => ({
    records: records.map((fields, at) => record(`r${at}`, fields)),
    references: references.map(({ from, ...fields }, at) =>
      reference(`r${from}`, at + 1, { raw: `string ${at % 4}`, ...fields }),
    ),
  }));
