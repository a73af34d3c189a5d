/** What the reader does with the open paper (open it, mark it, save it, cite it), and what can be asked about it. */

import { identifierLinks } from '../../../graph/model/paper-links.ts';
import type { PaperDetails } from '../../api/client.ts';
import { networkOf, withExpanded } from '../../questions/network.ts';
import { useExplorer } from '../../state/context.ts';
import { readingAddresses } from '../../state/paper-words.ts';
import { isSystemId } from '../../state/system-id.ts';
import { CopyBibtex, Download } from '../copy-bibtex.tsx';
import { Ask, Outside } from '../links.tsx';
import { Menu } from '../menu.tsx';
import { SaveMenu } from '../saved/save-menu.tsx';
import { ownPdfUrl } from './pdf-links.tsx';

export function PaperActions({ details }: { readonly details: PaperDetails }) {
  const { papersRead, actions } = useExplorer();
  const { id } = details;
  const isRead = papersRead.value.has(id);
  const address = ownPdfUrl(details) ?? readingAddresses(details)[0] ?? identifierLinks(details.identifiers)[0]?.href;
  return (
    <div class="paper-actions button-row">
      {address === undefined ? (
        <Outside class="button" url={searchUrl(details)}>
          Find online
        </Outside>
      ) : (
        <a class="button is-main" href={address} rel="noreferrer" target="_blank" title={address}>
          Open
        </a>
      )}
      {details.zotero?.startsWith('zotero://select/') && (
        <a class="button" href={details.zotero}>
          Show in Zotero
        </a>
      )}
      {!isSystemId(id) && (
        <>
          <button type="button" class="button" onClick={() => actions.markRead(id, !isRead)}>
            {isRead ? 'Mark as unread' : 'Mark as read'}
          </button>
          <SaveMenu ids={[id]} />
          <Menu label="Cite">
            <CopyBibtex ids={[id]} isLink />
            <Download ids={[id]} isLink />
            <Download ids={[id]} isLink format="ris" />
          </Menu>
        </>
      )}
    </div>
  );
}

function searchUrl({ title, authors, year }: PaperDetails): string {
  return `https://scholar.google.com/scholar?q=${encodeURIComponent([title, authors[0]?.name, year].join(' '))}`;
}

export function PaperQuestions({ details }: { readonly details: PaperDetails }) {
  const { state, selection, actions, offers } = useExplorer();
  const { id } = details;
  const expanded = withExpanded(state.value.question, [id]);
  const questions = [
    // Family trees are left out: "What it builds on" and "What builds on it" have buttons for them.
    ...offers(details).filter(({ question }) => question.ask !== 'stemma'),
    {
      says: expanded === null ? 'Show its network' : 'Add its neighbours',
      question: expanded ?? networkOf([id], [id]),
    },
  ];
  return (
    <p class="paper-actions button-row">
      {questions.map(({ says, question }) => (
        <Ask key={says} class="button" to={question}>
          {says.replace('…', 'it')}
        </Ask>
      ))}
      <button
        type="button"
        class="button"
        aria-pressed={selection.value.has(id)}
        onClick={() => actions.toggleSelected(id)}
      >
        Select
      </button>
    </p>
  );
}
