/** Where papers are given: text in a field, files by choice or dropped on it. */

import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { messageOf } from '../../../graph/model/errors.ts';
import { topicIn } from '../../../graph/model/topic.ts';
import type { NewList } from '../../api/adding-client.ts';
import type { Adding } from '../../state/adding.ts';
import { useExplorer } from '../../state/context.ts';
import { addsToDemo, finishField, newField } from '../../state/first-field.ts';
import { fetchTopic } from '../../state/topic-fetch.ts';
import { useZotero } from '../zotero.tsx';
import { droppedFiles } from './dropped-files.ts';
import { fileLists, givenList, namesOnePaper, needsName, proposedName } from './given-lists.ts';

interface Props {
  readonly adding: Adding;
  readonly text: string;
}

export function AddingForm({ adding, text }: Props) {
  const explorer = useExplorer();
  const { actions } = explorer;
  const hasZotero = useZotero();
  const pasted = useSignal(text);
  const name = useSignal('');
  const failure = useSignal<string | null>(null);
  useEffect(() => {
    if (text === '') return;
    pasted.value = text;
    if (!namesOnePaper(text)) return;
    submit();
    // Clears the text, so that opening the form again does not send it again.
    actions.openAdding();
  }, [text]);
  const proposed = needsName(pasted.value) ? proposedName(pasted.value, new Date()) : '';

  const submit = () => {
    if (pasted.value.trim() === '') return;
    const words = topicIn(pasted.value);
    if (words === null) void add([[givenList(pasted.value, name.value.trim() || proposed)]]);
    else void fetchTopic(explorer, { words });
    pasted.value = '';
    name.value = '';
  };
  const add = async (batches: Iterable<NewList[]> | AsyncIterable<NewList[]>) => {
    failure.value = null;
    try {
      for await (const lists of batches) await adding.add(lists);
      await finishField(explorer, adding);
    } catch (error) {
      failure.value = messageOf(error);
    }
  };
  useSignalEffect(() => {
    const files = droppedFiles.value;
    if (files.length === 0) return;
    droppedFiles.value = [];
    void add(fileLists(files));
  });
  return (
    <form
      class="adding-form"
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <label for="adding-text">Titles, references, DOIs, BibTeX, or the address of a list</label>
      <textarea
        id="adding-text"
        rows={7}
        dir="auto"
        spellcheck={false}
        placeholder={'Paxos Made Simple\n10.1145/2517349.2522738\nhttps://github.com/…/README.md'}
        value={pasted.value}
        onInput={(event) => {
          pasted.value = event.currentTarget.value;
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
          event.preventDefault();
          submit();
        }}
      />
      {proposed !== '' && (
        <label class="adding-name">
          Name of the list
          <input
            type="text"
            dir="auto"
            maxLength={200}
            placeholder={proposed}
            value={name.value}
            onInput={(event) => {
              name.value = event.currentTarget.value;
            }}
          />
        </label>
      )}
      {explorer.isOnlyDemo.value && newField.value === null && (
        <label class="adding-demo">
          <input
            type="checkbox"
            checked={addsToDemo.value}
            onChange={({ currentTarget }) => {
              addsToDemo.value = currentTarget.checked;
            }}
          />
          Add to the demo, not to a new workspace
        </label>
      )}
      <div class="button-row">
        <button type="submit" class="button is-main" disabled={pasted.value.trim() === ''}>
          Add
        </button>
        <label class="button adding-files">
          Choose files
          <input
            type="file"
            multiple
            onChange={(event) => {
              void add(fileLists([...(event.currentTarget.files ?? [])]));
              event.currentTarget.value = '';
            }}
          />
        </label>
        {hasZotero && (
          <button type="button" class="button" onClick={() => void add([[{ name: 'Zotero', text: 'zotero:' }]])}>
            Read my Zotero library
          </button>
        )}
        <span class="muted">or drop lists and PDFs on the page</span>
      </div>
      {failure.value !== null && (
        <p class="failure" role="alert">
          {failure.value}
        </p>
      )}
    </form>
  );
}
