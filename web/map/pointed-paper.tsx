/** What is said of the paper under the pointer or the keyboard's cursor: beside it, and to screen readers. */
import { useSignalEffect } from '@preact/signals';
import { counted } from '../../graph/model/phrasing.ts';
import { summaryInWords } from '../../graph/model/summary.ts';
import type { Paper } from '../api/client.ts';
import type { Point } from '../layouts/rounded-path.ts';
import type { Answer } from '../state/answer.ts';
import { clusterName } from '../state/belonging.ts';
import { useExplorer } from '../state/context.ts';
import { authorsLine } from '../state/paper-words.ts';
import { whyShown } from '../state/why-shown.ts';
import type { MapView } from './map-view.ts';

interface Props {
  readonly answer: Answer;
  readonly view: MapView | null;
  readonly host: { readonly current: HTMLElement | null };
}

export function PointedPaper({ answer, view, host }: Props) {
  const { hovered, clusters, clusterOf, actions } = useExplorer();
  const find = () => answer.papers.find(({ paper }) => paper.id === hovered.value);
  const clusterNameOf = (id: string): string | undefined => {
    const cluster = clusters.peek().find(({ number }) => number === clusterOf.peek().get(id));
    return cluster && clusterName(cluster);
  };
  useSignalEffect(() => {
    const paper = find()?.paper;
    if (paper === undefined || document.activeElement !== host.current) return;
    const label = view?.model?.looks.get(paper.id)?.label ?? paper.title;
    actions.announce(spokenPaper(paper, label, clusterNameOf(paper.id)));
  });
  const pointed = find();
  // While the pointer is in the list beside the picture, that list says the same already.
  if (pointed === undefined || view === null || host.current?.matches(':hover, :focus') !== true) return null;
  const { paper } = pointed;
  const branch = view.branchPlaceOf(paper.id);
  const place = branch ?? view.placeOf(paper.id);
  if (place === null) return null;
  const why = whyShown(answer, pointed);
  const said = why ?? summaryInWords(paper);
  return (
    <div class="paper-tip" style={tipPosition(place, host.current)} aria-hidden="true">
      {(branch === null || why === null) && (
        <>
          <strong dir="auto">{paper.title}</strong>
          <span dir="auto">{authorsLine(paper.authors)}</span>
          <span class="muted">{factsOf(paper, clusterNameOf(paper.id))}</span>
        </>
      )}
      {said !== undefined && <span dir="auto">{said}</span>}
    </div>
  );
}

/** Below the point, or above it in the lower part of the stage, and never beyond the stage's sides. */
function tipPosition({ x, y }: Point, { clientWidth, clientHeight }: HTMLElement): Record<string, string> {
  const left = `${Math.max(8, Math.min(x - 40, clientWidth - 316))}px`;
  return y > clientHeight * 0.6 ? { left, bottom: `${clientHeight - y + 14}px` } : { left, top: `${y + 14}px` };
}

function factsOf({ year, venue, counts, status }: Paper, cluster: string | undefined): string {
  const facts = [
    year ?? 'no year known',
    venue,
    counts.worldwide !== undefined && `${counted(counts.worldwide, 'citation')} worldwide`,
    `cited ${counts.citations} · builds on ${counts.references} here`,
    status === 'stub' && 'known only from citations',
    cluster,
  ];
  return facts.filter(Boolean).join(' · ');
}

function spokenPaper({ title, year, counts }: Paper, label: string, cluster: string | undefined): string {
  const named = label === title ? label : `${label}: ${title}`;
  const facts = [
    named,
    year ?? 'no year known',
    `cited ${counts.citations}`,
    `builds on ${counts.references}`,
    cluster,
  ];
  return facts.filter(Boolean).join(', ');
}
