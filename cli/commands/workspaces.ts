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

export function listCommand({ json }: { readonly json?: boolean }): void {
  const config = configureHome();
  const inUse = workspaceName(config.workspace ?? chosenWorkspace(config));
  for (const name of listWorkspaces(config)) {
    const current = name === inUse;
    process.stdout.write(json === true ? `${JSON.stringify({ name, current })}\n` : `${current ? '*' : ' '} ${name}\n`);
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
  process.stderr.write(
    `Created ${name}. Add --workspace ${name} to a command, or run: stemma workspaces use ${name}\n`,
  );
}

export async function useCommand(given: string): Promise<void> {
  process.stderr.write(`Commands use the workspace ${await chooseWorkspace(configureHome(), given)}.\n`);
}

export async function renameCommand(given: string, to: string): Promise<void> {
  process.stderr.write(`The workspace is now called ${await renameWorkspace(configureHome(), given, to)}.\n`);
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
  process.stderr.write(
    `Removed ${name}.${target === null ? '' : ` It was a link; its files are still in ${target}.`}\n`,
  );
}
