/** All that is known of one paper, and every way to go on from it. Takes no room when no paper is open. */
import { useEffect, useRef } from 'preact/hooks';
import { summaryOrigins } from '../../../graph/model/summary.ts';
import type { PaperDetails } from '../../api/client.ts';
import type { ApiError } from '../../api/request.ts';
import { useExplorer } from '../../state/context.ts';
import { calledName, factsLine } from '../../state/paper-words.ts';
import { isSystemId } from '../../state/system-id.ts';
import { Opening } from '../opening.tsx';
import { Leans } from './leans.tsx';
import { Listings } from './listings.tsx';
import { PaperActions } from './paper-actions.tsx';
import { Record } from './record.tsx';
import { Similar } from './similar.tsx';
import { Systems } from './systems.tsx';

export function PaperPanel() {
  const { paper, state, actions } = useExplorer();
  const { value, status, error } = paper.value;
  if (state.value.paper === null) return null;
  if (status === 'failed' && error !== null) return <Failed error={error} />;
  if (value === null) return null;
  return (
    <article
      class="paper"
      aria-busy={status === 'loading'}
      aria-labelledby="paper-title"
      onKeyDown={({ key }) => key === 'Escape' && actions.closePaper()}
    >
      <Back />
      <Heading details={value} />
      {value.adds !== undefined && (
        <p class="paper-adds" dir="auto">
          {value.adds}
          {value.addsSource !== undefined && <small class="muted"> ({summaryOrigins[value.addsSource]})</small>}
        </p>
      )}
      <Opening of={value} />
      <PaperActions details={value} />
      {!isSystemId(value.id) && (
        <>
          <Leans details={value} />
          <Systems details={value} />
          <Similar key={value.id} details={value} />
          <Listings details={value} />
          <Record details={value} />
        </>
      )}
    </article>
  );
}

/** To what lay under the paper: the question and its list, as they were left. */
function Back() {
  const { title, actions } = useExplorer();
  return (
    <button type="button" class="link-button" dir="auto" onClick={() => actions.closePaper()}>
      ← {title}
    </button>
  );
}

function Failed({ error: { message, hint } }: { readonly error: ApiError }) {
  const { actions } = useExplorer();
  return (
    <div class="paper">
      <Back />
      <h2>This paper cannot be shown</h2>
      <p class="failure">
        {message} {hint}
      </p>
      <button type="button" class="button" onClick={() => actions.refresh()}>
        Try again
      </button>
    </div>
  );
}

function Heading({ details }: { readonly details: PaperDetails }) {
  const heading = useRef<HTMLHeadingElement>(null);
  const { title, status, id, retracted } = details;
  const name = calledName(details);
  useEffect(() => {
    heading.current?.focus();
    heading.current?.closest('.column')?.scrollTo(0, 0);
  }, [id]);
  return (
    <>
      <h2 ref={heading} id="paper-title" tabIndex={-1} dir="auto">
        {name}
      </h2>
      {title !== name && <p dir="auto">{title}</p>}
      <p class="muted" dir="auto">
        {factsLine(details)}
      </p>
      {retracted === true && <p class="failure">A source says that this work was retracted or withdrawn.</p>}
      {status === 'stub' && (
        <p class="muted">Known only from papers that cite it or a list that names it: no record of its own yet.</p>
      )}
    </>
  );
}
