/** The heading of an answer, with its switch between list and picture. It takes the focus when the answer to a choice comes. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useExplorer } from '../state/context.ts';

interface Props {
  readonly children: ComponentChildren;
  /** Buttons beside it. */
  readonly tools?: ComponentChildren;
}

const ways = [
  ['list', 'List'],
  ['picture', 'Picture'],
] as const;

export function Heading({ children, tools }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  const { shown, shownAs, wantsPane, actions } = useExplorer();
  useEffect(() => {
    first ??= shown.peek();
    // Who changes a part of the question, walks the map or types goes on there. All others want to read the answer.
    const { activeElement } = document;
    const isBusy =
      activeElement?.localName !== 'h2' && activeElement?.closest('.column, .map, input, textarea, .menu') !== null;
    if (shown.peek() !== first && !isBusy && !wantsPane.peek()) heading.current?.focus({ preventScroll: true });
  }, [shown.value]);
  return (
    <div class="answer-head">
      <h2 ref={heading} tabIndex={-1} dir="auto">
        {children}
      </h2>
      {shownAs.value !== null && (
        <div class="button-row">
          {tools}
          <fieldset class="switch" aria-label="Show as">
            {ways.map(([way, name]) => (
              <button key={way} type="button" aria-pressed={shownAs.value === way} onClick={() => actions.show(way)}>
                {name}
              </button>
            ))}
          </fieldset>
        </div>
      )}
    </div>
  );
}

/** The answer with which the page began: nobody chose it. */
let first: unknown = null;
