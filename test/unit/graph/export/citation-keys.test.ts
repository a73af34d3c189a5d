import { expect, it } from 'vitest';
import { baseKey, TakenKeys } from '../../../../graph/names/citation-keys.ts';

it.each([
  ['Leslie Lamport', 1998, 'The Part-Time Parliament', 'lamport1998part'],
  ['Robbert van Renesse', 2004, 'Chain Replication', 'vanrenesse2004chain'],
  ['Łukasz Strużyński', 2010, 'Überblick', 'struzynski2010uberblick'],
  ['The PostgreSQL Group', 2001, 'A Manual', 'postgresql2001manual'],
  ["Seán O'Malley", 2001, 'On the Of', 'omalley2001on'],
  ['Berg A.B.', 2019, 'Tidal mixing', 'berg2019tidal'],
  ['王小明', 2001, '分布式', 'wangxiaoming2001fenbushi'],
  ['Олена Коваленко', 2019, 'Вода та лід', 'kovalenko2019voda'],
  [null, null, '2PC', 'anonnd2pc'],
])('%s %s "%s" has the key %s', (name, year, title, key) => {
  expect(baseKey({ authors: name === null ? [] : [{ name }], year, title })).toBe(key);
});

it('adds letters to a key that is taken, and passes over the keys of others in any case', () => {
  const taken = new TakenKeys();
  taken.take('LogB');
  const keys = Array.from({ length: 28 }, () => taken.takeNext('log'));
  expect([...keys.slice(0, 3), ...keys.slice(-3)]).toEqual(['log', 'loga', 'logc', 'logz', 'logaa', 'logab']);
});
