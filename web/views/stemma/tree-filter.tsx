/** Narrows a tree to the papers that are about some words. It asks when typing pauses, or on Enter. */
import { useEffect, useRef } from 'preact/hooks';
import type { StemmaQuestion } from '../../questions/stemma.ts';
import { useExplorer } from '../../state/context.ts';

/** In milliseconds. */
const pause = 450;

export function TreeFilter({ question }: { readonly question: StemmaQuestion }) {
  const { actions } = useExplorer();
  const input = useRef<HTMLInputElement>(null);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useEffect(() => {
    // An answer that arrives while the reader types on must not replace the text.
    if (document.activeElement !== input.current) input.current!.value = question.about;
  }, [question]);
  useEffect(() => () => clearTimeout(timer.current), [question.roots.join(' ')]);
  const ask = (): void => {
    clearTimeout(timer.current);
    actions.ask({ ...question, about: input.current!.value.trim(), openThemes: [] });
  };
  return (
    <form
      class="tree-filter"
      onSubmit={(event) => {
        event.preventDefault();
        ask();
      }}
    >
      <input
        ref={input}
        class="field"
        type="search"
        maxLength={200}
        aria-label="Filter by words or author"
        placeholder="Filter by words or author"
        onInput={() => {
          clearTimeout(timer.current);
          timer.current = setTimeout(ask, pause);
        }}
      />
    </form>
  );
}
