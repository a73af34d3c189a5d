/** `stemma backup` and `stemma restore`: everything that the user made in one file, and back. */
import { backUpHome, type Manifest } from '../../app/backup.ts';
import { type RestoredWorkspace, restoreHome } from '../../app/restore.ts';
import { configureHome, type Overrides, warn } from '../../app/session.ts';
import { defaultWorkspace } from '../../app/workspaces.ts';
import { counted } from '../../graph/model/phrasing.ts';
import type { LibraryCounts } from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { print } from '../run/output.ts';

export async function backupCommand(file: string, overrides: Overrides): Promise<void> {
  const { saved, missing } = await backUpHome(configureHome(overrides), file);
  for (const [workspace, counts] of saved) print(`Saved ${contentsOf(counts)}${ofWorkspace(workspace)} in ${file}.`);
  reportMissing(missing, 'saved');
}

export async function restoreCommand(
  file: string,
  { from, ...overrides }: Overrides & { readonly from?: string },
): Promise<void> {
  const home = configureHome(overrides);
  const onRestored = (restored: RestoredWorkspace) => {
    print(describeRestored(restored, file, overrides));
    if (restored.graphProblem === null) return;
    warn(`The graph was not restored. ${restored.graphProblem}`);
    process.exitCode = exitCodes.partsMissing;
  };
  reportMissing(await restoreHome(home, file, onRestored, from), 'restored');
}

function reportMissing(missing: Manifest['missing'], what: 'saved' | 'restored'): void {
  for (const { workspace, reason } of missing) {
    warn(`The workspace ${workspace} was not ${what}. ${reason}`);
    process.exitCode = exitCodes.partsMissing;
  }
}

function describeRestored(
  { workspace, before, now, formerFile, damagedFile }: RestoredWorkspace,
  file: string,
  { store }: Overrides,
): string {
  const lines = [`The library${ofWorkspace(workspace)} has ${contentsOf(now)}, as saved in ${file}.`];
  const where =
    (workspace === defaultWorkspace ? '' : ` --workspace ${workspace}`) +
    (store === undefined ? '' : ` --store ${store}`);
  if (damagedFile !== null) lines.push(`The damaged file is kept as ${damagedFile}.`);
  if (formerFile !== null) {
    lines.push(
      damagedFile === null
        ? `This replaced ${contentsOf(before)}. To bring them back: stemma restore ${formerFile}${where}`
        : `The read marks from before are kept in the backup ${formerFile}.`,
    );
  }
  return lines.join('\n');
}

function ofWorkspace(name: string): string {
  return name === defaultWorkspace ? '' : ` of the workspace ${name}`;
}

function contentsOf({ works, lists }: LibraryCounts): string {
  return `${counted(works, 'paper')} and ${counted(lists, 'list')}`;
}
