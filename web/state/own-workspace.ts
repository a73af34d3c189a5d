/** A workspace of its own for papers that have nothing to do with the open one. */
import { signal } from '@preact/signals';
import type { NewList } from '../api/adding-client.ts';
import { type Workspace, workspacesApi } from '../api/workspaces-client.ts';

export interface JustAdded {
  readonly given: NewList;
  readonly list: { readonly id: string; readonly title: string };
  /** Whether `given` is all there is of the list. Otherwise earlier lines or decisions would be lost, and it stays here too. */
  readonly isWhole: boolean;
  /** What the workspace is named after. */
  readonly name: string;
}

/** The paper or topic that was just added and answered. The offer of a workspace for it is shown above that answer. */
export const justAdded = signal<JustAdded | null>(null);

/** The first words of a title, as the name of a workspace. */
export function proposedWorkspace(title: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? [];
  const telling = words.filter((word) => !/^(?:an?|the|of|on|in|for|and|to|is|awesome)$/.test(word));
  return [...telling.slice(0, 3).join('-')].slice(0, 40).join('') || 'papers';
}

/** A workspace's name for a title, with a number if the name is taken. */
export async function freeName(title: string): Promise<string> {
  const [taken, proposed] = [new Set((await workspacesApi.all()).map(({ name }) => name)), proposedWorkspace(title)];
  let name = proposed;
  for (let number = 2; taken.has(name); number++) name = `${proposed}-${number}`;
  return name;
}

export async function createOwnWorkspace(title: string): Promise<Workspace> {
  return workspacesApi.create(await freeName(title));
}
