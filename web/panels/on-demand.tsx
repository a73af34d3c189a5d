/** Loads a component's code when it is first shown, which keeps the first load of the page small. */
import { signal } from '@preact/signals';
import type { ComponentType } from 'preact';
import { useEffect } from 'preact/hooks';

export function onDemand<P extends object>(load: () => Promise<ComponentType<P>>): ComponentType<P> {
  const loaded = signal<ComponentType<P> | 'failed' | null>(null);
  return (props) => {
    const Loaded = loaded.value;
    useEffect(() => {
      if (typeof Loaded === 'function') return;
      void load()
        .catch(() => 'failed' as const)
        .then((result) => {
          loaded.value = result;
        });
    }, []);
    if (Loaded === 'failed') return <p class="failure">This part of the page cannot be loaded. Reload the page.</p>;
    return Loaded === null ? null : <Loaded {...props} />;
  };
}
