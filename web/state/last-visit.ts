/** What this browser remembers for the next visit: the last workspace, and the last study plan of each. */
import { signal } from '@preact/signals';
import { store, stored } from '../api/storage.ts';
import { workspacesApi } from '../api/workspaces-client.ts';

const planName = `stemma.plan.${location.pathname}`;

/** The query string of the plan that was open last in this workspace. */
export const lastPlan = signal(stored(planName));

export function rememberPlan(query: string): void {
  store(planName, query);
  lastPlan.value = query;
}

/** Goes to the last workspace when a new tab opens the server's bare URL; otherwise remembers the open one. */
export async function returnToLastWorkspace(): Promise<void> {
  const isNewTab = stored('stemma.visited', 'sessionStorage') === null && document.referrer === '';
  store('stemma.visited', 'yes', 'sessionStorage');
  const isBare = location.search + location.hash === '' && !location.pathname.includes('/w/');
  const all = await workspacesApi.all().catch(() => []);
  // Servers that were started with different workspaces each remember their own last one.
  const name = `stemma.workspace.${all.flatMap((each) => (each.fixed ? each.name : [])).join()}`;
  const last = all.find((each) => each.name === stored(name));
  const current = all.find((each) => each.current);
  if (isNewTab && isBare && last?.current === false) location.replace(last.path);
  else if (current !== undefined) store(name, current.name);
}
