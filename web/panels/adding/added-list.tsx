/** One list that is being added: its lines while they are looked up, then in groups, with what needs a person first. */
import { useRef } from 'preact/hooks';
import { counted } from '../../../graph/model/phrasing.ts';
import type { Decision } from '../../api/adding-client.ts';
import type { Entry } from '../../api/client.ts';
import {
  type AddedList,
  doneShare,
  groupsOf,
  type LineGroups,
  movableOf,
  notLookedUp,
  ownLines,
  storingWords,
  warningsOf,
} from '../../state/added-lines.ts';
import type { Adding } from '../../state/adding.ts';
import { useExplorer } from '../../state/context.ts';
import { fieldName } from '../../state/field-name.ts';
import { newField } from '../../state/first-field.ts';
import { calledName } from '../../state/paper-words.ts';
import { WorkspaceOffer } from '../workspaces/workspace-offer.tsx';
import { OpenLine } from './open-line.tsx';

interface Props {
  readonly list: AddedList;
  readonly adding: Adding;
}

export function AddedListView(props: Props) {
  const { list } = props;
  const { given, job, read, failure } = list;
  const lines = ownLines(given, job?.lines ?? []);
  const movable = movableOf(list);
  return (
    <section class="added" aria-busy={read === null && failure === null && job?.status !== 'cancelled'}>
      <h3 dir="auto">{read?.title ?? given.url ?? given.name}</h3>
      {failure !== null && (
        <p class="failure" role="alert">
          {failure.message} {failure.hint}
        </p>
      )}
      {job?.status === 'cancelled' && <p class="muted">Stopped. What was found so far is kept for the next time.</p>}
      {read === null && failure === null && job?.status !== 'cancelled' && <Running {...props} />}
      {read === null && lines.length > 0 && (
        <ul class="added-lines">
          {lines.map(({ key, text, paper }) => (
            <li key={key} class={paper === null ? 'is-waiting' : ''}>
              <span dir="auto">{paper?.title ?? text}</span>
              <small class="muted">
                {paper === null ? '' : [paper.id === null ? 'new' : '', paper.year].filter(Boolean).join(' · ')}
              </small>
            </li>
          ))}
        </ul>
      )}
      {movable !== null && newField.value === null && <WorkspaceOffer {...movable} name={fieldName([list])} />}
      {read !== null && <Groups {...props} groups={groupsOf(list)} listId={read.id} />}
    </section>
  );
}

function Running({ list: { given, job }, adding }: Props) {
  const lines = ownLines(given, job?.lines ?? []);
  const found = lines.filter(({ paper }) => paper !== null).length;
  const share = job === null ? 0 : doneShare(job);
  const said =
    job?.status === 'running' || job?.status === 'done'
      ? (storingWords(job) ?? (lines.length === 0 ? 'Reading …' : `${found} of ${lines.length} found`))
      : 'Waiting …';
  return (
    <div class="added-progress">
      <progress value={share} max={1} aria-label={`Adding ${given.name}`} />
      <span role="status">{said}</span>
      <button type="button" class="link-button" onClick={() => adding.stop()}>
        Stop
      </button>
    </div>
  );
}

function Groups({
  list,
  adding,
  groups: { open, found, missing, others },
  listId,
}: Props & { readonly groups: LineGroups; readonly listId: string }) {
  const { actions } = useExplorer();
  const groups = useRef<HTMLDivElement>(null);
  const incomplete = notLookedUp(list.job?.report);
  const warnings = warningsOf(list);
  const fresh = found.filter(({ isNew }) => isNew).length;
  const settle = async (entry: Entry, decision: Omit<Decision, 'key'>, said: string) => {
    await adding.decide(listId, { key: entry.key, ...decision });
    actions.announce(said);
    leave(entry);
  };
  /** The line goes, and the focus with it: on to the next one, or to what became of them. */
  const leave = ({ key }: Entry) => {
    const lines = [...(groups.current?.querySelectorAll<HTMLElement>('.open-line') ?? [])];
    const next = lines.find((line) => line.dataset.key !== key)?.querySelector('button') ?? groups.current;
    next?.focus();
  };
  return (
    <div ref={groups} tabIndex={-1}>
      {incomplete !== null && <p class="added-incomplete">{incomplete}</p>}
      {warnings.map((warning) => (
        <p key={warning} class="added-incomplete" dir="auto">
          {warning}
        </p>
      ))}
      {open.length + missing.length > 0 && (
        <section>
          <h4 class="is-open">
            {open.length + missing.length} to review <span>Which paper is meant?</span>
          </h4>
          {open.map(({ entry, candidates }) => (
            <OpenLine
              key={entry.key}
              entry={entry}
              candidates={candidates}
              onSettle={settle}
              onReject={() => {
                leave(entry);
                adding.reject(entry.key);
              }}
            />
          ))}
          {missing.length > 0 && <h5>{missing.length} not found</h5>}
          {missing.map((entry) => (
            <OpenLine key={entry.key} entry={entry} candidates={[]} onSettle={settle} />
          ))}
        </section>
      )}
      {found.length > 0 && (
        <section>
          <h4>
            {found.length} found{' '}
            <span>{fresh === 0 ? 'all here already' : `${found.length - fresh} here already, ${fresh} new`}</span>
          </h4>
          <ul class="added-lines">
            {found.map(({ key, paper, isNew }) => (
              <li key={key}>
                <span dir="auto">{calledName(paper)}</span>
                <small class="muted">{[isNew ? 'new' : '', paper.year].filter(Boolean).join(' · ')}</small>
              </li>
            ))}
          </ul>
        </section>
      )}
      {others.length > 0 && (
        <h4>
          {counted(others.length, 'other line')} <span>talks, blogs, courses: kept in the list</span>
        </h4>
      )}
    </div>
  );
}
