/** Keeps commands from using the store's own file as another one: only SQLite may open it, and an export would replace it. */
import { type Stats, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { StemmaError } from '../graph/index.ts';

/**
 * @param named whatever a person named on the command line; what is no file is ignored
 * @throws StemmaError `wrong-use`
 */
export function refuseStoreFile(store: string, named: readonly string[]): void {
  const paths = [store, `${store}-wal`, `${store}-shm`];
  const files = paths.flatMap((path) => statOf(path) ?? []);
  const found = named.find((name) => {
    const stats = statOf(name);
    // A link has another name; a log that is not there now has no file yet.
    return paths.includes(resolve(name)) || files.some(({ dev, ino }) => stats?.dev === dev && stats.ino === ino);
  });
  if (found === undefined) return;
  throw new StemmaError('wrong-use', `${found} is the store itself, which only Stemma may open.`, {
    hint: 'Name another file. stemma export writes papers, and stemma backup everything, into a new one.',
  });
}

function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
