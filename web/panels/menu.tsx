/** A button that opens a small card. Escape, a click elsewhere or leaving it with Tab closes the card. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

interface Props {
  readonly label: string;
  /** The content of the card, or a function that gets `close` and returns it. */
  readonly children: ComponentChildren | ((close: () => void) => ComponentChildren);
}

export function Menu({ label, children }: Props) {
  const menu = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  const close = (): void => {
    setOpen(false);
    menu.current?.querySelector('button')?.focus();
  };
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const listening = new AbortController();
    const leave = (event: Event): void => {
      if ((event as KeyboardEvent).key === 'Escape') {
        event.stopPropagation();
        close();
      } else if (!menu.current!.contains(event.target as Node)) setOpen(false);
    };
    for (const name of ['pointerdown', 'focusin', 'keydown']) {
      addEventListener(name, leave, { capture: true, signal: listening.signal });
    }
    return () => listening.abort();
  }, [isOpen]);
  return (
    <div ref={menu} class="menu">
      <button type="button" class="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {label}
      </button>
      {isOpen && <div class="menu-items card">{typeof children === 'function' ? children(close) : children}</div>}
    </div>
  );
}
