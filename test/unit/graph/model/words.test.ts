import { expect, it } from 'vitest';
import { distinctWords, singular, stem } from '../../../../graph/model/words.ts';

it('takes the endings of plurals away and leaves other words alone', () => {
  const words = 'clocks queries classes consensus gas raft2s process'.split(' ');
  expect(words.map(singular).join(' ')).toBe('clock query class consensus gas raft2s process');
});

it.each([
  'behaviour behaviors',
  'optimisation optimization',
  'modelling modeling models',
  'trap trapping traps',
  'paediatric pediatric',
  'centre centers',
])('gives one stem to %s', (words) => {
  expect(new Set(words.split(' ').map(stem)).size).toBe(1);
});

it.each(['organ organization', 'general generation', 'gene genome'])('keeps %s apart', (words) => {
  expect(new Set(words.split(' ').map(stem)).size).toBe(2);
});

it('compares titles without their stop words, in any spelling', () => {
  expect(distinctWords('A study of the Γ-convergence of tumours')).toEqual(distinctWords('Gamma convergence: tumor'));
});
