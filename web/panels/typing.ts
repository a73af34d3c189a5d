/** Hooks for the keyboard. */
import { useEffect, useState } from 'preact/hooks';

/** Acts on a key that is pressed anywhere but in a field that takes text. */
export function useShortcut(key: string, act: () => void): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const isText = event.target instanceof Element && event.target.closest('input, textarea, select') !== null;
      if (event.key !== key || event.ctrlKey || event.metaKey || event.altKey || isText) return;
      event.preventDefault();
      act();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
}

/** Returns the trimmed text of a field as it was when typing last paused. An emptied field counts at once. */
export function useTypedText(typed: string, pauseMs: number): string {
  const [text, setText] = useState(typed.trim());
  useEffect(() => {
    if (typed === '') return setText('');
    const timer = setTimeout(() => setText(typed.trim()), pauseMs);
    return () => clearTimeout(timer);
  }, [typed]);
  return text;
}
