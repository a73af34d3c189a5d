/**
 * One box for names, titles, identifiers, addresses and questions. Enter takes the first suggestion; a question is asked as it
 * was understood, never answered with a paper whose title happens to be alike.
 */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { listOf } from '../../questions/list.ts';
import { useExplorer } from '../../state/context.ts';
import { fetchTopic, offerTopic, type WantedTopic } from '../../state/topic-fetch.ts';
import { namesOnePaper } from '../adding/given-lists.ts';
import { downloadAnswer } from '../copy-bibtex.tsx';
import { useShortcut, useTypedText } from '../typing.ts';
import { useLoaded } from '../use-loaded.ts';
import { SuggestionList } from './suggestion-list.tsx';
import { meantPaper, movedTo, type Suggestion, suggestionsFor } from './suggestions.ts';
import { wantedTopic } from './wanted-topic.ts';

/** Milliseconds without a key after which the server is asked. */
const pause = 120;
const mostPapers = 12;
/** A longer text is a request, not a title. */
const maxSearch = 400;

export function SearchBox() {
  const explorer = useExplorer();
  const { api, actions, offers } = explorer;
  const input = useRef<HTMLInputElement>(null);
  const typed = useSignal('');
  const text = useTypedText(typed.value, pause);
  const isOpen = useSignal(false);
  const at = useSignal<number | null>(null);
  /** Enter was pressed before the suggestions for the text came. */
  const isWaiting = useSignal(false);
  const [loaded, again] = useLoaded(text || null, async (abort) => {
    const asked = text;
    const [understood, papers] = await Promise.all([
      api.understand(asked, abort),
      asked.length > maxSearch ? [] : api.search(asked, mostPapers, abort),
    ]);
    const meant = meantPaper(understood);
    const isMissing = meant !== null && papers.every(({ id }) => id !== meant);
    const found = isMissing ? [...papers, ...(await api.papers([meant], abort))] : papers;
    return { asked, topic: wantedTopic(asked, understood), ...suggestionsFor(asked, understood, found, offers) };
  });
  useShortcut('/', () => input.current?.focus());
  const { status, value, error } = loaded.value;
  const isCurrent = value !== null && value.asked === typed.value.trim();
  const suggestions = value?.groups.flatMap((group) => group.suggestions) ?? [];
  const isShown = isOpen.value && text !== '';
  // A guess is never run as if it were understood: the reader has to choose.
  const marked = at.value ?? (value?.isGuess === true ? null : 0);
  // The picture shows what is suggested, before it is chosen.
  const pointed = isShown && marked !== null ? suggestions[marked] : undefined;
  const pointedId = pointed !== undefined && 'paper' in pointed ? pointed.paper.id : null;
  useEffect(() => {
    if (isShown) actions.hover(pointedId);
  }, [isShown, pointedId]);

  const close = () => {
    isOpen.value = false;
    isWaiting.value = false;
    actions.hover(null);
  };
  const clear = () => {
    close();
    typed.value = '';
  };
  const choose = (suggestion: Suggestion) => {
    clear();
    input.current?.blur();
    if (suggestion.is === 'paper') actions.findPaper(suggestion.paper.id);
    else if (suggestion.is === 'offer') actions.ask(suggestion.offer.question);
    else if (suggestion.is === 'search') actions.ask(listOf({ search: suggestion.words }));
    else {
      actions.askSaid(suggestion.asked, suggestion.others);
      void downloadAnswer(explorer, suggestion.asked);
    }
  };
  const add = () => {
    clear();
    actions.openAdding(text);
  };
  const leaveFor = (act: (topic: WantedTopic) => void) => {
    clear();
    act(value!.topic!);
  };
  /** Enter only opens the form: nothing is sent to a source until the reader says so. */
  const isNewTopic = isCurrent && value.topic !== null && value.nothing !== null && value.nothing !== 'not-sure';
  /** Enter adds what can only be one paper. Other text may be a typing mistake, and waits for "Add it". */
  const isNewPaper =
    isCurrent && value.nothing === 'not-here' && (namesOnePaper(value.asked) || /^https?:\/\/\S+$/.test(value.asked));
  useEffect(() => {
    const first = marked === null ? undefined : suggestions[marked];
    if (isWaiting.value && isCurrent && first !== undefined) choose(first);
    else if (isWaiting.value && isNewPaper) add();
    else if (isWaiting.value && isNewTopic) leaveFor(offerTopic);
  }, [isWaiting.value, isCurrent]);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape') {
      if (isOpen.value) close();
      else typed.value = '';
    } else if (event.key === 'Enter') {
      const suggestion = marked === null ? undefined : suggestions[marked];
      // What the reader went to with the arrows is meant as it stands there.
      if (suggestion !== undefined && (isCurrent || at.value !== null)) choose(suggestion);
      else if (isNewPaper) add();
      else if (isNewTopic) leaveFor(offerTopic);
      else isWaiting.value = !isCurrent;
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      isOpen.value = true;
      at.value = movedTo(marked, event.key, suggestions.length);
    } else return;
    event.preventDefault();
  };
  return (
    <search class="search">
      <input
        ref={input}
        class="search-input"
        type="text"
        role="combobox"
        dir="auto"
        autocomplete="off"
        spellcheck={false}
        placeholder="Ask about a paper or a topic"
        aria-label="Ask about a paper or a topic"
        aria-autocomplete="list"
        aria-expanded={isShown}
        aria-controls="suggestions"
        {...(pointed !== undefined ? { 'aria-activedescendant': `suggestion-${marked}` } : {})}
        value={typed.value}
        onInput={(event) => {
          typed.value = event.currentTarget.value;
          at.value = null;
          isWaiting.value = false;
          isOpen.value = true;
        }}
        onFocus={() => {
          isOpen.value = true;
        }}
        onBlur={close}
        onKeyDown={onKeyDown}
      />
      <SuggestionList
        isShown={isShown}
        text={text}
        suggestions={value}
        marked={marked}
        isLoading={status === 'loading' && value === null}
        failure={status === 'failed' ? (error?.message ?? null) : null}
        choose={choose}
        add={add}
        topic={value?.topic ?? null}
        fetchTopic={() => leaveFor((topic) => void fetchTopic(explorer, topic))}
        again={again}
      />
    </search>
  );
}
