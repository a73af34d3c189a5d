/** The papers that the reader has picked: how many, a collection for them, their BibTeX as file and on the clipboard, their common stemma, their network. */

import { networkOf, withExpanded } from '../../questions/network.ts';
import { stemmaOf } from '../../questions/stemma.ts';
import { useExplorer } from '../../state/context.ts';
import { CopyBibtex, Download } from '../copy-bibtex.tsx';
import { Ask } from '../links.tsx';
import { SaveMenu } from '../saved/save-menu.tsx';
import { SendToZotero } from '../zotero.tsx';

/** Expanding takes two requests for each paper. */
const maxExpanded = 20;

export function Tray() {
  const { state, actions } = useExplorer();
  const { selected } = state.value;
  if (selected.length === 0) return null;
  const expanded = selected.length > maxExpanded ? null : withExpanded(state.value.question, selected);
  return (
    <section class="tray card" aria-label="Selection">
      <strong class="tray-count">{selected.length} selected</strong>
      <SaveMenu ids={selected} />
      <Download ids={selected} />
      <CopyBibtex ids={selected} />
      <SendToZotero ids={selected} />
      <Ask class="button tray-more" to={stemmaOf(selected)}>
        What builds on {selected.length === 1 ? 'it' : 'them'}
      </Ask>
      <Ask class="button" to={networkOf(selected)}>
        As a network
      </Ask>
      {expanded !== null && (
        <Ask class="button" to={expanded}>
          Add neighbours
        </Ask>
      )}
      <button type="button" class="button" onClick={() => actions.select([])}>
        Clear
      </button>
    </section>
  );
}
