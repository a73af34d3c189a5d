import { expect, it } from 'vitest';
import { fieldName } from '../../../../web/state/field-name.ts';

const titles = [
  'A P300-based brain-computer interface',
  'Brain–Computer Interface technology: a review',
  'EEG-based control of a brain-computer interface',
  'A review of EEG-based methods',
];
const added = (given: object, title: string, own = titles) => {
  const entries = own.map((each, at) => ({ key: `${at}`, status: 'matched', paper: { id: `${at}`, title: each } }));
  return { given, job: null, rejected: new Set(), read: { title, entries } };
};

it.each([
  ['an export', added({ name: 'savedrecs (1).txt', bytes: '' }, 'savedrecs (1)'), 'brain computer interface'],
  ['unnamed text', added({ name: 'Added on May 3', text: 'x' }, 'Added on May 3'), 'brain computer interface'],
  ['one paper', added({ name: 'My papers', text: 'x', adds: true }, 'My papers', ['Tides']), 'Tides'],
  ['a file with a heading', added({ name: 'README.md', bytes: '' }, 'Awesome BCI'), 'Awesome BCI'],
  ['named text', added({ name: 'My course', text: 'x' }, 'My course'), 'My course'],
])('names the field of %s', (_, list, name) => expect(fieldName([list])).toBe(name));
