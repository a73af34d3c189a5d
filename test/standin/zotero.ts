/**
 * A mock of Zotero's local server, as far as Stemma and pyzotero use it. It follows `server.js`, `server_localAPI.js` and
 * `server_connector.js` of zotero/zotero at f2a42be; with `serverId: null`, the releases up to 9.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';

// biome-ignore lint/suspicious/noExplicitAny: Zotero's objects have many fields
type Data = Record<string, any>;
type Reply = [status: number, body: unknown, headers?: Data];

class MockLibrary {
  readonly items = new Map<string, Data>();
  readonly collections = new Map<string, Data>();
  readonly name: string;
  readonly #countsEdits: () => boolean;
  version = 0;
  editable = true;
  #made = 0;

  constructor(name: string, countsEdits: () => boolean) {
    this.name = name;
    this.#countsEdits = countsEdits;
  }

  /** Adds an item, or changes the one with `data.key`. `file` is the path of an attachment. @returns its key */
  save(data: Data, into = this.items): string {
    const key = data.key ?? `K${String(++this.#made).padStart(7, '0')}`;
    const time = new Date(Date.UTC(2026, 0, 1, 0, 0, ++this.version)).toISOString();
    // Up to Zotero 9, a version is that of the last sync.
    const version = this.#countsEdits() ? this.version : 0;
    const made = into === this.items ? { dateAdded: time, tags: [], relations: {} } : { parentCollection: false };
    into.set(key, {
      ...made,
      ...into.get(key),
      ...data,
      key,
      version,
      ...(into === this.items && { dateModified: time }),
    });
    return key;
  }

  collection(name: string, parentCollection: string | false = false): string {
    return this.save({ name, parentCollection }, this.collections);
  }

  /** Without those in the trash and their children, the last changed first. */
  present(): Data[] {
    const isThere = (item?: Data) => item === undefined || (!item.deleted && isThere(this.items.get(item.parentItem)));
    return [...this.items.values()].filter(isThere).sort((a, b) => (a.dateModified < b.dateModified ? 1 : -1));
  }
}

