/** A button that opens a small card. Escape, a click elsewhere or leaving it with Tab closes the card. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

export function Menu({ label, children }: { readonly label: string; readonly children: ComponentChildren }) {
  const menu = useRef<HTMLDivElement>(null);
  const isOpen = useSignal(false);
  useEffect(() => {
    if (!isOpen.value) return undefined;
    const listening = new AbortController();
    const close = (event: Event): void => {
      const isEscape = (event as KeyboardEvent).key === 'Escape';
      if (!isEscape && menu.current!.contains(event.target as Node)) return;
      isOpen.value = false;
      if (!isEscape) return;
      event.stopPropagation();
      menu.current!.querySelector('button')!.focus();
    };
    for (const name of ['pointerdown', 'focusin', 'keydown']) {
      addEventListener(name, close, { capture: true, signal: listening.signal });
    }
    return () => listening.abort();
  }, [isOpen.value]);
  const toggle = (): void => {
    isOpen.value = !isOpen.value;
  };
  return (
    <div ref={menu} class="menu">
      <button type="button" class="button" aria-expanded={isOpen.value} onClick={toggle}>
        {label}
      </button>
      {isOpen.value && <div class="menu-items card">{children}</div>}
    </div>
  );
}
