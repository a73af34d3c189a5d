/** On whom the paper leans most and who leans most on it, each with what it takes; the rest is one question away. */
import type { ComponentChildren } from 'preact';
import type { Neighbour, PaperDetails } from '../../api/client.ts';
import { stemmaOf } from '../../questions/stemma.ts';
import { useExplorer } from '../../state/context.ts';
import { calledName, referencesKnown, saidBy } from '../../state/paper-words.ts';
import { FetchCiters, FetchReferences } from '../growing/fetch-more.tsx';
import { ClusterDot } from '../papers/cluster-dot.tsx';
import { type Quoted, QuoteLink } from './pdf-links.tsx';

export function Leans({ details }: { readonly details: PaperDetails }) {
  const { leans } = useExplorer();
  return (
    <>
      <OneWay
        title="What it builds on"
        line="older"
        id={details.id}
        count={details.counts.references}
        coverage={<FetchReferences paper={details} known={`${referencesKnown(details)}.`} />}
        papers={leans.value?.references ?? []}
        question={stemmaOf([details.id], { way: 'up' })}
      />
      <OneWay
        title="What builds on it"
        line="newer"
        id={details.id}
        count={details.counts.citations}
        coverage={<FetchCiters paper={details} />}
        papers={leans.value?.citations ?? []}
        question={stemmaOf([details.id])}
      />
    </>
  );
}

interface OneWayProps {
  /** Of the open paper. */
  readonly id: string;
  readonly title: string;
  /** How the picture draws the lines to these papers. */
  readonly line: 'older' | 'newer';
  readonly count: number;
  readonly coverage: ComponentChildren;
  readonly papers: readonly Neighbour[];
  readonly question: ReturnType<typeof stemmaOf>;
}

function OneWay({ id, title, line, count, coverage, papers, question }: OneWayProps) {
  const { actions } = useExplorer();
  return (
    <section>
      <h3 class="lean-title">
        <span class={`line-sample is-${line}`} aria-hidden="true" />
        {title}
        {count > 0 && (
          <button
            type="button"
            class="link-button"
            aria-label={`${title}: all ${count}`}
            onClick={() => actions.ask(question)}
          >
            All {count}
          </button>
        )}
      </h3>
      {coverage}
      <ul>
        {papers.map((paper) => (
          <Lean
            key={paper.id}
            paper={paper}
            ends={line === 'older' ? { citing: id, cited: paper.id } : { citing: paper.id, cited: id }}
          />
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
