/** What a shared file shows: the list of its papers or one of them on the left, the picture on the right. */
import { useComputed, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { FileContents } from '../../../graph/export/html-file.ts';
import { hasWords } from '../../../graph/model/paper-search.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { copyText, saveFile } from '../../panels/tray/hand-over.ts';
import { calledName, factsLine } from '../../state/paper-words.ts';
import { ThemeSwitch } from '../../theme/theme-switch.tsx';
import { PaperView } from './paper-view.tsx';
import { Stage } from './stage.tsx';

export function Viewer({ contents }: { readonly contents: FileContents }) {
  const open = useSignal<string | null>(null);
  const query = useSignal('');
  const selected = useSignal<ReadonlySet<string>>(new Set());
  const found = useComputed(() => contents.graph.papers.filter((paper) => hasWords(paper, query.value)));
  const opened = contents.graph.papers.find(({ id }) => id === open.value);
  const show = (id: string | null) => {
    open.value = id;
  };
  const toggle = (id: string) => {
    const next = new Set(selected.value);
    if (!next.delete(id)) next.add(id);
    selected.value = next;
  };
  useEffect(() => {
    const onKeyDown = ({ key }: KeyboardEvent) => {
      if (key === 'Escape') open.value = null;
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  return (
    <div class="file">
      <header>
        <h1 dir="auto">{contents.title}</h1>
        <input
          type="search"
          dir="auto"
          aria-label="Find a paper"
          placeholder="Find a paper: name, title, author, year"
          value={query.value}
          onInput={(event) => {
            query.value = event.currentTarget.value;
            open.value = null;
          }}
        />
        <ThemeSwitch />
      </header>
      <section class="file-left" aria-label="Papers">
        {opened === undefined ? (
          <>
            <p class="muted" role="status">
              {counted(found.value.length, 'paper')}
            </p>
            <ul>
              {found.value.map((paper) => (
                <li key={paper.id}>
                  <input
                    type="checkbox"
                    aria-label={`Select ${calledName(paper)}`}
                    checked={selected.value.has(paper.id)}
                    onChange={() => toggle(paper.id)}
                  />
                  <button type="button" class="file-paper" onClick={() => show(paper.id)}>
                    <b dir="auto">{calledName(paper)}</b>
                    <small class="muted" dir="auto">
                      {factsLine(paper)}
                    </small>
                  </button>
                </li>
              ))}
            </ul>
          </>
        ) : (
          <PaperView
            contents={contents}
            paper={opened}
            isSelected={selected.value.has(opened.id)}
            onSelect={() => toggle(opened.id)}
            onOpen={show}
          />
        )}
      </section>
      <Stage contents={contents} open={open.value} found={query.value === '' ? null : found.value} onOpen={show} />
      <footer>
        <Selection contents={contents} selected={selected.value} onClear={() => (selected.value = new Set())} />
        <span class="muted">{contents.source}</span>
      </footer>
    </div>
  );
}

interface SelectionProps {
  readonly contents: FileContents;
  readonly selected: ReadonlySet<string>;
  readonly onClear: () => void;
}

function Selection({ contents: { graph, bibtex }, selected, onClear }: SelectionProps) {
  const said = useSignal('');
  if (selected.size === 0) return <span class="muted">Select papers for their BibTeX.</span>;
  const text = () => graph.papers.flatMap(({ id }) => (selected.has(id) ? (bibtex[id] ?? []) : [])).join('\n\n');
  const copy = () =>
    copyText(`${text()}\n`).then(
      () => (said.value = 'Copied.'),
      (error: Error) => (said.value = error.message),
    );
  return (
    <span class="button-row">
      <strong>{selected.size} selected</strong>
      <button
        type="button"
        class="button is-main"
        onClick={() => saveFile('papers.bib', `${text()}\n`, 'application/x-bibtex')}
      >
        Download BibTeX
      </button>
      <button type="button" class="button" onClick={copy}>
        Copy BibTeX
      </button>
      <button type="button" class="button" onClick={onClear}>
        Clear
      </button>
      <span role="status">{said.value}</span>
    </span>
  );
}
