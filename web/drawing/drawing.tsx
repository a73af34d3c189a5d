/** What the drawn pictures share: a stage that scrolls when it must, its legend, lines of text, marks that open papers. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { slotColor, slotCount } from '../layouts/cluster-slots.ts';
import { narrowBelow, type StageSize } from '../layouts/scene.ts';
import { clusterName } from '../state/belonging.ts';
import { useExplorer } from '../state/context.ts';
import { useSize } from './use-size.ts';
import './drawing.css';

export type DrawingSize = StageSize & { readonly isNarrow: boolean };

interface DrawingProps {
  /** What the picture shows, for those who do not see it; the list beside says the same. */
  readonly label: string;
  readonly legend: ComponentChildren;
  readonly draw: (size: DrawingSize) => StageSize & { readonly shapes: ComponentChildren };
}

export function Drawing({ label, legend, draw }: DrawingProps) {
  const stage = useRef<HTMLDivElement>(null);
  const size = useSize(stage);
  const colors = useClusterColors(stage);
  const drawn = size.value === null ? null : draw({ ...size.value, isNarrow: size.value.width < narrowBelow });
  return (
    <figure class="drawing" data-ready={drawn !== null}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <div ref={stage} class="drawing-stage" tabIndex={0}>
        {drawn !== null && (
          <svg width={drawn.width} height={drawn.height} role="img" aria-label={label}>
            {drawn.shapes}
          </svg>
        )}
      </div>
      <figcaption class="drawing-legend">
        <span>{legend}</span>
        {colors}
      </figcaption>
    </figure>
  );
}

/** Names the clusters whose colors the drawing uses. */
function useClusterColors(stage: { readonly current: HTMLElement | null }) {
  const { clusters } = useExplorer();
  const [used, setUsed] = useState('');
  useEffect(() => {
    setUsed([...stage.current!.querySelectorAll('[fill]')].map((shape) => shape.getAttribute('fill')).join());
  });
  return (
    <span class="drawing-colors">
      {clusters.value.slice(0, slotCount).map(
        (cluster, slot) =>
          used.includes(slotColor(slot)) && (
            <span key={cluster.number} data-slot={slot}>
              <i class="mark-sample" style={{ background: `var(${slotColor(slot)})` }} />
              {clusterName(cluster)}
            </span>
          ),
      )}
    </span>
  );
}

interface LinesProps {
  readonly x: number;
  readonly y: number;
  readonly lines: readonly string[];
  readonly lineHeight?: number;
  readonly class?: string;
}

export function Lines({ x, y, lines, lineHeight = 16, class: name = '' }: LinesProps) {
  return (
    <text x={x} y={y} class={name}>
      {lines.map((line, at) => (
        <tspan key={at} x={x} y={y + at * lineHeight}>
          {line}
        </tspan>
      ))}
    </text>
  );
}

interface PaperShapeProps {
  readonly id: string;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** A paper of the picture: a click opens it, and it shows when it is pointed at in the list. For the keyboard there is the list. */
export function PaperShape({ id, class: name = '', children }: PaperShapeProps) {
  const { state, hovered, actions } = useExplorer();
  const isPointed = hovered.value === id || state.value.paper === id;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the list beside the picture has buttons for the keyboard
    <g
      class={`paper-shape ${name} ${isPointed ? 'is-pointed' : ''}`}
      data-paper={id}
      onClick={() => actions.openPaper(id)}
      onMouseEnter={() => actions.hover(id)}
      onMouseLeave={() => actions.hover(null)}
    >
      {children}
    </g>
  );
}
