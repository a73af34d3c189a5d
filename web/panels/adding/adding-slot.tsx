/** The place of what adds papers in the left column. It is loaded when it is first opened, and goes on while it is closed. */
import { useEffect } from 'preact/hooks';
import { useExplorer } from '../../state/context.ts';
import { onDemand } from '../on-demand.tsx';
import { watchDrops } from './dropped-files.ts';

const AddingPanel = onDemand(async () => (await import('./adding-panel.tsx')).AddingPanel);

export function AddingSlot() {
  const { adding, actions } = useExplorer();
  useEffect(() => watchDrops(() => actions.openAdding()), []);
  return adding.value === null ? null : <AddingPanel />;
}
