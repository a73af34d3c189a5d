import { expect, it } from 'vitest';
import { translateError } from '../../../../graph/sqlite/sqlite-errors.ts';

// As the driver throws it. A real folder would not do: root may write anywhere.
it('explains a store in a read-only folder', () => {
  const thrown = Object.assign(new Error('attempt to write a readonly database'), {
    code: 'UNKNOWN_SQLITE_ERROR_1544',
    rawCode: 1544,
  });
  expect(translateError(thrown, '/home/stemma.db')).toMatchObject({
    code: 'store-unavailable',
    message: 'No permission to write to the store /home/stemma.db.',
  });
});