export async function startZotero({ serverId = 'mockServer01' as string | null } = {}) {
  const newLibrary = (name: string) => new MockLibrary(name, () => mock.serverId !== null);
  const sessions = new Set<string | null>();
  const mock = {
    serverId,
    isApiOn: true,
    own: newLibrary('My Library'),
    groups: new Map<number, MockLibrary>(),
    /** What is selected in the window. */
    selected: {} as { group?: number; collection?: string },
    log: [] as { method: string; target: string; items: number }[],
    group: (id: number, name: string) => mock.groups.set(id, newLibrary(name)).get(id)!,
  };

  function api({ pathname, searchParams: query }: URL, headers: IncomingMessage['headers']): Reply {
    if (!mock.isApiOn) return [403, 'Local API is not enabled'];
    if ((headers['zotero-api-version'] ?? '3') !== '3') return [501, 'API version not implemented'];
    const [, owner, id, path] = /^\/api\/(users|groups)\/(\d+)\/(.+)$/.exec(pathname) ?? [];
    if (owner === 'users' && id !== '0') return [400, 'Only data for the logged-in user is available locally'];
    const library = owner === 'users' ? mock.own : mock.groups.get(Number(id));
    if (library === undefined) return [404, 'Not found'];
    if (path === 'groups') return [200, [...mock.groups].map(([id, { name }]) => ({ id, data: { id, name } }))];
    const file = library.items.get(/^items\/(\w+)\/file\/view\/url$/.exec(path)?.[1] ?? '')?.file;
    if (file !== undefined) return [200, pathToFileURL(file).href];
    const all = {
      items: () => library.present(),
      'items/top': () => library.present().filter(({ parentItem }) => !parentItem),
      collections: () => [...library.collections.values()].filter(({ deleted }) => !deleted),
    }[path]?.();
    if (all === undefined) return [404, 'No endpoint found\n'];
    const since = Number(query.get('since'));
    const found = all.filter(({ version }) => since === 0 || version > since);
    const [start, limit] = [Number(query.get('start')), Number(query.get('limit')) || found.length];
    const page = found.slice(start, start + limit);
    const next = new URLSearchParams({ ...Object.fromEntries(query), start: String(start + limit) });
    const more = {
      'Total-Results': found.length,
      'Last-Modified-Version': mock.serverId === null ? 0 : library.version,
      ...(start + limit < found.length && { Link: `<http://${headers.host}${pathname}?${next}>; rel="next"` }),
    };
    if (query.get('format') === 'versions')
      return [200, Object.fromEntries(page.map((one) => [one.key, one.version])), more];
    if (query.get('format') === 'keys') return [200, page.map(({ key }) => key).join('\n'), more];
    return [200, page.map(toResponse), more];
  }

  function connector({ pathname, searchParams }: URL, type: string | undefined, body: string): Reply {
    const { group, collection } = mock.selected;
    const library = group === undefined ? mock.own : mock.groups.get(group)!;
    if (pathname === '/connector/getSelectedCollection') {
      if (type !== 'application/json') return [400, 'Endpoint does not support content-type\n'];
      const libraryID = group === undefined ? 1 : 2 + [...mock.groups.keys()].indexOf(group);
      const { name: libraryName, editable } = library;
      const name = library.collections.get(collection ?? '')?.name ?? libraryName;
      return [200, { libraryID, libraryName, libraryEditable: editable, editable, id: collection ? 1 : null, name }];
    }
    if (pathname !== '/connector/import') return [404, 'No endpoint found\n'];
    if (!body.startsWith('TY  - ')) return [400, ''];
    if (sessions.has(searchParams.get('session'))) return [409, { error: 'SESSION_EXISTS' }];
    sessions.add(searchParams.get('session'));
    // Instead of a read-only library, Zotero takes the user's own.
    const [into, collections] = library.editable ? [library, collection ? [collection] : []] : [mock.own, []];
    const keys = body
      .split(/^ER {2}-.*$/m)
      .filter((record) => record.trim() !== '')
      .map((record) => into.save({ ...fromRis(record), collections }));
    return [201, keys.map((key) => into.items.get(key))];
  }

  const server = createServer(async (request, response) => {
    const { method = 'GET', url = '/', headers } = request;
    if (headers.origin !== undefined || headers['user-agent']?.startsWith('Mozilla/'))
      return void request.socket.destroy();
    const [target, body] = [new URL(url, 'http://localhost'), await text(request)];
    const isApi = url.startsWith('/api/');
    const refusal = (): Reply | undefined => {
      if (!/^(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?$/.test(headers.host ?? ''))
        return [400, 'Invalid Host header\n'];
      if (method === 'POST' && !headers['content-length']) return [400, 'Content-length not provided\n'];
      if (isApi && method !== 'GET') return [401, 'API key required'];
      return !isApi && method !== 'POST' ? [400, 'Endpoint does not support method\n'] : undefined;
    };
    const [status, content, more] =
      refusal() ?? (isApi ? api(target, headers) : connector(target, headers['content-type'], body));
    mock.log.push({ method, target: url, items: Array.isArray(content) ? content.length : 0 });
    const isText = typeof content === 'string';
    response.writeHead(status, {
      'Content-Type': isText ? 'text/plain' : 'application/json',
      ...(isApi && { 'Zotero-API-Version': 3 }),
      ...(isApi && mock.serverId !== null && { 'Zotero-Server-ID': mock.serverId }),
      ...more,
    });
    response.end(isText ? content : JSON.stringify(content, null, 4));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  return Object.assign(mock, { url, env: { STEMMA_ZOTERO_URL: url }, close });
}

/** Only a file in Zotero's own storage has an enclosure. */
function toResponse({ file, ...data }: Data): Data {
  const isStored = file !== undefined && data.linkMode !== 'linked_file';
  const links = isStored ? { enclosure: { href: pathToFileURL(file).href, type: data.contentType } } : {};
  return { key: data.key, version: data.version, library: { type: 'user', id: 0 }, links, meta: {}, data };
}

/** As Zotero's translator does, it puts the DOI into "Extra" where the type has no such field. */
function fromRis(record: string): Data {
  const all = (tag: string) => [...record.matchAll(new RegExp(`^${tag} {2}- (.*)$`, 'gm'))].map(([, value]) => value);
  const itemType =
    { JOUR: 'journalArticle', CONF: 'conferencePaper', CPAPER: 'conferencePaper', BOOK: 'book' }[all('TY')[0]] ??
    'document';
  const [doi = ''] = all('DO');
  const creators = all('AU').map((name) => {
    const [lastName, firstName] = name.split(/, ?/);
    return { creatorType: 'author', ...(firstName ? { lastName, firstName } : { name: lastName }) };
  });
  const identified = /Article|Paper/.test(itemType) ? { DOI: doi } : { extra: doi && `DOI: ${doi}` };
  return {
    itemType,
    title: all('TI')[0] ?? '',
    creators,
    date: all('PY')[0] ?? '',
    url: all('UR')[0] ?? '',
    ...identified,
  };
}
