/** Which printed names are one person, and which one venue. The names are real ones from reference lists. */
import { describe, expect, it } from 'vitest';
import { authorKey, isPerson, partsOf } from '../../../../../graph/names/author-names.ts';
import { type Author, authorshipsOf, authorsOf } from '../../../../../graph/names/authors.ts';
import { venueName } from '../../../../../graph/names/venue-names.ts';

/** By names alone: a paper for each. */
const people = (...names: string[]) =>
  authors(...names.map((name) => [name])).map(({ name, names }) => [name, names.length]);

/** Each paper is given by its authors, of whom the first is looked for. */
function authors(...papers: (readonly string[])[]) {
  const written = papers.map((names, at) => ({ id: String(at), authors: names.map((name) => ({ name })) }));
  const keys = new Set(papers.map(([first]) => authorKey(partsOf(first!))));
  return authorsOf(written.flatMap(authorshipsOf)).filter(({ key }) => keys.has(key));
}

const papersOf = (found: readonly Author[]) =>
  Object.fromEntries(found.map(({ name, written }) => [name, written.map(({ paper }) => Number(paper)).sort()]));

describe('authors', () => {
  it('are joined when their names say the same, some with initials', () => {
    expect(people('L. Lamport', 'Leslie Lamport', 'L. B. Lamport', 'Leslie B. Lamport')).toEqual([
      ['Leslie Lamport', 4],
    ]);
    expect(people('M. Stonebraker', 'Mike Stonebraker', 'Michael Stonebraker')).toEqual([['Michael Stonebraker', 3]]);
    expect(people('BW Lampson', 'Butler W. Lampson')).toEqual([['Butler W. Lampson', 2]]);
    expect(people('P. A. Bernstein', 'Phil Bernstein', 'Philip A. Bernstein')).toHaveLength(1);
    expect(people('Anastasia Ailamaki', 'Anastassia Ailamaki')).toHaveLength(1);
  });

  it('stay apart when they could be several people', () => {
    expect(people('J. Hellerstein', 'Joseph M. Hellerstein', 'J. L. Hellerstein')).toHaveLength(3);
    expect(people('Y. Zhang', 'Yiying Zhang')).toHaveLength(2);
    expect(people('Rob Johnson', 'Robert Johnson')).toHaveLength(2);
    expect(people('Daniela Weber', 'Daniel Weber')).toHaveLength(2);
    expect(people('IBM Corporation', 'Intel Corporation')).toHaveLength(2);
    expect(people('Lamport', 'Leslie Lamport')).toHaveLength(2);
  });

  it('get a paper under a name that others have too when they wrote with the same people', () => {
    const [remzi, reiter, stoica] = ['Remzi Arpaci-Dusseau', 'Michael Reiter', 'I. Stoica'];
    const found = authors(
      ['Yupu Zhang', remzi],
      ['Yang Zhang', reiter],
      ['Y. Zhang', 'R. Arpaci-Dusseau'],
      ['Y. Zhang', stoica],
      ['Y. Zhang', remzi, reiter],
    );
    expect(papersOf(found)).toEqual({ 'Yupu Zhang': [0, 2], 'Yang Zhang': [1], 'Y. Zhang': [3, 4] });
    expect(papersOf(authors(['Leslie Lamport', 'Robert Shostak'], ['Lamport', 'Shostak'], ['Lamport']))).toEqual({
      'Leslie Lamport': [0, 1],
      Lamport: [2],
    });
  });

  it('get a paper under their surname alone when hardly anybody else has it', () => {
    const many = Array.from({ length: 10 }, () => ['Leslie Lamport']);
    expect(authors(...many, ['Lamport'])).toHaveLength(1);
    expect(authors(...many, ['Lamport'], ['Bob Lamport'], ['Bob Lamport'])).toHaveLength(3);
  });

  it('are the same whatever the order of the papers', () => {
    const papers = ['J. Gray', 'Jim Gray', 'Jim N. Gray', 'John Gray', 'J. N. Gray', 'Gray'].map((name) => [
      name,
      'B. Lampson',
    ]);
    const sorted = (found: readonly Author[]) => found.map(({ name, names }) => [name, [...names].sort()]).sort();
    expect(sorted(authors(...[...papers].reverse()))).toEqual(sorted(authors(...papers)));
  });

  it('have a key of their surname, with the initial where many have it, however the name is written', () => {
    const keyOf = (name: string) => authorKey(partsOf(name));
    for (const name of ['Robbert van Renesse', 'R. van Renesse', 'van Renesse, Robbert']) {
      expect(keyOf(name)).toBe('van renesse');
    }
    expect(keyOf('Yupu Zhang')).toBe('zhang y');
  });

  it.each(['et al.', 'Et al', 'others', 'and others', ''])('are not "%s"', (name) => {
    expect(isPerson(name)).toBe(false);
  });
});

describe('venues', () => {
  it.each([
    ['OSDI', 'OSDI’20'],
    ['OSDI', 'Proc. 4th OSDI, San Diego'],
    ['OSDI', "6th USENIX Symposium on Operating Systems Design and Implementation (OSDI '04)"],
    ['OSDI', 'Proceedings of the 7th Symposium on Operating Systems Design and Implementation, Seattle, WA'],
    ['NSDI', '11th USENIX Symposium on Networked Systems Design and Implementation'],
    ['SIGMOD Record', 'ACM SIGMOD Record'],
    ['SIGMOD', 'Proc. ACM International Conference on Management of Data, Santa Barbara, CA'],
    ['PVLDB', 'Proceedings of the VLDB Endowment'],
    ['VLDB', 'Proc. of the 20th Int. Conf. on Very Large Data Bases'],
    ['ACM Transactions on Computer Systems', 'ACM Trans. Comput. Syst'],
    ['Communications of the ACM', 'Commun. ACM'],
    ['ICDCS', 'International Conference on Distributed Computing Systems'],
    ['DISC', '26th International Symposium on Distributed Computing'],
    ['IEEE Computer', 'Computer 21, 2'],
    ['Computer Networks', 'Computer Networks, 31(4)'],
    ['ECOOP', 'ECOOP  LNCS 1241, Springer-Verlag'],
    ['Data Compression', 'Proceedings of the Data Compression Conference, Snowbird, UT'],
  ])('are %s, printed as "%s"', (name, printed) => {
    expect(venueName(printed)).toBe(name);
  });

  it.each([
    'Proceedings of the',
    'URL',
    'Technical Report TR92-008, University of Florida',
    'Sun Microsystems, Inc',
    'Springer',
    '',
    '(1999)',
  ])('are not "%s"', (printed) => {
    expect(venueName(printed)).toBeNull();
  });
});
