/** Keeps the focus in the page: when what had it goes away, the answer's heading takes it. */
import { useEffect } from 'preact/hooks';

export function useKeptFocus(view: { readonly current: HTMLElement | null }): void {
  useEffect(() => {
    let last: EventTarget | null = null;
    const remember = ({ target }: FocusEvent) => {
      last = target;
    };
    const observer = new MutationObserver(() => {
      if (document.activeElement !== document.body || !(last instanceof HTMLElement) || last.isConnected) return;
      const headings = [...view.current!.querySelectorAll<HTMLElement>('h2[tabindex]')];
      headings.find((heading) => heading.checkVisibility())?.focus({ preventScroll: true });
    });
    addEventListener('focusin', remember);
    observer.observe(view.current!, { childList: true, subtree: true });
    return () => {
      removeEventListener('focusin', remember);
      observer.disconnect();
    };
  }, []);
}
