/** What this browser remembers for the next visit: the last workspace, and the last study plan of each. */
import { signal } from '@preact/signals';
import { workspacesApi } from '../api/workspaces-client.ts';

/** Reads a value, after storing `next` if given. Storage may be forbidden: then nothing is remembered. */
function remembered(storage: 'localStorage' | 'sessionStorage', name: string, next?: string): string | null {
  try {
    const value = globalThis[storage].getItem(name);
    if (next !== undefined) globalThis[storage].setItem(name, next);
    return value;
  } catch {
    return null;
  }
}

const planName = `stemma.plan.${location.pathname}`;

/** The query string of the plan that was open last in this workspace. */
export const lastPlan = signal(remembered('localStorage', planName));

export function rememberPlan(query: string): void {
  remembered('localStorage', planName, query);
  lastPlan.value = query;
}

/** Goes to the last workspace when a new tab opens the server's bare URL; otherwise remembers the open one. */
export async function returnToLastWorkspace(): Promise<void> {
  const isNewTab = remembered('sessionStorage', 'stemma.visited', 'yes') === null && document.referrer === '';
  const isBare = location.search + location.hash === '' && !location.pathname.includes('/w/');
  const all = await workspacesApi.all().catch(() => []);
  // A server that was started with another workspace has a memory of its own.
  const name = `stemma.workspace.${all.flatMap((each) => (each.fixed ? each.name : [])).join()}`;
  const last = all.find((each) => each.name === remembered('localStorage', name));
  if (isNewTab && isBare && last?.current === false) location.replace(last.path);
  else remembered('localStorage', name, all.find(({ current }) => current)?.name);
}
