/** The list under the search box. The input keeps the focus and has the keys. */

import { printNumber } from '../../../graph/model/print-number.ts';
import { thinNotice } from '../../../graph/model/topic.ts';
import { useExplorer } from '../../state/context.ts';
import { calledName, factsLine } from '../../state/paper-words.ts';
import type { WantedTopic } from '../../state/topic-fetch.ts';
import { ClusterDot } from '../papers/cluster-dot.tsx';
import { useLoaded } from '../use-loaded.ts';
import type { Suggestion, Suggestions } from './suggestions.ts';

interface Props {
  readonly isShown: boolean;
  readonly text: string;
  readonly suggestions: Suggestions | null;
  /** Place of the suggestion that Enter takes; null: none. */
  readonly marked: number | null;
  readonly isLoading: boolean;
  readonly failure: string | null;
  readonly choose: (suggestion: Suggestion) => void;
  readonly add: () => void;
  readonly topic: WantedTopic | null;
  readonly fetchTopic: () => void;
  readonly again: () => void;
}

export function SuggestionList({ isShown, suggestions, marked, choose, ...rest }: Props) {
  let place = 0;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a press must not take the focus from the input, which closes the list
    <div class="search-list" hidden={!isShown} onMouseDown={(event) => event.preventDefault()}>
      <div id="suggestions" role="listbox" aria-label="Suggestions">
        {suggestions?.groups.map(({ title, suggestions: own }) => (
          // biome-ignore lint/a11y/useSemanticElements: a listbox has groups, not sets of fields
          <div key={title} role="group" aria-label={title ?? 'Best match'}>
            {title !== null && (
              <div class="search-group muted" aria-hidden="true">
                {title}
              </div>
            )}
            {own.map((suggestion) => {
              const at = place++;
              return <Option key={at} suggestion={suggestion} at={at} isMarked={at === marked} choose={choose} />;
            })}
          </div>
        ))}
      </div>
      <Foot suggestions={suggestions} {...rest} />
    </div>
  );
}

function Foot(props: Omit<Props, 'isShown' | 'marked' | 'choose'>) {
  const { suggestions, text, isLoading, failure, add, topic, fetchTopic, again } = props;
  const nothing = suggestions?.nothing ?? null;
  return (
    <div class={nothing === null ? 'search-foot' : 'search-foot is-first'}>
      <p role="status">
        {isLoading && 'Looking …'}
        {failure}
        {failure === null && nothing === 'not-here' && `“${topic?.words ?? text}” is not in this graph.`}
        {failure === null &&
          nothing === 'not-understood' &&
          (topic === null ? suggestions?.why : `“${topic.words}” is not in this graph.`)}
        {failure === null &&
          nothing === 'not-sure' &&
          'Stemma is not sure what you ask. Choose a question, or ask more briefly.'}
      </p>
      {failure !== null && (
        <button type="button" class="link-button" onClick={again}>
          Try again
        </button>
      )}
      {failure === null && topic !== null && (
        <button type="button" class={nothing === null ? 'link-button' : 'button is-main'} onClick={fetchTopic}>
          Fetch this topic
        </button>
      )}
      {failure === null && (
        <button type="button" class="link-button" onClick={add}>
          {nothing === 'not-here' ? 'Add it' : 'Not here? Add a paper'}
        </button>
      )}
    </div>
  );
}

interface OptionProps extends Pick<Props, 'choose'> {
  readonly suggestion: Suggestion;
  readonly at: number;
  readonly isMarked: boolean;
}

function Option({ suggestion, at, isMarked, choose }: OptionProps) {
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the combobox
    // biome-ignore lint/a11y/useKeyWithClickEvents: the combobox has the keys
    <div
      id={`suggestion-${at}`}
      class="search-option"
      role="option"
      aria-selected={isMarked}
      onClick={() => choose(suggestion)}
    >
      {suggestion.is === 'paper' && <PaperOption suggestion={suggestion} />}
      {suggestion.is === 'offer' && <OfferOption suggestion={suggestion} />}
      {suggestion.is === 'search' && <span>All papers with these words</span>}
      {suggestion.is === 'question' && <QuestionOption suggestion={suggestion} />}
    </div>
  );
}

function QuestionOption({ suggestion: { asked } }: { readonly suggestion: Extract<Suggestion, { is: 'question' }> }) {
  const { of } = asked.question;
  const [total, thin] = [of?.total, of === undefined ? [] : thinNotice(of)];
  return (
    <>
      <span dir="auto">{asked.said}</span>
      {asked.export !== undefined && <span class="search-preview muted">with a download</span>}
      {thin.length > 0 && <span class="search-preview muted">{thin}</span>}
      {total !== undefined && (
        <span class="search-preview muted">from the most cited of {printNumber(total)} papers</span>
      )}
    </>
  );
}

function PaperOption({ suggestion: { paper } }: { readonly suggestion: Extract<Suggestion, { is: 'paper' }> }) {
  const name = calledName(paper);
  return (
    <>
      <ClusterDot id={paper.id} />
      <span class="search-title" dir="auto">
        <b>{name}</b> {paper.title !== name && paper.title}
      </span>
      <span class="search-facts muted" dir="auto">
        {factsLine(paper)}
      </span>
    </>
  );
}

function OfferOption({ suggestion }: { readonly suggestion: Extract<Suggestion, { is: 'offer' }> }) {
  const { api } = useExplorer();
  const { offer, paper } = suggestion;
  const [preview] = useLoaded(
    offer.preview === undefined ? null : `${offer.says} ${paper.id}`,
    async (abort) => (await offer.preview?.(api, abort)) ?? '',
  );
  const [before, after] = offer.says.split('…');
  return (
    <>
      <span dir="auto">
        {before}
        <b>{calledName(paper)}</b>
        {after}
      </span>
      <span class="search-preview muted" dir="auto">
        {preview.value.value}
      </span>
    </>
  );
}
