/** Ids of lists: the slug of the title, else of the file, made unique. A list keeps its id. */
import { createHash } from 'node:crypto';
import { fold } from '../../../graph/model/folding.ts';
import type { ReadingList } from '../../../graph/model/reading-list.ts';

export type NamedList = Pick<ReadingList, 'origin' | 'title'>;

/** `bundled:NAME` is what a list that comes with Stemma is known by; its id is NAME, whoever else would like it. */
const bundled = 'bundled:';
const reservedIds: ReadonlySet<string> = new Set(['distributed-systems']);
const longestSlug = 60;
const hashLetters = 8;

/** The ids of all lists, by origin. New lists choose in the order of their origins, whatever the order of `given`. */
export function assignListIds(
  known: readonly Pick<ReadingList, 'id' | 'origin'>[],
  given: readonly NamedList[],
): Map<string, string> {
  const ids = new Map(known.map(({ origin, id }) => [origin, id]));
  const taken = new Set(ids.values());
  for (const list of given.toSorted((a, b) => (a.origin < b.origin ? -1 : 1))) {
    if (ids.has(list.origin)) continue;
    const id = candidates(list).find((candidate) => !taken.has(candidate))!;
    ids.set(list.origin, id);
    taken.add(id);
  }
  return ids;
}

/** Best first; the last ones are nobody else's. */
function candidates(list: NamedList): string[] {
  const own = list.origin.startsWith(bundled) ? [list.origin.slice(bundled.length)] : [];
  const path = list.origin
    .replace(/[?#].*$/, '')
    .split(/[\\/]/)
    .filter((part) => part !== '');
  const file = slug((path.at(-1) ?? '').replace(/\.[a-z]{1,8}$/i, ''));
  const folder = slug(path.at(-2) ?? '');
  const title = slug(list.title) || file || 'list';
  const hash = createHash('sha256').update(list.origin).digest('hex');
  const inFolder = folder === '' || file === '' ? '' : `${folder}-${file}`;
  const derived = [title, file, inFolder, `${title}-${hash.slice(0, 6)}`, `${title}-${hash}`];
  return [...own, ...derived.filter((id) => id !== '' && !reservedIds.has(id))];
}

/** "Awesome Consensus" → `awesome-consensus`, "C++" → `c-plus-plus`. A long text keeps its difference from others in a hash. */
export function slug(text: string): string {
  const words = fold(text.replaceAll('+', ' plus ').replaceAll('#', ' sharp ')).replaceAll(' ', '-');
  if (words.length <= longestSlug) return words;
  return `${words.slice(0, longestSlug - hashLetters - 1).replace(/-+$/, '')}-${hashOf(text)}`;
}

/** A readable name for a file, which no other text has. */
export function fileNameOf(text: string): string {
  const words = fold(text).replaceAll(' ', '-').slice(0, longestSlug).replace(/-+$/, '');
  return `${words === '' ? 'list' : words}-${hashOf(text)}`;
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, hashLetters);
}
