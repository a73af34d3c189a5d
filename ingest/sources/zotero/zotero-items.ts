/** The present items of a Zotero library. A copy in the cache spares reading those that have not changed. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeWhole } from '../../../graph/files/write-whole.ts';
import { type ZoteroApi, type ZoteroItem, zoteroItem } from './zotero-api.ts';

export interface Zotero {
  readonly api: ZoteroApi;
  /** The folder whose cache is used. */
  readonly home: string;
  /** Reads every item again. */
  readonly refresh?: boolean | undefined;
}

const copy = z.object({ server: z.string(), items: z.array(zoteroItem) });

/** Returns the items sorted by key. The API reports no deletions, so a cached item is dropped once Zotero no longer lists its key. */
export async function presentItems({ api, home, refresh }: Zotero, library: string): Promise<ZoteroItem[]> {
  const { server, versions } = await api.versions(library);
  const file = join(home, 'cache', 'zotero', `${library.replace('/', '-')}.json`);
  const former = refresh
    ? undefined
    : copy.safeParse(
        await readFile(file, 'utf8')
          .then(JSON.parse)
          .catch(() => null),
      ).data;
  const known = new Map(former?.server === server ? former.items.map((item) => [item.key, item]) : []);
  const keys = Object.keys(versions).sort();
  const changed = keys.filter((key) => known.get(key)?.version !== versions[key]);
  const isSame = changed.length === 0 && known.size === keys.length;
  if (changed.length > 0) {
    const since = changed.reduce((min, key) => Math.min(min, versions[key]! - 1), Number.POSITIVE_INFINITY);
    for (const item of await api.items(library, since)) known.set(item.key, withoutHighlight(item));
  }
  const items = keys.flatMap((key) => known.get(key) ?? []);
  if (server !== null && !isSame) await writeWhole(file, JSON.stringify({ server, items }), { flush: false });
  return items;
}

/** Annotations are not used, and may outnumber the papers many times. */
function withoutHighlight(item: ZoteroItem): ZoteroItem {
  return item.data.itemType === 'annotation' ? { ...item, data: { itemType: 'annotation' } } : item;
}
