/** A line whose paper is not sure: its candidates, and a search for others. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { Candidate, Decision } from '../../api/adding-client.ts';
import type { Entry, Paper } from '../../api/client.ts';
import { useExplorer } from '../../state/context.ts';
import { authorsLine, calledName } from '../../state/paper-words.ts';
import { entryReason } from '../lists/entry-words.ts';
import { useTypedText } from '../typing.ts';
import { useLoaded } from '../use-loaded.ts';
import { Problem, useWork } from '../use-work.tsx';

type Settle = (entry: Entry, decision: Omit<Decision, 'key'>, said: string) => Promise<void>;

interface Props {
  readonly entry: Entry;
  readonly candidates: readonly Candidate[];
  readonly onSettle: Settle;
  /** Absent where there is nothing to reject. */
  readonly onReject?: () => void;
}

const mostCandidates = 3;
/** From this similarity of the titles on, the first candidate is probably it. */
const probable = 0.8;

export function OpenLine({ entry, candidates, onSettle, onReject }: Props) {
  const isSearching = useSignal(false);
  const { isBusy, failure, run } = useWork();
  const settle = (decision: Omit<Decision, 'key'>, said: string) => run(() => onSettle(entry, decision, said));
  const means = (id: string, title: string) => void settle({ papers: [id] }, `Matched: ${title}.`);
  return (
    <div class="open-line" data-key={entry.key} aria-busy={isBusy}>
      <p>
        <span class="muted">Line {entry.line}:</span> <strong dir="auto">{entry.text}</strong>
      </p>
      {candidates.length === 0 && <p class="muted">{entryReason(entry)}</p>}
      <ul>
        {candidates.slice(0, mostCandidates).map((candidate, at) => (
          <li key={candidate.id}>
            <CandidateLine {...candidate} />
            <button
              type="button"
              class={`button${at === 0 && candidate.similarity >= probable ? ' is-main' : ''}`}
              aria-disabled={isBusy}
              aria-label={`That is it: ${candidate.title}`}
              onClick={() => means(candidate.id, candidate.title)}
            >
              That is it
            </button>
          </li>
        ))}
      </ul>
      {isSearching.value && <PaperSearch start={entry.evidence?.query ?? entry.text} onChoose={means} />}
      <div class="button-row">
        {onReject !== undefined && (
          <button type="button" class="link-button" onClick={onReject}>
            None of these
          </button>
        )}
        <button
          type="button"
          class="link-button"
          aria-expanded={isSearching.value}
          onClick={() => {
            isSearching.value = !isSearching.value;
          }}
        >
          {candidates.length === 0 ? 'Search by hand' : 'Search for another'}
        </button>
        {candidates.length === 0 && (
          <button type="button" class="link-button" onClick={() => settle({ notAPaper: true }, 'Kept as no paper.')}>
            Not a paper
          </button>
        )}
      </div>
      <Problem error={failure} />
    </div>
  );
}

function CandidateLine({ title, authors, year, url }: Pick<Candidate, 'title' | 'authors' | 'year' | 'url'>) {
  const names = authorsLine(
    authors.map((name) => ({ name })),
    2,
  );
  return (
    <div>
      <span dir="auto">{title}</span>
      <small class="muted">
        {[names, year].filter(Boolean).join(', ')}{' '}
        {url !== null && /^https?:/.test(url) && (
          <a href={url} target="_blank" rel="noreferrer" aria-label={`Look at ${title}`}>
            look
          </a>
        )}
      </small>
    </div>
  );
}

/** Milliseconds without a key after which the server is asked. */
const pause = 200;
const identifier = /^(?:https?:\/\/\S+|(?:doi:\s*)?10\.\d{4,9}\/\S+|arxiv:\S+|\d{4}\.\d{4,5}(?:v\d+)?)$/i;

interface SearchProps {
  readonly start: string;
  readonly onChoose: (id: string, title: string) => void;
}

/** Papers of the graph by words; an identifier names others too. */
function PaperSearch({ start, onChoose }: SearchProps) {
  const { api } = useExplorer();
  const field = useRef<HTMLInputElement>(null);
  const typed = useSignal(start);
  const query = useTypedText(typed.value, pause);
  const [found] = useLoaded(query || null, (signal) => api.search(query, 5, signal));
  useEffect(() => field.current?.select(), []);
  const { status, value } = found.value;
  const papers: readonly Paper[] = query === '' ? [] : (value ?? []);
  const isIdentifier = identifier.test(typed.value.trim());
  return (
    <div class="paper-search">
      <input
        ref={field}
        type="search"
        dir="auto"
        aria-label="Title, author, DOI or arXiv id"
        value={typed.value}
        onInput={(event) => {
          typed.value = event.currentTarget.value;
        }}
      />
      <ul aria-live="polite">
        {isIdentifier && papers.length === 0 && (
          <li>
            <div>Not here yet; Stemma looks it up.</div>
            <button
              type="button"
              class="button is-main"
              onClick={() => onChoose(typed.value.trim(), typed.value.trim())}
            >
              Use it
            </button>
          </li>
        )}
        {papers.map((paper) => (
          <li key={paper.id}>
            <CandidateLine
              title={paper.title || calledName(paper)}
              authors={paper.authors.map(({ name }) => name)}
              year={paper.year}
              url={null}
            />
            <button
              type="button"
              class="button"
              aria-label={`That is it: ${paper.title}`}
              onClick={() => onChoose(paper.id, calledName(paper))}
            >
              That is it
            </button>
          </li>
        ))}
        {status === 'ready' && papers.length === 0 && !isIdentifier && (
          <li class="muted">No paper here has these words. A DOI or an arXiv id finds others.</li>
        )}
      </ul>
    </div>
  );
}
