import { expect, it } from 'vitest';
import { parseIdentifier, parsePaperIdentifier } from '../../../../graph/model/identifiers.ts';
import { readCitation } from '../../../../ingest/read/citation/read-citation.ts';

it.each([
  ['PMID: 22745249', 'pmid:22745249'],
  ['pmid 22745249.', 'pmid:22745249'],
  ['[PubMed: 22745249]', 'pmid:22745249'],
  ['PMC6286148', 'pmcid:PMC6286148'],
  ['pmcid:6286148', 'pmcid:PMC6286148'],
  ['PMCID: PMC6286148', 'pmcid:PMC6286148'],
  ['Corpus ID: 13756489', 'corpusid:13756489'],
  ['S2CID 13756489', 'corpusid:13756489'],
  ['ACL:n19-1423', 'acl:N19-1423'],
  ['openreview:YicbFdNTTy', 'openreview:YicbFdNTTy'],
  ['https://pubmed.ncbi.nlm.nih.gov/22745249/', 'pmid:22745249'],
  ['https://www.ncbi.nlm.nih.gov/pmc/articles/PMC6286148/', 'pmcid:PMC6286148'],
  ['https://aclanthology.org/2020.acl-main.703.pdf', 'acl:2020.acl-main.703'],
  ['https://api.semanticscholar.org/CorpusID:13756489', 'corpusid:13756489'],
  ['https://openreview.net/forum?id=YicbFdNTTy&noteId=x', 'openreview:YicbFdNTTy'],
  ['ACL: injuries of the knee', null],
  ['PubMed 200k RCT', null],
  ['PMC42', null],
  ['22745249', null],
])('reads "%s" as %s', (text, key) => {
  expect(parseIdentifier(text)).toBe(key);
});

it('takes a number alone for a PMID where a paper is expected, but not a year', () => {
  expect(['22745249', '2012'].map(parsePaperIdentifier)).toEqual(['pmid:22745249', null]);
});

it('finds the numbers at the end of a citation from PubMed', () => {
  const { identifiers, readings } = readCitation(
    'Alfa A, Bravo B. Cutting genes with guides. Science. 2012;337(6096):816-21. PMID: 22745249; PMCID: PMC6286148.',
  );
  expect(identifiers).toEqual({ pmid: '22745249', pmcid: 'PMC6286148' });
  expect(readings[0]).toMatchObject({ title: 'Cutting genes with guides', year: 2012 });
});
