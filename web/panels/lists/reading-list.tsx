/** A reading list line by line: what was found, what needs the reader, and why. Nothing of a list is left out. */

import { type Signal, useSignal } from '@preact/signals';
import { tally } from '../../../graph/model/group-by.ts';
import { webAddress } from '../../../graph/model/paper-links.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { type EntryStatus, entryStatuses } from '../../../graph/model/reading-list.ts';
import type { Entry, ListWithEntries } from '../../api/client.ts';
import { listOf } from '../../questions/list.ts';
import { planOf } from '../../questions/plan.ts';
import { useExplorer } from '../../state/context.ts';
import { papersOfEntry } from '../../state/paper-words.ts';
import { Choice } from '../choice.tsx';
import { Ask, Open, Outside } from '../links.tsx';
import { PaperButton } from '../paper-button.tsx';
import { choiceWords, entryReason, entryStatus, listSummaryLine, type Section, sectionsOf } from './entry-words.ts';

export function ReadingList({ list, hasLines }: { readonly list: ListWithEntries; readonly hasLines: boolean }) {
  const status = useSignal<EntryStatus | null>(null);
  const { actions } = useExplorer();
  const sections = hasLines ? sectionsOf(list, status.value) : [];
  const open = list.ambiguous + list.unresolved;
  return (
    <div class="list">
      <p class="muted">{listSummaryLine(list)}.</p>
      {list.matched > 2 && (
        <Ask class="button" to={planOf(`${list.id} (section)`)}>
          Plan a course
        </Ask>
      )}{' '}
      {open > 0 && (
        <button type="button" class="button" onClick={() => actions.openSettling(list.id)}>
          Review {counted(open, 'line')}
        </button>
      )}
      <CompareWith id={list.id} />
      {hasLines && <StatusChoice entries={list.items} status={status} />}
      {hasLines && sections.length === 0 && <p class="empty muted">No line is like that.</p>}
      {sections.map((section) => (
        <OneSection key={section.name} section={section} />
      ))}
    </div>
  );
}

/** Another reading list beside this one: what both name, and what both lack. */
function CompareWith({ id }: { readonly id: string }) {
  const { lists, actions } = useExplorer();
  const others = lists.value.filter((list) => list.id !== id);
  if (others.length === 0) return null;
  return (
    <p class="compare-with">
      Compare with{' '}
      <Choice
        label="Compare with another reading list"
        value=""
        options={[['', 'another list'], ...others.map((other) => [other.id, other.title] as const)]}
        choose={(beside) => actions.ask(listOf({ readingList: id, beside }))}
      />
    </p>
  );
}

interface StatusProps {
  readonly entries: readonly Entry[];
  readonly status: Signal<EntryStatus | null>;
}

function StatusChoice({ entries, status }: StatusProps) {
  const counts = tally(entries.map((entry) => entry.status));
  const choices = [null, ...entryStatuses.filter((each) => counts.has(each))];
  return (
    <fieldset class="chips">
      <legend class="unseen">Lines shown</legend>
      {choices.map((choice) => (
        <button
          key={choice ?? 'all'}
          type="button"
          class="chip"
          aria-pressed={status.value === choice}
          onClick={() => {
            status.value = choice;
          }}
        >
          {choice === null ? `all ${entries.length}` : `${counts.get(choice)} ${choiceWords[choice]}`}
        </button>
      ))}
    </fieldset>
  );
}

function OneSection({ section: { name, entries } }: { readonly section: Section }) {
  return (
    <section class="list-section">
      <h3 dir="auto">{name === '' ? 'Before the first heading' : name}</h3>
      <ul>
        {entries.map((entry) => (
          <OneEntry key={entry.key} entry={entry} />
        ))}
      </ul>
    </section>
  );
}

function OneEntry({ entry }: { readonly entry: Entry }) {
  const papers = papersOfEntry(entry);
  const candidates = entry.evidence?.candidates ?? [];
  const isOpen = entry.status === 'ambiguous' || entry.status === 'unresolved';
  return (
    <li class={`entry is-${entry.status}`} data-status={entry.status}>
      {papers.length === 0 && <span dir="auto">{entry.text}</span>}
      {papers.map((paper) => (
        <PaperButton key={paper.id} paper={paper} />
      ))}
      <span class="entry-reason muted">
        <b class="entry-status">{entryStatus(entry)}</b> · line {entry.line} of the file · {entryReason(entry)}
      </span>
      {isOpen && candidates.length > 0 && (
        <details>
          <summary>{candidates.length === 1 ? 'The nearest title' : `The ${candidates.length} nearest titles`}</summary>
          <ul class="candidates">
            {candidates.map(({ id, title, score }) => (
              <li key={id}>
                <Open class="paper-button" id={id}>
                  {title}
                </Open>{' '}
                <span class="muted">{Math.round(score * 100)} % alike</span>
              </li>
            ))}
          </ul>
        </details>
      )}
      {papers.length === 0 && <EntryLinks entry={entry} />}
    </li>
  );
}

export function EntryLinks({ entry: { links } }: { readonly entry: Pick<Entry, 'links'> }) {
  const shown = links.filter(({ url }) => webAddress(url) !== null);
  if (shown.length === 0) return null;
  return (
    <span class="entry-links">
      {shown.map(({ url, role, text }) => (
        <Outside key={url} url={url}>
          {role !== 'other' && role !== 'companion' && `${role}: `}
          {text || new URL(url).host}
        </Outside>
      ))}
    </span>
  );
}
