/** The shortcuts for the usual forms of a database's references give what the general rules give. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { guessName, surname as surnameOf } from '../../../graph/model/name-parts.ts';
import { hashKey } from '../../../ingest/library/evidence/key-hash.ts';
import { identifierIn } from '../../../ingest/read/cited/wos-reference.ts';
import { readPerson } from '../../../ingest/read/entry/people.ts';
import { toSurname } from '../../../ingest/works/surnames.ts';
import { sortWords } from '../../../ingest/works/title-similarity.ts';

const surnames = ['Berg', 'Li', 'The', 'Jr', 'Iii', 'Phd', 'Others', 'Team', 'Collaboration', 'Della', 'Saint'];
const seeded = { seed: 1, numRuns: 300 };

// No shortcut takes a text with a space behind it.
it.each(surnames)('reads initials and %s', (surname) => {
  for (const name of ['A.', 'A. B.', 'A. B. C. D.', 'A. B. C. D. E. F.'].map((given) => `${given} ${surname}`)) {
    expect(guessName(name)).toEqual(guessName(`${name} `));
    expect(surnameOf(name)).toBe(surnameOf(`${name} `));
    expect(toSurname(name)).toBe(toSurname(`${name} `));
  }
});

it('tells people from organizations before initials', () => {
  expect(['Berg AB', 'Team RC', 'Collaboration A'].map(readPerson)).toEqual([
    { family: 'Berg', given: 'A. B.' },
    { literal: 'Team RC' },
    { literal: 'Collaboration A' },
  ]);
});

it('reads a DOI', () => {
  const doi = fc.tuple(
    fc.constantFrom('1234', '5555', '48550'),
    fc.stringMatching(/^(arXiv\.1706\.03762)?[\w.:;/()#%-]{0,9}$/),
  );
  fc.assert(
    fc.property(doi, ([prefix, rest]) => {
      expect(identifierIn(`10.${prefix}/${rest}`)).toEqual(identifierIn(`10.${prefix}/${rest} `));
    }),
    seeded,
  );
});

it('sorts words, and hashes a key in two parts', () => {
  fc.assert(
    fc.property(
      fc.array(fc.stringMatching(/^[a-cé]{0,3}$/), { maxLength: 40, size: 'max' }),
      fc.string(),
      (words, prefix) => {
        const text = words.join(' ');
        expect(sortWords(text)).toBe(text.split(' ').sort().join(' '));
        expect(hashKey(text, prefix)).toBe(hashKey(prefix + text));
      },
    ),
    seeded,
  );
});
