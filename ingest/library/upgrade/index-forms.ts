/** A schema step. Append it again whenever the keys of forms change, or new evidence would not find the stored forms. */

import { chunks } from '../../../graph/model/arrays.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { FormReader } from '../../works/forms/forms.ts';
import { hashedKeysOf } from '../evidence/form-keys.ts';
import { FormRows, writeFormKeys } from '../evidence/form-rows.ts';

/** Rebuilds the index of forms. Nothing is merged, so every paper keeps its id. */
export function indexFormsAgain(connection: Connection): void {
  connection.exec('DELETE FROM form_keys');
  for (const components of chunks(connection.all<[number]>('SELECT DISTINCT component FROM forms').flat(), 5_000)) {
    const forms = new FormRows(connection, new FormReader()).rowsOfComponents(components);
    const keyed = forms.map(({ n, form }) => [n, hashedKeysOf(form)] as const);
    writeFormKeys(connection, keyed);
  }
}
