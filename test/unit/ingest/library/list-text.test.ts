import { expect, it } from 'vitest';
import { fromStoredText, toStoredText } from '../../../../ingest/library/lists/list-text.ts';

const long = '- Gödel 𝔘 1931\r\n'.repeat(30_000);

it('gives back a long text, a short one, and one that looks compressed', () => {
  const stored = toStoredText(long);
  expect(stored.length).toBeLessThan(long.length / 3);
  for (const text of [long, '- Gödel', stored]) expect(fromStoredText(toStoredText(text), 'a')).toBe(text);
});

it('names the list whose compressed text is damaged', () => {
  expect(() => fromStoredText(toStoredText(long).slice(0, -20), 'field')).toThrow('list "field" is damaged');
});
