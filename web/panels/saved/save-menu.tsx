/** Puts papers into collections and takes them out again. */

import { counted } from '../../../graph/model/phrasing.ts';
import { isSavedList } from '../../questions/list.ts';
import { useExplorer } from '../../state/context.ts';
import { Menu } from '../menu.tsx';

/** Offered until the reader has a collection. */
const first = { name: 'Reading list', papers: [] as readonly string[] };

export function SaveMenu({ ids }: { readonly ids: readonly string[] }) {
  const { api, saved, state, actions } = useExplorer();
  const collections = saved.collections.value.length > 0 ? saved.collections.value : [first];
  const put = (name: string, isIn: boolean): Promise<void> =>
    saved.change(async () => {
      await api.changeCollection(name, isIn ? { add: ids } : { remove: ids });
      await saved.load();
      actions.announce(`${counted(ids.length, 'paper')} ${isIn ? 'saved to' : 'removed from'} ${name}.`);
      if (isSavedList(state.peek().question)) actions.reloadAnswer();
    });
  const create = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    void put(String(new FormData(form).get('name')).trim(), true);
    form.reset();
  };
  return (
    <Menu label={ids.every((id) => saved.ids.value.has(id)) ? 'Saved' : 'Save'}>
      {collections.map(({ name, papers }) => {
        const inside = new Set(papers);
        return (
          <label key={name} dir="auto">
            <input
              type="checkbox"
              checked={ids.every((id) => inside.has(id))}
              onChange={({ currentTarget }) => put(name, currentTarget.checked)}
            />
            {name}
          </label>
        );
      })}
      <form class="button-row" onSubmit={create}>
        <input
          class="field"
          name="name"
          aria-label="New collection"
          placeholder="New collection"
          maxLength={100}
          autocomplete="off"
          required
        />
        <button type="submit" class="button">
          Create
        </button>
      </form>
    </Menu>
  );
}
