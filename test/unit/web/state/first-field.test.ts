import { signal } from '@preact/signals';
import { afterEach, expect, it, vi } from 'vitest';
import { finishField, newField } from '../../../../web/state/first-field.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  newField.value = null;
});

it.each([
  [false, ['DELETE ./api/workspaces/tides']],
  [true, []],
])('when no paper was found and the workspace was named before is %s, sends %j', async (isNamed, expected) => {
  const sent: string[] = [];
  vi.stubGlobal('fetch', async (url, { method }) => {
    sent.push(`${method} ${url}`);
    return Response.json({ items: [] });
  });
  newField.value = { workspace: { name: 'tides', path: '/w/tides/', current: false, fixed: false }, isNamed };
  const read = { id: 'a', title: 'a', entries: [], candidates: new Map() };
  const lists = signal([{ given: { name: 'a' }, job: null, read, rejected: new Set(), failure: null }]);
  await finishField({}, { lists, discard: () => {} });
  expect(sent).toEqual(expected);
  expect(newField.value !== null).toBe(isNamed);
});
