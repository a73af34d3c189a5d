/** `stemma backup` and `stemma restore`: the whole library in a file, and back. */

import { printable } from '../../app/printable.ts';
import { configure } from '../../app/session.ts';
import { backUpLibrary, type LibraryCounts, restoreLibrary } from '../../ingest/index.ts';
import { counted } from '../text/report.ts';

export function backupCommand(file: string): void {
  const saved = backUpLibrary(configure().library, file);
  process.stdout.write(printable(`Saved ${contentsOf(saved)} in ${file}.\n`));
}

export async function restoreCommand(file: string): Promise<void> {
  const { before, now, formerFile } = await restoreLibrary(configure().library, file, new Date());
  const lines = [`The library has ${contentsOf(now)}, as saved in ${file}.`];
  if (formerFile !== null) {
    lines.push(`This replaced ${contentsOf(before)}. To bring them back: stemma restore ${formerFile}`);
  }
  process.stdout.write(printable(`${lines.join('\n')}\n`));
}

function contentsOf({ works, lists }: LibraryCounts): string {
  return `${counted(works, 'paper')} and ${counted(lists, 'list')}`;
}
