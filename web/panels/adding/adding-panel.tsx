/** Adding papers: what is pasted, dropped or named by its address, then what became of it, with what needs a person first. */
import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { listOf } from '../../questions/list.ts';
import { stemmaOf } from '../../questions/stemma.ts';
import { type AddedList, groupsOf, movableOf, ownLines } from '../../state/added-lines.ts';
import { type Adding, createAdding } from '../../state/adding.ts';
import { useExplorer } from '../../state/context.ts';
import type { Explorer } from '../../state/explorer.ts';
import { fieldName } from '../../state/field-name.ts';
import { fieldUrl, firstFieldApi, newField } from '../../state/first-field.ts';
import { justAdded } from '../../state/own-workspace.ts';
import { TokenForm } from '../token-form.tsx';
import { AddedListView } from './added-list.tsx';
import { AddingForm } from './adding-form.tsx';
import { droppedFiles } from './dropped-files.ts';
import './adding.css';
import { counted } from '../../../graph/model/phrasing.ts';

let store: Adding | null = null;

/** Begins with the first list and lasts as long as the page. */
function addingOf(explorer: Explorer): Adding {
  const { actions } = explorer;
  store ??= createAdding(firstFieldApi(explorer), (list, paper) => {
    if (newField.peek() !== null) return;
    if (paper !== null) {
      actions.ask(stemmaOf([paper], { way: 'both' }));
      const added = store!.lists.peek().at(-1)!;
      justAdded.value = { ...movableOf(added)!, name: fieldName([added]) };
    } else if (list !== null) {
      actions.ask(listOf({ readingList: list }));
      // What was added stays beside the picture until it is closed.
      actions.openAdding();
    }
    actions.refresh();
  });
  return store;
}

export function AddingPanel() {
  const explorer = useExplorer();
  const { adding: opened, actions } = explorer;
  const adding = addingOf(explorer);
  const lists = adding.lists.value;
  const text = opened.value ?? '';
  const heading = useRef<HTMLHeadingElement>(null);
  // Once something was added, what became of it stands first; the form waits behind a button.
  const isGiving = useSignal(true);
  useEffect(() => {
    isGiving.value = text !== '' || lists.length === 0;
  }, [text, lists.length]);
  useSignalEffect(() => {
    // The form takes them.
    if (droppedFiles.value.length > 0) isGiving.value = true;
  });
  useEffect(() => {
    const panel = heading.current!.parentElement!;
    // Who comes to paste can do so at once.
    (panel.querySelector('textarea') ?? heading.current)?.focus();
    // On a phone the picture stands above.
    panel.scrollIntoView({ block: 'nearest' });
  }, []);
  useEffect(() => {
    if (explorer.settling.value !== null) void adding.settle(explorer.settling.value);
  }, [explorer.settling.value]);
  const known = knownPapers(lists);
  useEffect(() => {
    actions.ring(known);
    return () => actions.ring([]);
  }, [known.join()]);
  return (
    <section class="adding" aria-labelledby="adding-title">
      <button type="button" class="link-button" dir="auto" onClick={() => actions.closeAdding()}>
        ← {explorer.title}
      </button>
      <h2 id="adding-title" ref={heading} tabIndex={-1}>
        {headingOf(lists)}
      </h2>
      {adding.tokenAsked.value !== null && <TokenForm onToken={adding.resume} why={adding.tokenAsked.value} />}
      {lists.length === 0 || isGiving.value ? (
        <AddingForm adding={adding} text={text} />
      ) : (
        <button
          type="button"
          class="link-button"
          onClick={() => {
            isGiving.value = true;
          }}
        >
          Add more
        </button>
      )}
      {newField.value?.isNamed === false && <p class="muted">They go into a new workspace, apart from the demo.</p>}
      {[...lists].reverse().map((list) => (
        <AddedListView key={list.given} list={list} adding={adding} />
      ))}
      {newField.value?.isNamed === true && (
        <p class="adding-behind">
          <a class="button is-main" href={fieldUrl(explorer, adding)}>
            Open the workspace {newField.value.workspace.name}
          </a>
        </p>
      )}
      {adding.isBehind.value && newField.value === null && (
        <p class="adding-behind">
          The picture follows when everything is reviewed.{' '}
          <button type="button" class="button" onClick={() => adding.show()}>
            Show it now
          </button>
        </p>
      )}
    </section>
  );
}

/** Papers of the graph that the lists name, as far as is known. */
function knownPapers(lists: readonly AddedList[]): string[] {
  return lists.flatMap((list) => [
    ...ownLines(list.given, list.job?.lines ?? []).flatMap(({ paper }) => paper?.id ?? []),
    ...groupsOf(list).found.map(({ paper }) => paper.id),
  ]);
}

function headingOf(lists: readonly AddedList[]): string {
  const lines = lists.reduce((sum, { given, job }) => sum + ownLines(given, job?.lines ?? []).length, 0);
  if (lists.length === 0) return 'Add papers';
  if (lists.every(({ job, read }) => job === null && read !== null)) return 'Lines to review';
  const isDone = lists.every(
    ({ read, failure, job }) => read !== null || failure !== null || job?.status === 'cancelled',
  );
  if (lines === 0) return isDone ? 'Added nothing' : 'Adding papers';
  return `${isDone ? 'Added' : 'Adding'} ${counted(lines, 'line')}`;
}
