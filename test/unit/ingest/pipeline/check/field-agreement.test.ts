import { expect, it } from 'vitest';
import { compareEntry } from '../../../../../ingest/pipeline/check/differences.ts';
import { mayBeSameTitle, mayBeSameVenue, namesNotIn } from '../../../../../ingest/pipeline/check/field-agreement.ts';

it.each([
  ['NeurIPS', 'Advances in Neural Information Processing Systems 30', true],
  ['NIPS', 'NeurIPS', true],
  ['Proc. Natl. Acad. Sci. U.S.A.', 'Proceedings of the National Academy of Sciences', true],
  ['PNAS', 'Proceedings of the National Academy of Sciences', true],
  ['JACM', 'Journal of the ACM', true],
  ['CACM', 'Communications of the ACM', true],
  ['PVLDB', 'Proceedings of the VLDB Endowment', true],
  ['N Engl J Med', 'The New England Journal of Medicine', true],
  ['BMJ', 'British Medical Journal', true],
  ['JAMA', 'Journal of the American Medical Association', true],
  ['MNRAS', 'Monthly Notices of the Royal Astronomical Society', true],
  ['ApJ', 'The Astrophysical Journal', true],
  ['AISTATS', 'International Conference on Artificial Intelligence and Statistics', true],
  ['MobiCom', 'Annual International Conference on Mobile Computing and Networking', true],
  ['CHI', 'Conference on Human Factors in Computing Systems', true],
  ['Lancet', 'Lancet (London, England)', true],
  ['ICML', 'ICLR', false],
  ['SOSP', 'Symposium on Operating Systems Design and Implementation', false],
  ['AAAI', 'Transactions on Meta-Learning and Adaptation', false],
  ['Nature', 'Science', false],
  ['Nature', 'Nature Methods', false],
  ['Physical Review Letters', 'Physical Review B', false],
  ['Journal of the ACM', 'ACM Transactions on Computer Systems', false],
  ['Communications of the ACM', 'J. ACM', false],
  ['Journal of Ecology', 'Journal of Applied Ecology', false],
])('%s may be %s: %s', (a, b, expected) => {
  expect([mayBeSameVenue(a, b), mayBeSameVenue(b, a)]).toEqual([expected, expected]);
});

it.each([
  ['Dynamo: Amazon’s highly available key-value store', 'Dynamo', true],
  ['Modelling behaviour, part 2', 'Modeling Behavior, Part II', true],
  ['The $\\alpha$-helix of CO2 carriers', 'The α-helix of CO<sub>2</sub> carriers', true],
  ['Supervised segmentation of cells', 'Unsupervised segmentation of cells', false],
  ['Segmentation of cells', 'Segmentation of cells in moving tissue', false],
])('"%s" may be "%s": %s', (a, b, expected) => {
  expect([mayBeSameTitle(a, b), mayBeSameTitle(b, a)]).toEqual([expected, expected]);
});

it('names agree whatever their order, accents and parts', () => {
  const record = ['Jürgen Müller', 'Robbert van Renesse', 'Wei Wang', 'Héctor García-Molina'];
  expect(namesNotIn(['H. Garcia Molina', 'J. Mueller', 'R. Van Renesse', 'Wang Wei', 'E. Holm'], record)).toEqual([
    'E. Holm',
  ]);
});

const paper = { title: 'Salt wedges in tidal rivers', year: 2011, venue: 'Journal of Mud', type: 'article-journal' };
const people = (...names) => names.map((name) => ({ name }));
const preprint = { venue: 'arXiv', type: 'article', identifiers: { arxiv: '1101.00001' } };

it.each([
  ['its conference version', { venue: 'Coastal Symposium', year: 2009 }, {}, [], 'only another version is known'],
  ['a paper whose preprint alone is known', { year: 2014 }, preprint, [], 'only another version is known'],
  ['a DOI that the record lacks', { identifiers: { doi: '10.4321/a' } }, {}, [], 'its identifier is not known'],
  ['a conference in a series', { venue: 'ECCV' }, { venue: 'Lecture Notes in Computer Science' }, [], null],
  ['the year of the print issue', { year: 2012 }, {}, [], null],
  ['more authors than an old record', {}, { authors: people('A. Berg') }, [], null],
  ['an added author', { authors: ['A. Berg', 'S. Noor', 'E. Holm'] }, {}, ['wrong-authors'], null],
  ['an author left out', { authors: ['A. Berg'] }, {}, ['wrong-authors'], null],
  ['a venue read as an author', { authors: ['Eurosys'], record: undefined, text: 'Eurosys 2011' }, {}, [], null],
])('an entry with %s has its findings', (_, own, recorded, kinds, unverified) => {
  const mention = { ...paper, authors: ['A. Berg', 'S. Noor'], identifiers: {}, record: paper, ...own };
  const record = { ...paper, authors: people('Anna Berg', 'Samir Noor'), identifiers: {}, source: 's2', ...recorded };
  const compared = compareEntry(mention, [record], []);
  expect([compared.differences.map(({ kind }) => kind), compared.unverified]).toEqual([kinds, unverified]);
});
