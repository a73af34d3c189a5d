/**
 * What the page shows, as one value, and the steps from one to the next: state in, state out, nothing else. The address
 * bar holds all of it (`address.ts`), so that every picture has a link.
 */
import type { Question } from './question.ts';

export interface ViewState {
  readonly question: Question;
  /** The paper that is open in the pane. */
  readonly paper: string | null;
  readonly selected: readonly string[];
  /** The reader's choice, for an answer that can be shown either way. */
  readonly show?: 'list' | 'picture';
}

/** Another question. The selection stays, and within one kind of question the choice of list or picture. */
export function withQuestion(state: ViewState, question: Question): ViewState {
  return { ...(question.ask === state.question.ask && state), question, paper: null, selected: state.selected };
}

export function withPaper(state: ViewState, paper: string | null): ViewState {
  return { ...state, paper };
}

export function withSelected(state: ViewState, ids: readonly string[]): ViewState {
  return { ...state, selected: [...new Set(ids)] };
}

export function withToggled(state: ViewState, id: string): ViewState {
  const { selected } = state;
  return { ...state, selected: selected.includes(id) ? selected.filter((each) => each !== id) : [...selected, id] };
}
