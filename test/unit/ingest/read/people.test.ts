import { expect, it } from 'vitest';
import { readPerson } from '../../../../ingest/read/entry/people.ts';

it('tells people from organizations before initials', () => {
  expect(['Berg AB', 'Team RC', 'Collaboration A'].map(readPerson)).toEqual([
    { family: 'Berg', given: 'A. B.' },
    { literal: 'Team RC' },
    { literal: 'Collaboration A' },
  ]);
});
