/** Requests to the Zotero that runs on this machine. Only `addItems` writes, and it can only add. */
import { randomUUID } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { StemmaError } from '../../../graph/model/errors.ts';

export const ownLibrary = 'users/0';

/** Zotero hashes every attached file before it answers with a whole library. */
const timeoutMs = 600_000;

export const zoteroItem = z.object({
  key: z.string().regex(/^\w+$/),
  version: z.number(),
  links: z.object({ enclosure: z.object({ href: z.string().catch('') }).optional() }).optional(),
  data: z.looseObject({
    itemType: z.string(),
    parentItem: z.string().optional(),
    collections: z.array(z.string()).optional(),
  }),
});
const collection = z.object({
  key: z.string(),
  name: z.string(),
  parentCollection: z.union([z.string(), z.literal(false)]).nullish(),
  deleted: z.unknown().optional(),
});
const group = z.object({ id: z.number(), name: z.string() });
const target = z.object({
  libraryID: z.number(),
  libraryName: z.string(),
  name: z.string(),
  libraryEditable: z.boolean(),
});

export type ZoteroItem = z.output<typeof zoteroItem>;
export type ZoteroCollection = z.output<typeof collection>;

/** A `library` is `users/0` or `groups/ID`. Every method throws a StemmaError `source-unavailable` that says what to do. */
export class ZoteroApi {
  readonly #url: string;

  constructor(url: string) {
    this.#url = url.replace(/(?:\/api)?\/*$/, '');
  }

  /** The version of each item that is not in the trash. Versions follow local edits only if there is a `server` (Zotero 10). */
  async versions(library: string): Promise<{ server: string | null; versions: Record<string, number> }> {
    const response = await this.#send(`/api/${library}/items?format=versions`);
    const versions = await this.#read(response, z.record(z.string(), z.number()));
    return { server: response.headers.get('zotero-server-id'), versions };
  }

  /** Items with a version above `since`, with their notes and attachments; all for 0. */
  async items(library: string, since: number): Promise<ZoteroItem[]> {
    return this.#read(
      await this.#send(`/api/${library}/items${since > 0 ? `?since=${since}` : ''}`),
      z.array(zoteroItem),
    );
  }

  async collections(library: string): Promise<ZoteroCollection[]> {
    const all = await this.#read(
      await this.#send(`/api/${library}/collections`),
      z.array(z.object({ data: collection })),
    );
    return all.map(({ data }) => data).filter(({ deleted }) => !deleted);
  }

  async groups(): Promise<z.output<typeof group>[]> {
    const all = await this.#read(await this.#send(`/api/${ownLibrary}/groups`), z.array(z.object({ data: group })));
    return all.map(({ data }) => data);
  }

  /** The path of an attachment; null if it is not on this machine's disks. A linked file needs a request. */
  async pathOf(library: string, { key, links }: ZoteroItem): Promise<string | null> {
    const url =
      links?.enclosure?.href ?? (await (await this.#send(`/api/${library}/items/${key}/file/view/url`)).text());
    return url.startsWith('file:///') && !url.startsWith('file:////') ? fileURLToPath(url) : null;
  }

  /** The library and collection that are selected in Zotero's window: `addItems` saves there. */
  async selected(): Promise<z.output<typeof target>> {
    return this.#read(await this.#send('/connector/getSelectedCollection', ['application/json', '{}']), target);
  }

  /** @returns how many items Zotero made */
  async addItems(ris: string): Promise<number> {
    const response = await this.#send(`/connector/import?session=${randomUUID()}`, ['text/plain; charset=utf-8', ris]);
    return (await this.#read(response, z.array(z.unknown()))).length;
  }

  async #send(path: string, post?: readonly [type: string, body: string]): Promise<Response> {
    const response = await fetch(this.#url + path, {
      // Zotero drops requests whose user agent is a browser's.
      headers: { 'user-agent': 'Stemma', 'zotero-api-version': '3', ...(post && { 'content-type': post[0] }) },
      ...(post && { method: 'POST', body: post[1] }),
      redirect: 'manual',
      signal: AbortSignal.timeout(timeoutMs),
    }).catch(() => {
      throw this.#failure(
        'does not answer',
        'Start Zotero on this machine. If it uses another port, set STEMMA_ZOTERO_URL.',
      );
    });
    if (response.ok) return response;
    await response.body?.cancel();
    if (response.status !== 403) throw this.#unexpected(`status ${response.status}`);
    throw this.#failure(
      'has its local API switched off',
      'In Zotero, open Settings, Advanced, and tick "Allow other applications on this computer to communicate with Zotero".',
    );
  }

  async #read<S extends z.ZodType>(response: Response, schema: S): Promise<z.output<S>> {
    const parsed = schema.safeParse(await response.json().catch(() => null));
    if (!parsed.success) throw this.#unexpected('incomplete or unknown data');
    return parsed.data;
  }

  #unexpected(what: string): StemmaError {
    return this.#failure(
      `answers with ${what}`,
      'Stemma needs Zotero 7 or later. Check STEMMA_ZOTERO_URL if you have set it.',
    );
  }

  #failure(what: string, hint: string): StemmaError {
    return new StemmaError('source-unavailable', `Zotero at ${new URL(this.#url).host} ${what}.`, { hint });
  }
}
