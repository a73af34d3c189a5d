/** The paper pane: what is needed to judge one paper, then its relatives and the evidence. */
import { useEffect, useRef } from 'preact/hooks';
import { citationsWorldwide } from '../../../graph/model/coverage.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import { summaryOrigins } from '../../../graph/model/summary.ts';
import type { PaperDetails } from '../../api/client.ts';
import { clusterName } from '../../state/belonging.ts';
import { useExplorer } from '../../state/context.ts';
import { authorsLine, namedTitle } from '../../state/paper-words.ts';
import { isSystemId } from '../../state/system-id.ts';
import { Opening } from '../opening.tsx';
import { isPhone } from '../papers/paper-list.tsx';
import { Note } from '../saved/note.tsx';
import { Leans } from './leans.tsx';
import { Listings } from './listings.tsx';
import { PaperActions, PaperQuestions } from './paper-actions.tsx';
import { ExtractFromPdf } from './pdf-links.tsx';
import { Record } from './record.tsx';
import { Similar } from './similar.tsx';
import { Systems } from './systems.tsx';

const maxAuthors = 10;

/** `why` says why a paper is part of the shown answer. */
export function PaperPanel({ why }: { readonly why: (id: string) => string | null }) {
  const { paper, state, shownAs, actions } = useExplorer();
  const { value, status, error } = paper.value;
  if (value === null && error === null) return null;
  const leave = (): void => {
    const row = document.querySelector<HTMLElement>('.paper-list [aria-current] .paper-row');
    row?.focus();
    // Beside a wide list the pane covers nothing, so it stays.
    if (row === null || shownAs.value !== 'list' || isPhone()) actions.closePaper();
  };
  return (
    <article
      class="paper"
      aria-busy={status === 'loading'}
      aria-labelledby="paper-title"
      onKeyDown={({ key }) => key === 'Escape' && leave()}
    >
      {state.value.paper !== null && (
        <button type="button" class="icon-button paper-close" aria-label="Close the paper" onClick={leave}>
          ×
        </button>
      )}
      {error === null ? (
        <Details details={value!} why={why(value!.id)} />
      ) : (
        <>
          <h2 id="paper-title">This paper cannot be shown</h2>
          <p class="failure">
            {error.message} {error.hint}
          </p>
          <button type="button" class="button" onClick={() => actions.refresh()}>
            Try again
          </button>
        </>
      )}
    </article>
  );
}

function Details({ details, why }: { readonly details: PaperDetails; readonly why: string | null }) {
  const { clusters, clusterOf } = useExplorer();
  const { id, abstract, adds, addsSource } = details;
  const cluster = clusters.value.find(({ number }) => number === clusterOf.value.get(id));
  const isKey = cluster?.keyPapers.some((key) => key.id === id);
  const reason = why ?? (cluster && `${isKey ? 'A key paper of' : 'Part of'} the cluster “${clusterName(cluster)}”.`);
  return (
    <>
      <Heading details={details} />
      <PaperActions details={details} />
      {reason !== undefined && (
        <>
          <h3>Why it is here</h3>
          <p dir="auto">{reason}</p>
        </>
      )}
      {adds !== undefined && !abstract?.includes(adds.slice(0, -1)) && !reason?.includes(adds.slice(0, -1)) && (
        <>
          <h3>What it added</h3>
          <p dir="auto">
            {adds}
            {addsSource !== undefined && <small class="muted"> ({summaryOrigins[addsSource]})</small>}
          </p>
        </>
      )}
      {abstract === null ? (
        <Opening of={details} />
      ) : (
        <>
          <h3>Abstract</h3>
          <p class="paper-abstract" dir="auto">
            {abstract}
          </p>
        </>
      )}
      {!isSystemId(id) && (
        <div key={id}>
          <Note details={details} />
          <PaperQuestions details={details} />
          <Leans details={details} />
          <Systems details={details} />
          <Similar details={details} />
          <Listings details={details} />
          <Record details={details} />
          <ExtractFromPdf details={details} />
        </div>
      )}
    </>
  );
}

function Heading({ details }: { readonly details: PaperDetails }) {
  const { wantsPane, inPane } = useExplorer();
  const heading = useRef<HTMLHeadingElement>(null);
  const { status, id, retracted, authors, venue, year, pages } = details;
  const { name, rest } = namedTitle(details);
  useEffect(() => {
    heading.current!.closest('.pane')!.scrollTo(0, 0);
  }, [id]);
  useEffect(() => {
    if (!wantsPane.value || inPane.value !== id) return;
    heading.current!.focus({ preventScroll: true });
    wantsPane.value = false;
  }, [id, wantsPane.value, inPane.value]);
  return (
    <>
      <h2 ref={heading} id="paper-title" tabIndex={-1} dir="auto">
        {name === null || details.title.startsWith(name) ? `${name ?? ''}${rest}` : `${name}:${rest}`}
      </h2>
      <p class="muted" dir="auto">
        {authorsLine(authors, maxAuthors)}
      </p>
      <p class="paper-facts" dir="auto">
        <i>{venue}</i> {year ?? 'No year known'}
        {pages !== undefined && ` · ${counted(pages, 'page')}`}
        {!isSystemId(id) && <Cited details={details} />}
      </p>
      {retracted === true && <p class="failure">A source says that this work was retracted or withdrawn.</p>}
      {status === 'stub' && (
        <p class="muted">Known only from papers that cite it or a list that names it: no record of its own yet.</p>
      )}
    </>
  );
}

function Cited({ details }: { readonly details: PaperDetails }) {
  const [all, { citations, worldwide }] = [citationsWorldwide(details), details.counts];
  return (
    <>
      {' · '}
      <b>{printNumber(all)}</b> {all === 1 ? 'citation' : 'citations'}
      {worldwide === undefined ? ' here' : `, ${printNumber(citations)} of them here`}
    </>
  );
}
