/** Keeps the focus in the page: when what had it goes away, the row of the last open paper or else the answer's heading takes it. */
import { useEffect } from 'preact/hooks';
import { useExplorer } from '../state/context.ts';

export function useKeptFocus(view: { readonly current: HTMLElement | null }): void {
  const { state, shown } = useExplorer();
  useEffect(() => {
    let [last, { paper, question }] = [null as EventTarget | null, state.peek()];
    const remember = ({ target }: FocusEvent) => {
      [last, { paper, question }] = [target, state.peek()];
    };
    const observer = new MutationObserver(() => {
      if (document.activeElement !== document.body || !(last instanceof HTMLElement) || last.isConnected) return;
      const isSameAnswer = paper !== null && question === shown.peek()?.question;
      const row = isSameAnswer ? `[data-paper="${CSS.escape(paper!)}"] .paper-row` : ':not(*)';
      const places = [row, 'h2[tabindex]'].flatMap((place) => [...view.current!.querySelectorAll<HTMLElement>(place)]);
      places.find((place) => place.checkVisibility())?.focus({ preventScroll: true });
    });
    addEventListener('focusin', remember);
    observer.observe(view.current!, { childList: true, subtree: true });
    return () => {
      removeEventListener('focusin', remember);
      observer.disconnect();
    };
  }, []);
}
