/** On whom the paper leans most and who leans most on it, each with what it takes; the rest is one question away. */
import type { ComponentChildren } from 'preact';
import type { Neighbour, PaperDetails } from '../../api/client.ts';
import { stemmaOf } from '../../questions/stemma.ts';
import { useExplorer } from '../../state/context.ts';
import { calledName, referencesKnown, saidBy } from '../../state/paper-words.ts';
import { FetchCiters, FetchReferences } from '../growing/fetch-more.tsx';
import { Ask } from '../links.tsx';
import { ClusterDot } from '../papers/cluster-dot.tsx';
import { type Quoted, QuoteLink } from './pdf-links.tsx';

export function Leans({ details }: { readonly details: PaperDetails }) {
  return (
    <>
      <OneWay details={details} side="references">
        <FetchReferences paper={details} known={`${referencesKnown(details)}.`} />
      </OneWay>
      <OneWay details={details} side="citations">
        <FetchCiters paper={details} />
      </OneWay>
    </>
  );
}

/** `line` is how the picture draws the lines to these papers. */
const sides = {
  references: { title: 'What it builds on', line: 'older', way: 'up' },
  citations: { title: 'What builds on it', line: 'newer', way: 'down' },
} as const;

interface OneWayProps {
  readonly details: PaperDetails;
  readonly side: keyof typeof sides;
  /** Says how many of these papers the graph holds. */
  readonly children: ComponentChildren;
}

function OneWay({ details: { id, counts }, side, children }: OneWayProps) {
  const { leans } = useExplorer();
  const { title, line, way } = sides[side];
  const endsOf = (other: string) => (way === 'up' ? { citing: id, cited: other } : { citing: other, cited: id });
  return (
    <section>
      <h3 class="lean-title">
        <span class={`line-sample is-${line}`} aria-hidden="true" />
        {title}
        {counts[side] > 0 && (
          <Ask aria-label={`${title}: all ${counts[side]}`} to={stemmaOf([id], { way })}>
            All {counts[side]}
          </Ask>
        )}
      </h3>
      {children}
      <ul>
        {leans.value?.[side].map((paper) => (
          <Lean key={paper.id} paper={paper} ends={endsOf(paper.id)} />
        ))}
      </ul>
    </section>
  );
}

function Lean({ paper, ends }: { readonly paper: Neighbour; readonly ends: Quoted }) {
  const { actions } = useExplorer();
  return (
    <li>
      <button
        type="button"
        class="paper-row"
        onClick={() => actions.openPaper(paper.id)}
        onMouseEnter={() => actions.hover(paper.id)}
        onMouseLeave={() => actions.hover(null)}
      >
        <ClusterDot id={paper.id} />
        <b dir="auto">{calledName(paper)}</b>
        <span class="muted">{paper.year ?? 'no year'}</span>
        {paper.says !== undefined && (
          <span class="paper-says muted" dir="auto" title={saidBy(paper.sources)}>
            {paper.says}
          </span>
        )}
      </button>
      {paper.quote !== undefined && <QuoteLink {...ends} quote={paper.quote} />}
    </li>
  );
}
