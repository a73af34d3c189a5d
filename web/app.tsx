/**
 * The frame: tabs above, the answer in the middle, the open paper on the right. An answer is a wide list, or a picture with its
 * outline beside it. The pane lies over a map's edge, so that opening a paper moves nothing.
 */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Stage } from './map/stage.tsx';
import { AddingSlot } from './panels/adding/adding-slot.tsx';
import { Announcer } from './panels/announcer.tsx';
import { Attributions } from './panels/attributions.tsx';
import { Failure, NotSaved } from './panels/failure.tsx';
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
import { ViewTabs } from './views/view-tabs.tsx';
import { Welcome } from './views/welcome.tsx';

const PaperPanel = onDemand(async () => (await import('./panels/paper/paper-panel.tsx')).PaperPanel);

export function App({ explorer }: { readonly explorer: Explorer }) {
  return (
    <ExplorerContext.Provider value={explorer}>
      {/* Not a link to #list, which would replace the selection in the URL. */}
      <button type="button" class="skip" onClick={() => document.getElementById('list')!.focus()}>
        Skip to the list
      </button>
      <div class="shell">
        <Header />
        <Columns />
        <Tray />
        <NotSaved />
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
      <ViewTabs />
      <SearchBox />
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
  const { shown, shownAs, inPane, state, status, adding, urlOf } = useExplorer();
  const answered = shown.value;
  const { question, paper } = state.value;
  // Controls show what was asked last, also while its answer is on the way.
  const now = answered?.question.ask === question.ask ? { ...answered, question } : answered;
  const view = allViews.find(({ kind }) => kind.ask === now?.question.ask);
  const isWide = shownAs.value === 'list';
  const main = useRef<HTMLElement>(null);
  const column = useRef<HTMLElement>(null);
  useKeptFocus(main);
  // Scroll to the top for a new subject, but not when only an option changes, such as the number of papers.
  const subject = answered === null ? null : urlOf(answered.question).split(/[&#]/)[0];
  useLayoutEffect(() => {
    for (const scrolled of [column.current, main.current!.parentElement]) scrolled!.scrollTo(0, 0);
  }, [subject, isWide]);
  // An SVG drawing is rendered, hidden, while its wide list is shown, because Share copies it from the document.
  const isDrawn = !isWide || view?.Picture !== (Stage as unknown);
  return (
    <main
      ref={main}
      class={`view ${isWide ? 'is-wide' : ''} ${paper === null ? '' : 'has-paper'}`}
      data-ready={status.value.status === 'ready'}
    >
      {answered !== null && status.value.status === 'loading' && <div class="stage-progress is-late" />}
      <section ref={column} class="column" id="list" aria-label="List" tabIndex={-1}>
        <Welcome />
        <Starting />
        <Failure />
        <ReadAs />
        <AddingSlot />
        {now !== null && view !== undefined && (
          <div class="answer" hidden={adding.value !== null}>
            <view.Panel {...now} />
          </div>
        )}
        <Attributions />
      </section>
      {inPane.value !== null && (
        <aside class="pane" aria-label="Paper">
          <PaperPanel why={(id) => (answered === null ? null : (view?.why?.(answered.answer, id) ?? null))} />
        </aside>
      )}
      <div class="stage">
        {now !== null && view !== undefined ? isDrawn && <view.Picture {...now} /> : <Waiting />}
        <EmptyGraph />
      </div>
    </main>
  );
}
