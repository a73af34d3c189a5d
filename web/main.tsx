/** Starts the page: address bar, server and explorer are joined here and nowhere else. */
import { render } from 'preact';
import { api } from './api/client.ts';
import { besidePage } from './api/request.ts';
import { App } from './app.tsx';
import { createExplorer } from './state/explorer.ts';
import { returnToLastWorkspace } from './state/last-visit.ts';
import { allViews } from './views/all-views.ts';
import './theme/tokens.css';
import './theme/base.css';
import './theme/shell.css';
import './panels/shared.css';
import './panels/search/search.css';
import './panels/question.css';
import './panels/papers/papers.css';
import './panels/lists/lists.css';
import './panels/paper/paper.css';
import './panels/tray/tray.css';
import './panels/help/help.css';

/** Marks the page's own entries in the history. */
const visited = 'visited';
history.replaceState(visited, '');
const kinds = allViews.map(({ kind }) => kind);
const explorer = createExplorer(api, kinds, {
  read: () => `${location.pathname}${location.search}${location.hash}`,
  push: (address) => history.pushState(visited, '', besidePage(address)),
  replace: (address) => history.replaceState(visited, '', besidePage(address)),
  onChange: (listener) => addEventListener('popstate', ({ state }) => listener(state !== visited)),
});
render(<App explorer={explorer} />, document.getElementById('page')!);
void returnToLastWorkspace();
