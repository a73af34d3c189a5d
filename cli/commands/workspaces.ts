/** `stemma workspaces`: lists, creates, chooses, renames and removes workspaces. */
import { configureHome } from '../../app/session.ts';
import {
  chooseWorkspace,
  chosenWorkspace,
  createWorkspace,
  listWorkspaces,
  movableWorkspace,
  removeWorkspace,
  renameWorkspace,
  workspaceName,
} from '../../app/workspaces.ts';
import { StemmaError } from '../../graph/index.ts';
import { confirmed } from '../run/confirm.ts';
import { type JsonOption, printResult, tell } from '../run/output.ts';

export function listCommand(options: JsonOption): void {
  const config = configureHome();
  const inUse = workspaceName(config.workspace ?? chosenWorkspace(config));
  for (const name of listWorkspaces(config)) {
    const current = name === inUse;
    printResult(options, { name, current }, `${current ? '*' : ' '} ${name}`);
  }
}

export async function createCommand(
  given: string,
  { store, database }: { readonly store?: string; readonly database?: string },
): Promise<void> {
  if (store === undefined && database !== undefined) throw new StemmaError('wrong-use', '--database needs --store.');
  const name = await createWorkspace(
    configureHome(),
    given,
    store === undefined ? undefined : { store, database: database ?? null },
  );
  tell(`Created ${name}. Add --workspace ${name} to a command, or run: stemma workspaces use ${name}`);
}

export async function useCommand(given: string): Promise<void> {
  tell(`Commands use the workspace ${await chooseWorkspace(configureHome(), given)}.`);
}

export async function renameCommand(given: string, to: string): Promise<void> {
  tell(`The workspace is now called ${await renameWorkspace(configureHome(), given, to)}.`);
}

export async function removeCommand(given: string, { yes }: { readonly yes?: boolean }): Promise<void> {
  const config = configureHome();
  const name = movableWorkspace(config, given);
  if (yes !== true && !(await confirmed(`Remove ${name} with its lists, decisions and read marks?`))) {
    throw new StemmaError('wrong-use', 'Nothing was removed.', {
      hint: `To remove it: stemma workspaces remove ${name} --yes`,
    });
  }
  const target = await removeWorkspace(config, name);
  tell(`Removed ${name}.${target === null ? '' : ` It was a link; its files are still in ${target}.`}`);
}
