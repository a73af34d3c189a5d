/** Examines the workspaces of a home. One that cannot be opened is a finding, and does not keep the others from being checked. */
import { existsSync } from 'node:fs';
import { checkLeftovers, examine, type Finding } from '../ingest/index.ts';
import { asFailure } from './backup.ts';
import type { Config } from './config.ts';
import { closeStores, hasLibrary, openConfiguredStore, openStores, workspaceInUse } from './session.ts';
import { checkWorkspacesFolder, defaultWorkspace, forWorkspace, inWorkspace, listWorkspaces } from './workspaces.ts';

export interface WorkspaceFinding extends Finding {
  readonly workspace: string;
}

/**
 * @param home if it names a workspace, only that one is examined
 * @param options.store as an option gave it: only the workspace in use is examined, with that store
 */
export async function examineHome(
  home: Config,
  { mend, store }: { readonly mend: boolean; readonly store?: string | undefined },
): Promise<WorkspaceFinding[]> {
  const all = listWorkspaces(home);
  const named = (workspace: string, findings: readonly Finding[]) =>
    findings.map(({ advice, ...finding }) => ({
      ...finding,
      advice: advice === null || all.length === 1 ? advice : forWorkspace(advice, workspace),
      workspace,
    }));
  const isOne = home.workspace !== null || store !== undefined;
  const findings = isOne ? [] : named(defaultWorkspace, await orFailure(async () => checkWorkspacesFolder(home)));
  if (isOne || all.length === 1) {
    const config = workspaceInUse(home, store);
    return [...findings, ...named(config.workspace ?? defaultWorkspace, await examineWorkspace(config, mend))];
  }
  for (const name of all) {
    // A home may have all its papers in other workspaces.
    const isUnused = name === defaultWorkspace && home.root.store === null && !existsSync(home.root.library);
    const check = async () =>
      isUnused ? checkLeftovers(home.root.home, mend) : examineWorkspace(inWorkspace(home, name), mend);
    findings.push(...named(name, await orFailure(check)));
  }
  return findings;
}

async function examineWorkspace(config: Config, mend: boolean): Promise<Finding[]> {
  const isServerAlone = config.store !== null && !(await hasLibrary(config));
  const stores = isServerAlone
    ? { library: null, graph: await openConfiguredStore(config, { create: false }) }
    : await openStores(config, { create: false });
  try {
    return await examine({ ...stores, home: config.home }, { mend });
  } finally {
    if (stores.library === null) await stores.graph.close();
    else await closeStores(stores);
  }
}

async function orFailure(check: () => Promise<unknown>): Promise<readonly Finding[]> {
  try {
    return ((await check()) as readonly Finding[] | undefined) ?? [];
  } catch (error) {
    const { message, hint } = asFailure(error);
    return [{ state: 'open', found: message, advice: hint }];
  }
}
