import { expect, it } from 'vitest';
import { citedVersion } from '../../../../graph/export/version/cited-version.ts';
import { readImprint } from '../../../../graph/export/version/imprint.ts';
import { record, reference } from '../../../support/evidence.ts';
import { storedPaper } from './sample-papers.ts';

const title = 'Tides in Raft Clusters';
const doi = '10.4321/journal';
const conference = record('a', { title, year: 2012, venue: 'OSDI 2012' });
const journal = { year: 2013, venue: 'ACM TOCS', type: 'article-journal' };
const cited = (year, tail, printed = title) =>
  reference('x', 1, { title: printed, year, raw: `A. Berg. ${printed}. ${tail}` });
const references = [
  cited(2012, 'In Proc. 10th OSDI, pages 251–264, 2012.'),
  cited(2012, 'In OSDI (2012), pp. 251-264.', 'Tides in Raft clusters and more'),
  cited(2012, 'In OSDI, pages 1-14, 2012.'),
  ...Array(4).fill(cited(2013, 'ACM Trans. Comput. Syst. 31, 3 (2013), 8:1–8:22.')),
];
const versionOf = (records, more = {}) =>
  citedVersion(storedPaper({ ...records[0], id: 'a', identifiers: { doi } }), {
    records,
    references,
    listed: [],
    ...more,
  });

it.each([
  ['two records', [conference, record('b', { title, ...journal, identifiers: { doi } })]],
  ['one record with the DOI of the other', [{ ...conference, identifiers: { doi }, doiVersion: journal }]],
])('keeps a conference paper and its journal version apart: %s', (_, records) => {
  const { venue, year, print, identifiers } = versionOf(records);
  expect({ venue, year, print, identifiers }).toEqual({
    venue: 'Proceedings of the 10th USENIX Symposium on Operating Systems Design and Implementation (OSDI)',
    year: 2012,
    print: { pages: '251-264', properNames: ['Raft'], more: {} },
    identifiers: {},
  });
  expect(versionOf(records, { listed: [{ doi }] })).toMatchObject({
    venue: 'ACM Transactions on Computer Systems',
    year: 2013,
    print: { volume: '31', issue: '3', pages: '8:1-8:22' },
    identifiers: { doi },
  });
});

it('describes the published version, unless the user lists the preprint', () => {
  const identifiers = { arxiv: '1101.00001' };
  const records = [
    record('p', { title, year: 2011, type: 'article', identifiers }),
    record('b', { title, ...journal, identifiers: { doi } }),
  ];
  expect(versionOf(records)).toMatchObject({ year: 2013, identifiers: { doi } });
  const preprint = versionOf(records, { listed: [identifiers] });
  expect([preprint.year, preprint.venue, preprint.identifiers]).toEqual([2011, null, identifiers]);
});

it("completes the user's own entry without changing it", () => {
  const own = { ...conference, key: 'list:a', source: 'list', venue: "OSDI '12" };
  expect(versionOf([conference, own])).toMatchObject({ venue: "OSDI '12", print: { pages: '251-264' } });
});

it('gives no pages where references disagree', () => {
  expect(versionOf([conference], { references: references.slice(1) }).print.pages).toBeUndefined();
});

it.each([
  ['report', 'Technical Report', null],
  ['report', 'Cornell University Technical Report TR 82-483', 'Cornell University'],
  ['thesis', 'PhD thesis, Stanford University', 'Stanford University'],
  ['paper-conference', 'SIGCOMM Workshop on Tides 2012', 'SIGCOMM Workshop on Tides'],
  ['article-journal', 'Cell Reports', 'Cell Reports'],
  ['article-journal', 'IEEE Security & Privacy', 'IEEE Security & Privacy'],
  ['article-journal', 'Periodontology 2000', 'Periodontology 2000'],
])('prints the venue of a %s in "%s" as %s', (type, venue, expected) => {
  expect(versionOf([{ ...conference, type, venue }], { references: [] }).venue).toBe(expected);
});

it.each([
  ['. Science. 2012;337(6096):816-21.', { venue: 'Science', volume: '337', issue: '6096', pages: '816-821' }],
  ['. Nature 471, 602–607 (2011).', { venue: 'Nature', volume: '471', issue: undefined, pages: '602-607' }],
  ['. Nat. Rev. Microbiol. 9, 467–477 (2011).', { venue: 'Nat. Rev. Microbiol.', pages: '467-477' }],
  ['. Distributed Computing, 23(5-6):341–358, 2011.', { issue: '5-6', pages: '341-358' }],
  ['. In CIDR 2019, Asilomar, January 13-16, 2019.', { venue: 'CIDR', pages: undefined }],
  ['. In OSDI, pages 10–10, 2004.', { pages: undefined }],
  [
    '. Technical Report CMU-PDL-05-112, Carnegie Mellon University, 2005.',
    { venue: 'Carnegie Mellon University', issue: 'CMU-PDL-05-112' },
  ],
])('reads "%s"', (text, imprint) => {
  expect(readImprint(text)).toMatchObject(imprint);
});

const stubOf = (title, year, ...references) =>
  citedVersion(storedPaper({ id: 'a', title, year }), { records: [], references, listed: [] });

it('describes an RFC as a numbered report', () => {
  expect(stubOf(title, 1990, cited(1990, 'RFC 1157, May 1990.'))).toMatchObject({
    type: 'report',
    venue: 'RFC Editor',
    print: { genre: 'RFC', issue: '1157' },
  });
});

it('does not name a journal for the years before it began', () => {
  expect(stubOf(title, 1993, cited(1993, 'PVLDB, pages 256-267, 1993.')).type).toBe('paper-conference');
});

it('restores acronyms without vowels in a title that only references give', () => {
  const lowered = 'Testing dbms rhythms over tcp at www.tds.org';
  expect(stubOf(lowered, 2010, cited(2010, 'In OSDI, 2010.', lowered)).title).toBe(
    'Testing DBMS rhythms over TCP at www.tds.org',
  );
});

it('takes no names from one reference that capitalizes several words', () => {
  const references = [cited(2012, 'In OSDI, 2012.', 'Tides in Raft Clusters of the northern coastal harbors')];
  expect(versionOf([conference], { references }).print.properNames).toEqual([]);
});

it('does not export a whole reference as its title', () => {
  const raw = 'Berg A, 2010, TIDE DATABASE';
  const untitled = reference('x', 1, { raw, title: null, year: 2010, venue: 'TIDE DATABASE' });
  expect(stubOf(raw, 2010, { ...untitled, authors: [{ name: 'A. Berg' }] })).toMatchObject({
    title: '',
    venue: 'Tide Database',
  });
});
