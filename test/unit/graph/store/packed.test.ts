import fc from 'fast-check';
import { expect, it } from 'vitest';
import { packPaper, packReference, unpackPaper, unpackReference } from '../../../../graph/sqlite/packed.ts';
import { storedPaper } from '../../../support/store-fixtures.ts';

const text = fc.oneof(fc.string({ unit: 'binary', maxLength: 5 }), fc.constantFrom('', '0', '10.1/a', 'DOI 10.1/A'));
const some = <T>(fields: { [field in keyof T]: fc.Arbitrary<T[field]> }) =>
  fc.record(fields, { requiredKeys: [], noNullPrototype: true });
const described = {
  year: fc.option(fc.integer({ min: 0, max: 2030 })),
  venue: fc.option(text),
  authors: fc.array(fc.record({ name: text, family: text }, { requiredKeys: ['name'], noNullPrototype: true })),
  identifiers: some({ doi: text, arxiv: text }),
};
const stub = storedPaper('doi:10.1/a', {
  status: 'stub',
  shortNames: [],
  publishedOn: null,
  abstract: null,
  url: null,
  referencesStatus: 'unknown',
  reportedReferenceCount: null,
});

it('any paper comes back as it was packed, and a plain stub is an array', () => {
  const further = some({
    print: some({ volume: text, pages: text, issue: text }),
    citationKey: text,
    titleStatus: fc.constant('missing' as const),
    type: fc.constantFrom('book' as const, 'article-journal' as const),
  });
  const unusual = fc.constantFrom({}, { retracted: true } as const, { url: '' }, { shortNames: ['x'] });
  fc.assert(
    fc.property(fc.record({ ...described, title: text }), further, unusual, (own, more, odd) => {
      const paper = { ...stub, ...own, ...more, ...odd };
      const body = JSON.parse(packPaper(paper));
      expect(unpackPaper(paper.id, body)).toEqual(paper);
      expect(Array.isArray(body)).toBe(Object.keys(odd).length === 0);
    }),
  );
});

it('a field that is present but undefined does not stop the packing', () => {
  expect(packPaper({ ...stub, print: undefined, retracted: undefined } as never)).toBe(packPaper(stub));
});

it('any reference comes back as it was packed, and as an earlier release stored it', () => {
  const further = some({ print: some({ volume: text, pages: text }), influence: some({ mentions: fc.nat() }) });
  fc.assert(
    fc.property(fc.record({ ...described, title: fc.option(text), raw: text }), further, (own, more) => {
      const body = { ...own, ...more };
      const packed = packReference({ record: 'r', order: 1, ...body });
      expect(unpackReference(packed)).toEqual(body);
      expect(packed.startsWith('[')).toBe(more.influence === undefined);
      expect(unpackReference(JSON.stringify(body))).toEqual(body);
    }),
  );
});
