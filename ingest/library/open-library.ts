/** Opens the library's file, and makes one of a file of the version before. */
import { randomUUID } from 'node:crypto';
import { openStoreFile, warnOnce } from '../../graph/sqlite/open-file.ts';
import { Library } from './library.ts';
import { libraryPart } from './schema.ts';
import { finishMigration, setAsideFormerStore } from './upgrade/former-file.ts';

export interface LibraryOptions {
  /** `STEMMA_HOME/stemma.db`. */
  readonly path: string;
  /** Whether a missing file is made, with its folder; default true. */
  readonly create?: boolean;
  /** Whether a file of version 0.1 is copied before it is migrated; default true. */
  readonly safetyCopy?: boolean;
  /** Told, once each, of damaged text and of a long wait for another writer. */
  readonly onWarning?: (message: string) => void;
  /** Called once, when the library is closed. */
  readonly onClose?: () => void;
}

/** @throws StemmaError `not-found` (with `create: false`), `store-unavailable`, `store-damaged`, `store-newer`, `store-busy` */
export function openLibrary({
  path,
  create = true,
  safetyCopy = true,
  onWarning = () => {},
  onClose,
}: LibraryOptions): Library {
  const connection = openStoreFile(path, {
    create,
    part: libraryPart,
    before: (opened) => setAsideFormerStore(opened, safetyCopy, onWarning),
  });
  warnOnce(connection, onWarning);
  try {
    // Writes only once: a reader must not wait for a writer.
    if (connection.get('SELECT 1 FROM library_state') === undefined)
      connection.run('INSERT OR IGNORE INTO library_state VALUES (1, ?, 0, 0)', [randomUUID()]);
    finishMigration(connection);
    return new Library(connection, onClose);
  } catch (error) {
    connection.close();
    throw error;
  }
}
