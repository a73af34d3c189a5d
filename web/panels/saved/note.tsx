/** The reader's note on a paper. It is stored when typing pauses, and when the reader leaves the field or the page. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { PaperDetails } from '../../api/client.ts';
import { keptToken } from '../../api/storage.ts';
import { useExplorer } from '../../state/context.ts';

/** In milliseconds. */
const pause = 800;
/** Notes that the server has not confirmed, by paper: they outlast the pane. */
const unsent = new Map<string, string>();

export function Note({ details: { id, note = '' } }: { readonly details: PaperDetails }) {
  const { api, saved } = useExplorer();
  const text = useSignal(unsent.get(id) ?? note);
  const isStored = useSignal(false);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const token = useRef(keptToken());
  const store = (): void => {
    clearTimeout(timer.current);
    void saved.change(async () => {
      if (!unsent.has(id)) return;
      // The server hides notes from a reader without the token. Once the token is given, append to a stored note instead of replacing it.
      const [now, isNewToken] = [keptToken(), keptToken() !== token.current];
      const earlier = isNewToken && note === '' ? (await api.paper(id)).note : undefined;
      token.current = now;
      if (earlier !== undefined) unsent.set(id, `${earlier}\n\n${unsent.get(id)}`);
      const sent = unsent.get(id)!;
      text.value = sent;
      await api.writeNote(id, sent);
      if (unsent.get(id) === sent) unsent.delete(id);
      isStored.value = !unsent.has(id);
    });
  };
  useEffect(() => {
    addEventListener('pagehide', store);
    return () => removeEventListener('pagehide', store);
  }, []);
  return (
    <label class="paper-note">
      <b>Your note</b> <span class="muted">{isStored.value && 'Saved'}</span>
      <textarea
        class="field"
        dir="auto"
        placeholder="Add a note"
        maxLength={20_000}
        value={text.value}
        onBlur={store}
        onInput={({ currentTarget: { value } }) => {
          [text.value, isStored.value] = [value, false];
          unsent.set(id, value);
          clearTimeout(timer.current);
          timer.current = setTimeout(store, pause);
        }}
      />
    </label>
  );
}
