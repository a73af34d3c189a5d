/** Fetching a topic from the page: what is offered, how far it is, and the answer that follows. */
import { signal } from '@preact/signals';
import { createAddingApi, type JobReport, type NewList, type RunningJob } from '../api/adding-client.ts';
import type { SaidQuestion } from '../api/client.ts';
import { ApiError, asApiError, besidePage } from '../api/request.ts';
import { type Workspace, workspacesApi } from '../api/workspaces-client.ts';
import type { Explorer } from './explorer.ts';
import { createOwnWorkspace, justAdded, proposedWorkspace } from './own-workspace.ts';

export interface WantedTopic {
  /** Empty while the reader has still to name it. */
  readonly words: string;
  /** The question to answer afterwards; the plan unless given. */
  readonly asked?: string | undefined;
}

export interface TopicFetch extends WantedTopic {
  readonly isRunning: boolean;
  readonly job: RunningJob | null;
  readonly error: ApiError | null;
  readonly stop?: () => void;
}

export const topicFetch = signal<TopicFetch | null>(null);

/** Shows the form; nothing is fetched yet. */
export function offerTopic(wanted: WantedTopic): void {
  if (topicFetch.peek()?.isRunning !== true) topicFetch.value = { ...wanted, isRunning: false, job: null, error: null };
}

/** Beside nothing but the demo, a topic goes straight into a workspace of its own. Elsewhere that is offered afterwards. */
export async function fetchTopic(explorer: Explorer, wanted: WantedTopic): Promise<void> {
  if (topicFetch.peek()?.isRunning === true) return;
  const show = (state: Partial<TopicFetch>): void => {
    topicFetch.value = { ...topicFetch.peek()!, ...state };
  };
  topicFetch.value = { ...wanted, isRunning: true, job: null, error: null };
  let own: { workspace: Workspace; isNew: boolean } | null = null;
  try {
    if ((await explorer.api.contents()).isOnlyDemo) own = await workspaceFor(wanted.words.replace(/\s*\(.*/, ''));
    const api = createAddingApi(() => own?.workspace.path);
    const given: NewList = { name: wanted.words, text: `topic: ${wanted.words}` };
    const started = await api.add(given);
    show({ job: started, stop: () => void api.stop(started.id).catch(() => {}) });
    const ended = await api.watch(started, (job) => show({ job }));
    if (ended.status !== 'done') throw new ApiError('internal', ended.problem ?? 'Stopped. Nothing was added.');
    const list = (ended.report as JobReport).lists[0]!;
    const answer = await questionToAnswer(wanted, list.title, own?.workspace.path);
    if (own !== null) return location.assign(besidePage(explorer.addressOf(answer), own.workspace.path));
    topicFetch.value = null;
    justAdded.value = { given, list, isWhole: true, name: list.title };
    explorer.actions.askSaid(answer);
    explorer.actions.refresh();
  } catch (error) {
    // If the server is gone, the failure below says so.
    if (own?.isNew === true) await workspacesApi.remove(own.workspace.name).catch(() => {});
    show({ isRunning: false, error: asApiError(error) });
  }
}

/** A topic that was fetched before goes to the same workspace again. */
async function workspaceFor(words: string): Promise<{ workspace: Workspace; isNew: boolean }> {
  const former = (await workspacesApi.all()).find(({ name }) => name === proposedWorkspace(words));
  const titles = former === undefined ? [] : await workspacesApi.listTitles(former.path);
  if (former !== undefined && titles.some((title) => title.toLowerCase() === words.toLowerCase())) {
    return { workspace: former, isNew: false };
  }
  return { workspace: await createOwnWorkspace(words), isNew: true };
}

/** What was asked, if the graph understands it now; else the topic's plan. */
async function questionToAnswer({ asked }: WantedTopic, topic: string, page?: string): Promise<SaidQuestion> {
  const understood = asked === undefined ? null : await workspacesApi.understand(asked, page).catch(() => null);
  if (understood !== null && 'question' in understood && understood.question.ask !== 'paper') return understood;
  return { question: { ask: 'plan', of: { text: topic, kind: 'topic', papers: [] } }, said: topic };
}
