/** The heading of a lane of the field, or of a theme's band: the same on the page and in saved images. Pure. */

import type { Lane } from '../layouts/scene.ts';
import { isThemed } from '../layouts/scene.ts';
import type { MapModel } from './map-model.ts';

export interface LaneHeading {
  readonly name: string;
  readonly slot: number | null;
  /** Behind the name: "12 more". */
  readonly action: string;
  readonly size: number;
  /** Of its colored mark, from the left edge and the lane's top. */
  readonly left: number;
  readonly top: number;
}

export function laneHeading(model: MapModel, { cluster, hidden = 0 }: Lane): LaneHeading | null {
  const lane = model.laneNames.get(cluster);
  if (lane === undefined) return null;
  if (!isThemed(model)) return { ...lane, action: '', size: 11, left: 6, top: 1 };
  // Right of the trunk that comes down from the root.
  return {
    ...lane,
    action: hidden > 0 ? `${hidden} more` : lane.isOpen ? 'Show fewer' : '',
    size: 13,
    left: 26,
    top: 6,
  };
}
