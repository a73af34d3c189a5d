/** The size of an element, kept up to date. */
import { type Signal, useSignal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';
import type { StageSize } from '../layouts/scene.ts';

/** Null until the element is shown; a hidden one keeps its last size. */
export function useSize(element: RefObject<HTMLElement | null>): Signal<StageSize | null> {
  const size = useSignal<StageSize | null>(null);
  useEffect(() => {
    const measured = element.current!;
    const observer = new ResizeObserver(() => {
      const { clientWidth: width, clientHeight: height } = measured;
      if (width > 0 && (size.peek()?.width !== width || size.peek()?.height !== height)) size.value = { width, height };
    });
    observer.observe(measured);
    return () => observer.disconnect();
  }, []);
  return size;
}
