/** A stored list as its reader gives it: entries with the papers that they name. */
import type { ReadingList } from '../../../graph/model/reading-list.ts';
import type { ReadItem } from '../../read/entry/read-item.ts';
import { storedFormat } from '../../read/formats.ts';
import { readListText } from '../../read/read-list-text.ts';
import type { ListText } from '../list-input.ts';

/** The list that was read last: a person settles one line after the other, and large lists take a second to read. */
let latest: { readonly fingerprint: string; readonly items: ReadonlyMap<string, ReadItem> } | null = null;

/** By key. */
export function itemsOfStored(list: ReadingList): ReadonlyMap<string, ReadItem> {
  const fingerprint = `${storedFormat(list)} ${list.title} ${list.fingerprint}`;
  if (latest?.fingerprint !== fingerprint) latest = { fingerprint, items: readItems(list) };
  return latest.items;
}

function readItems(list: ReadingList): ReadonlyMap<string, ReadItem> {
  const { items } = readListText(list.text, { name: list.title, format: storedFormat(list) });
  return new Map(items.map((item) => [item.key, item]));
}

/** The list as an ingest takes it, so that it is read again as it was. */
export function storedListText(list: ReadingList): ListText {
  const { origin, title, text, url } = list;
  return { origin, name: title, text, format: storedFormat(list), ...(url === null ? {} : { url }) };
}
