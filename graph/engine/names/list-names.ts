/** Names for the parts of reading lists: a whole list, each of its sections, and all lists together. */
import { nameKey } from '../../lineage/facts/name-index.ts';
import { fold } from '../../model/folding.ts';
import type { ReadingList } from '../../model/reading-list.ts';
import { topicHeading } from '../../model/topic.ts';
import type { GraphStore, ListLine } from '../../store/graph-store.ts';

export interface ListPart {
  readonly name: string;
  readonly entries: ListLine[];
  /** A whole list, or all of them. */
  readonly isList: boolean;
  /** The key papers of a fetched topic: the name means the topic. */
  readonly isTopic?: true;
}

const allLists = ['my list', 'my reading list', 'my papers', 'whole list'];
const wholeField = ['field', 'whole field', 'entire field', 'my field', 'this field'];
/** A shorter list was made to fetch a paper, and has that paper's title. */
const minEntries = 3;

export function isWholeField(text: string): boolean {
  return wholeField.includes(fold(text).replace(/^the /, ''));
}

/** Returns the parts by `nameKey`. Sections of the same name are joined across lists. */
export async function listParts(store: GraphStore): Promise<Map<string, ListPart>> {
  const parts = new Map<string, ListPart>();
  const partCalled = (name: string, isList: boolean): ListPart => {
    const key = nameKey(name);
    if (!parts.has(key)) parts.set(key, { name, entries: [], isList });
    return parts.get(key)!;
  };
  for (const list of await store.lists()) {
    const entries = (await store.list(list.id))?.entries ?? [];
    const isTopic = entries[0]?.section.at(-1) === topicHeading;
    if (isTopic) parts.set(`topic:${list.id}`, { name: list.title, entries: [...entries], isList: false, isTopic });
    const names = [...allLists, ...(isTopic || entries.length < minEntries ? [] : namesOf(list))];
    const whole = names.map((name) => partCalled(name, true));
    for (const entry of entries) {
      const sections = (isTopic ? [] : entry.section).map((heading) => partCalled(heading, false));
      for (const part of new Set([...whole, ...sections])) part.entries.push(entry);
    }
  }
  parts.delete('');
  return parts;
}

/** Returns the entries that a name means; the whole field has those of all lists. */
export async function entriesCalled(store: GraphStore, name: string): Promise<readonly ListLine[]> {
  return (await listParts(store)).get(nameKey(isWholeField(name) ? allLists[0]! : name))?.entries ?? [];
}

/** The title, also without "awesome" and "reading list", the id, and the GitHub repository. */
function namesOf({ id, title, url }: Pick<ReadingList, 'id' | 'title' | 'url'>): string[] {
  const subject = fold(title).replace(
    /^(?:awesome|readings in|(?:must read )?papers on) | (?:(?:reading|paper) list|papers|readings)$/g,
    '',
  );
  const [, ...repository] =
    /^https:\/\/(?:github|raw\.githubusercontent)\.com\/([^/]+\/([^/#?]+))/.exec(url ?? '') ?? [];
  return [title, subject, id, ...repository];
}
