/** Where to read the open paper, what can be asked about it, its BibTeX, and the selection. */
import type { PaperDetails } from '../../api/client.ts';
import { networkOf, withExpanded } from '../../questions/network.ts';
import { useExplorer } from '../../state/context.ts';
import { count, identifierLinks, readingAddresses } from '../../state/paper-words.ts';
import { isSystemId } from '../../state/system-id.ts';
import { CopyBibtex } from '../copy-bibtex.tsx';
import { ownPdfUrl, ReadThePaper } from './pdf-links.tsx';

export function PaperActions({ details }: { readonly details: PaperDetails }) {
  const { state, papersRead, actions, offers } = useExplorer();
  const isSelected = state.value.selected.includes(details.id);
  const expanded = withExpanded(state.value.question, [details.id]);
  if (isSystemId(details.id)) return <ReadIt details={details} label="Its site" />;
  return (
    <div class="paper-actions">
      <p class="button-row">
        <ReadIt details={details} />
        <CopyBibtex ids={[details.id]} name="BibTeX" done="Copied" />
        <button
          type="button"
          class="button"
          aria-pressed={isSelected}
          onClick={() => actions.toggleSelected(details.id)}
        >
          Select
        </button>
      </p>
      {offers(details)
        // The sections below lead to family trees.
        .filter(({ question }) => question.ask !== 'stemma')
        .map(({ says, question }) => (
          <button key={says} type="button" class="link-button" onClick={() => actions.ask(question)}>
            {says.replace('…', 'it')}
          </button>
        ))}
      <button
        type="button"
        class="link-button"
        onClick={() => actions.ask(expanded ?? networkOf([details.id], [details.id]))}
      >
        {expanded === null ? 'Show its network' : 'Add its neighbours'}
      </button>
      <ReadThePaper details={details} />
      <label class="paper-read">
        <input
          type="checkbox"
          checked={papersRead.value.has(details.id)}
          onChange={({ currentTarget }) => actions.markRead(details.id, currentTarget.checked)}
        />
        I have read it
      </label>
    </div>
  );
}

function ReadIt({ details, label = 'Read it' }: { readonly details: PaperDetails; readonly label?: string }) {
  const address = ownPdfUrl(details) ?? readingAddresses(details)[0] ?? identifierLinks(details.identifiers)[0]?.href;
  if (address === undefined) return null;
  const { pages } = details;
  return (
    <a class="button is-main" href={address} rel="noreferrer" target="_blank" title={address}>
      {label}
      {pages === undefined ? '' : ` · ${count(pages, 'page')}`}
    </a>
  );
}
