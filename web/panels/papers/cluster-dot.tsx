/** The color of a paper's cluster, in lists and drawings as on the map. */
import { clusterSlots, slotColor } from '../../layouts/cluster-slots.ts';
import { useExplorer } from '../../state/context.ts';
import { isSystemId } from '../../state/system-id.ts';

/** Returns a function that gives the color as a CSS value. */
export function usePaperColor(): (id: string) => string {
  const { clusterOf, clusters } = useExplorer();
  const slots = clusterSlots(clusters.value);
  return (id) => `var(${slotColor(slots.get(clusterOf.value.get(id) ?? -1))})`;
}

export function ClusterDot({ id }: { readonly id: string }) {
  const background = usePaperColor()(id);
  return <span class={isSystemId(id) ? 'dot is-square' : 'dot'} style={{ background }} aria-hidden="true" />;
}
