import { configure, type Overrides, withStores } from '../../app/session.ts';
import { type ListSummary, StemmaError, summarizeList } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { foundInWords } from '../../graph/model/reading-list.ts';
import { followIfThere, ingest, type Library, prune } from '../../ingest/index.ts';
import { printResult, tell } from '../run/output.ts';

export interface ListsCommandOptions extends Overrides {
  readonly prune?: boolean;
  readonly json?: boolean;
}

export async function listsCommand(options: ListsCommandOptions): Promise<void> {
  await withStores(configure(options), { create: false }, async ({ library }) => {
    const lists = library.lists
      .all()
      .map((list) => ({ ...summarizeList(list, library.lists.entries(list.id)), origin: list.origin }));
    for (const { id, name, papers } of library.saved.all('collection').values()) {
      const entries = papers.map(() => ({ status: 'matched' as const }));
      lists.push({ ...summarizeList({ id, title: name, url: null }, entries), origin: 'a collection of saved papers' });
    }
    for (const list of lists) printResult(options, list, describeList(list));
    if (lists.length === 0 && options.json !== true)
      tell('The graph has no lists. Add one with: stemma ingest README.md');
  });
}

function describeList({ id, title, origin, entries, ...list }: ListSummary & { origin: string }): string {
  return `${id}\n  ${title}: ${foundInWords(list)}, ${counted(entries, 'entry', 'entries')}\n  ${origin}`;
}

/** Changes the title and keeps the id, so that links and decisions still lead to the list. A collection's id follows its name. */
export async function renameListCommand(id: string, title: string, options: ListsCommandOptions): Promise<void> {
  const named = title.trim();
  if (named === '') throw new StemmaError('wrong-use', 'stemma lists rename needs a title that is not empty.');
  await withStores(configure(options), { create: false }, async (stores) => {
    await stores.library.transaction(async (library) => {
      const saved = library.saved.get('collection', id);
      if (saved !== undefined) return void library.saved.putCollection(id, named, saved.papers);
      const stored = library.lists.find(id);
      if (stored === undefined) throw noSuchList(library, id);
      library.lists.write({ ...stored.list, title: named, titleGiven: true });
      library.notes.note({ lists: [id] });
    });
    await followIfThere(stores);
    tell(`${id} is now called "${named}".`);
  });
}

export async function removeListCommand(ids: readonly string[], options: ListsCommandOptions): Promise<void> {
  await withStores(configure(options), { create: false }, async (stores) => {
    const saved = ids.filter((id) => stores.library.saved.get('collection', id) !== undefined);
    const removeLists = ids.filter((id) => !saved.includes(id));
    for (const id of removeLists) if (stores.library.lists.find(id) === undefined) throw noSuchList(stores.library, id);
    const report = await ingest(stores, { lists: [], collections: [], sources: [], removeLists });
    await stores.library.transaction(async (library) => {
      for (const id of saved) library.saved.set('collection', id, null);
    });
    const { removedPapers } = report.changed;
    const alsoRemoved = removedPapers === 0 ? '' : `, and ${counted(removedPapers, 'paper')} that only its lines named`;
    const rest =
      options.prune === true
        ? `Pruned ${counted((await prune(stores, { dry: false })).papers, 'paper')}.`
        : 'Its papers stay until you run stemma prune.';
    tell(`Removed ${ids.join(', ')}${alsoRemoved}. ${rest}`);
  });
}

function noSuchList(library: Library, id: string): StemmaError {
  const ids = [...library.lists.all().map((list) => list.id), ...library.saved.all('collection').keys()];
  return new StemmaError('not-found', `There is no list ${id}.`, {
    hint: ids.length === 0 ? 'The graph has no lists.' : `Lists: ${ids.join(', ')}.`,
  });
}
