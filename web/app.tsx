/**
 * The shell: two columns that never change their size. On the left a stack: the question with its list, over it an open
 * paper. On the right the picture, which stays where it is whatever is opened.
 */
import { useEffect, useRef } from 'preact/hooks';
import { AddingSlot } from './panels/adding/adding-slot.tsx';
import { Announcer } from './panels/announcer.tsx';
import { Attributions } from './panels/attributions.tsx';
import { Examples } from './panels/examples.tsx';
import { Failure } from './panels/failure.tsx';
import { Help } from './panels/help/help.tsx';
import { useKeptFocus } from './panels/keep-focus.ts';
import { onDemand } from './panels/on-demand.tsx';
import { ReadAs } from './panels/search/read-as.tsx';
import { SearchBox } from './panels/search/search-box.tsx';
import { Starting } from './panels/topics/starting.tsx';
import { Tray } from './panels/tray/tray.tsx';
import { EmptyGraph, Waiting } from './panels/waiting.tsx';
import { WorkspaceMenu } from './panels/workspaces/workspace-menu.tsx';
import { ShareMenu } from './share/share-menu.tsx';
import { ExplorerContext, useExplorer } from './state/context.ts';
import type { Explorer } from './state/explorer.ts';
import { ThemeSwitch } from './theme/theme-switch.tsx';
import { allViews } from './views/all-views.ts';
import { NetworkSwitch } from './views/network/network-switch.tsx';

const PaperPanel = onDemand(async () => (await import('./panels/paper/paper-panel.tsx')).PaperPanel);

export function App({ explorer }: { readonly explorer: Explorer }) {
  return (
    <ExplorerContext.Provider value={explorer}>
      <a class="skip" href="#list">
        Skip to the list
      </a>
      <div class="shell">
        <Header />
        <Columns />
        <Tray />
        <Announcer />
      </div>
    </ExplorerContext.Provider>
  );
}

function Header() {
  const { actions } = useExplorer();
  return (
    <header class="header">
      <h1 class="wordmark">
        <a
          href="./"
          onClick={(event) => {
            event.preventDefault();
            actions.goHome();
          }}
        >
          Stemma
        </a>
      </h1>
      <WorkspaceMenu />
      <SearchBox />
      <Examples />
      <NetworkSwitch />
      <button type="button" class="button" onClick={() => actions.openAdding()}>
        Add papers
      </button>
      <ShareMenu />
      <Help />
      <ThemeSwitch />
    </header>
  );
}

function Columns() {
  const { shown, state, status, adding } = useExplorer();
  const answered = shown.value;
  const { question } = state.value;
  // Controls show what was asked last, also while its answer is on the way.
  const now = answered?.question.ask === question.ask ? { ...answered, question } : answered;
  const view = allViews.find(({ kind }) => kind.ask === now?.question.ask);
  const isPaperOpen = state.value.paper !== null;
  const column = useRef<HTMLElement>(null);
  const list = useRef<HTMLDivElement>(null);
  useKeptFocus(column);
  useEffect(() => {
    // The button that closed the paper is gone: the reader goes on in the list under it.
    if (isPaperOpen) return () => list.current?.querySelector<HTMLElement>('h2')?.focus({ preventScroll: true });
    return undefined;
  }, [isPaperOpen]);
  const isAdding = adding.value !== null;
  return (
    <>
      <section ref={column} class="column" id="list" aria-label="List" tabIndex={-1}>
        <Starting />
        <Failure />
        <ReadAs />
        {isPaperOpen && <PaperPanel />}
        <div hidden={isPaperOpen}>
          <AddingSlot />
        </div>
        {now !== null && view !== undefined && (
          <div ref={list} class="answer" hidden={isPaperOpen || isAdding}>
            <view.Panel {...now} />
          </div>
        )}
        <Attributions />
      </section>
      <main class="stage">
        {answered !== null && status.value.status === 'loading' && <div class="stage-progress is-late" />}
        {now !== null && view !== undefined ? <view.Picture {...now} /> : <Waiting />}
        <EmptyGraph />
      </main>
    </>
  );
}
