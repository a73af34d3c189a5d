/** Papers that are added beside nothing but the demo are read in a new workspace, which is then named after them. */
import { signal } from '@preact/signals';
import { type AddingApi, createAddingApi } from '../api/adding-client.ts';
import { besidePage } from '../api/request.ts';
import { type Workspace, workspacesApi } from '../api/workspaces-client.ts';
import { stemmaOf } from '../questions/stemma.ts';
import { groupsOf, singlePaper, warningsOf } from './added-lines.ts';
import type { Adding } from './adding.ts';
import type { Explorer } from './explorer.ts';
import { fieldName } from './field-name.ts';
import { createOwnWorkspace, freeName } from './own-workspace.ts';

/** The reader wants the papers in the demo. */
export const addsToDemo = signal(false);
/** Where this page sends papers; null: to its own workspace. */
export const newField = signal<{ readonly workspace: Workspace; readonly isNamed: boolean } | null>(null);

/** Creates the workspace with the first list. Its path changes with its name, so each request looks it up. */
export function firstFieldApi(explorer: Explorer): AddingApi {
  const api = createAddingApi(() => newField.peek()?.workspace.path);
  const add: AddingApi['add'] = async (list) => {
    if (newField.peek() === null && !addsToDemo.peek() && (await explorer.api.contents()).isOnlyDemo)
      newField.value = { workspace: await createOwnWorkspace('new field'), isNamed: false };
    return api.add(list);
  };
  return { ...api, add };
}

/**
 * Names the workspace once all lists are read, and opens it unless there are open lines or warnings. If no paper was found, it is
 * removed, unless it has its name already: it may then hold the reader's decisions, or papers added in another tab.
 */
export async function finishField(explorer: Explorer, adding: Adding): Promise<void> {
  const [field, lists] = [newField.peek(), adding.lists.peek()];
  if (field === null || lists.some(({ read, failure, job }) => !(read || failure || job?.status === 'cancelled')))
    return;
  const { name } = field.workspace;
  const filled = lists.filter((list) => {
    const { found, open } = groupsOf(list);
    // An identifier that no source knows gives a stub without citations.
    return open.length > 0 || found.some(({ paper }) => paper.status === 'full' || paper.counts.citations > 0);
  });
  if (filled.length === 0) {
    if (field.isNamed) return;
    newField.value = null;
    adding.discard();
    await workspacesApi.remove(name);
    return;
  }
  if (!field.isNamed)
    newField.value = { workspace: await workspacesApi.rename(name, await freeName(fieldName(filled))), isNamed: true };
  const isClean = filled.every(
    (list) => groupsOf(list).open.length + groupsOf(list).missing.length + warningsOf(list).length === 0,
  );
  if (isClean && filled.length === lists.length) location.assign(fieldUrl(explorer, adding));
}

/** The family tree of a single paper, else the map. */
export function fieldUrl({ urlOf }: Explorer, { lists }: Adding): string {
  const paper = singlePaper(lists.value.at(-1));
  return besidePage(paper === null ? '/' : urlOf(stemmaOf([paper], { way: 'both' })), newField.value!.workspace.path);
}
