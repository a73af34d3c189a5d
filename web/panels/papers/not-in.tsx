/** Chooses a reading list or collection whose papers are left out. */
import { useExplorer } from '../../state/context.ts';
import { papersIn } from '../../state/paper-words.ts';
import { Choice } from '../choice.tsx';
import { useLoaded } from '../use-loaded.ts';

export interface NotInChoice {
  /** The id of the list; empty for none. */
  readonly value: string;
  readonly choose: (list: string) => void;
}

export function NotIn(choice: NotInChoice) {
  const { lists, saved } = useExplorer();
  const all = [...lists.value, ...saved.collections.value.map(({ id, name }) => ({ id, title: name }))];
  const options = all.map(({ id, title }) => [id, `not in ${title}`] as const);
  const none = choice.value === '' ? 'leave out a list' : 'leave out no list';
  return all.length === 0 ? null : <Choice label="Leave out a list" options={[['', none], ...options]} {...choice} />;
}

/** The ids of a list's papers; none until they have arrived. */
export function usePapersOf(list: string): string[] {
  const { api } = useExplorer();
  const [loaded] = useLoaded(list || null, (abort) => api.list(list, abort));
  return list === '' || loaded.value.value === null ? [] : papersIn([loaded.value.value]).map(({ id }) => id);
}
