/** A Zotero library or collection as a reading list. Its text is what an export as Better BibTeX JSON would be. */
import { StemmaError } from '../../../graph/model/errors.ts';
import { groupBy } from '../../../graph/model/group-by.ts';
import { checkListSize } from '../../../graph/model/input-limits.ts';
import { isZoteroPart } from '../../read/zotero/zotero.ts';
import { ownLibrary, type ZoteroCollection, type ZoteroItem } from '../../sources/zotero/zotero-api.ts';
import { presentItems, type Zotero } from '../../sources/zotero/zotero-items.ts';
import type { ListText } from '../list-input.ts';
import { localPdf } from '../pdfs/pdf-files.ts';

/** Whether a name or origin is `zotero:`, `zotero:COLLECTION` or `zotero:group/NAME[/COLLECTION]`. "Zotero: A …" is a title. */
export function isZotero(name: string): boolean {
  return /^(?:zotero:|Zotero:(?! ))(?!\/\/)[^\n]*$/.test(name.trim());
}

/**
 * The origin of the list has the group's id and the collection's key, so a renamed collection stays the same list.
 * @throws StemmaError `source-unavailable`; `not-found` or `ambiguous` for a group or collection; `bad-input` without items
 */
export async function zoteroList(name: string, zotero: Zotero): Promise<ListText> {
  const { group, path } = await groupIn(name.replace(/^\s*zotero:/i, '').trim(), zotero);
  const library = group === undefined ? ownLibrary : `groups/${group.id}`;
  const all = (await zotero.api.collections(library)).sort(
    (a, b) => a.name.localeCompare(b.name, 'en') || (a.key < b.key ? -1 : 1),
  );
  const root = path === '' ? undefined : findCollection(all, path);
  const collections = root === undefined ? all : all.filter((one) => chainOf(one, all).slice(0, -1).includes(root));
  const items = await presentItems(zotero, library);
  const wanted = new Set([root, ...collections].map((one) => one?.key));
  const chosen = items.filter(
    ({ data }) => !data.parentItem && (!root || data.collections?.some((key) => wanted.has(key))),
  );
  const title = root?.name ?? group?.name ?? 'Zotero';
  const papers = chosen.filter((item) => !isZoteroPart(item));
  if (papers.length === 0)
    throw new StemmaError('bad-input', `${root ? 'The collection' : 'The library'} "${title}" has no items.`);
  const children = groupBy(items, ({ data }) => data.parentItem);
  const text = asJson(library, papers, children, collections);
  checkListSize(title, Buffer.byteLength(text));
  const files = [];
  for (const item of chosen.flatMap((one) => [one, ...(children.get(one.key) ?? [])]).filter(isPdfFile)) {
    const file = await zotero.api.pathOf(library, item);
    if (file !== null) files.push(await localPdf(file));
  }
  return {
    origin: `zotero:${[group && `group/${group.id}`, root?.key].filter(Boolean).join('/')}`,
    // The title of a list is its name without folders and file ending.
    name: title.replace(/[\\/]|\.(?=[a-z]{1,8}$)/gi, ' '),
    text,
    format: 'csl-json',
    files,
  };
}

function isPdfFile({ data }: ZoteroItem): boolean {
  return data.contentType === 'application/pdf' && data.linkMode !== 'linked_url';
}

/** One item to a line, the oldest first, so that a new item moves no other. Fields that change with every sync are left out. */
function asJson(
  library: string,
  papers: readonly ZoteroItem[],
  children: ReadonlyMap<string | undefined, readonly ZoteroItem[]>,
  collections: readonly ZoteroCollection[],
): string {
  const added = ({ data }: ZoteroItem): string => String(data.dateAdded);
  const lines = papers
    .toSorted((a, b) => Number(added(a) > added(b)) - Number(added(a) < added(b)))
    .map(
      ({
        key,
        data: { version: _version, dateModified: _modified, collections: _in, relations: _related, ...fields },
      }) => {
        const notes = (children.get(key) ?? []).flatMap(({ data }) => (data.itemType === 'note' ? [data.note] : []));
        const zoteroLink = `zotero://select/${library === ownLibrary ? 'library' : library}/items/${key}`;
        // A `key` would be exported as the citation key.
        const item = { ...fields, key: '', itemKey: key, notes, zoteroLink };
        return JSON.stringify(Object.fromEntries(Object.entries(item).filter(([, value]) => value !== '')));
      },
    );
  const members = groupBy(
    papers.flatMap(({ key, data }) => (data.collections ?? []).map((of) => ({ key, of }))),
    ({ of }) => of,
  );
  const below = groupBy(collections, ({ parentCollection }) => parentCollection);
  const keysOf = (some: readonly { key: string }[] = []) => some.map(({ key }) => key);
  const sections = collections.map(({ key, name }) => [
    key,
    { name, collections: keysOf(below.get(key)), items: keysOf(members.get(key)) },
  ]);
  return `{"items": [\n${lines.join(',\n')}\n],\n"collections": ${JSON.stringify(Object.fromEntries(sections))}}\n`;
}

const plain = (name: string): string =>
  name
    .normalize()
    .toLowerCase()
    .replace(/\s*\/\s*/g, '/')
    .trim();

/** Splits `group/NAME/COLLECTION`. Names may contain slashes, so the longest name that fits is taken. */
async function groupIn(given: string, { api }: Zotero) {
  const rest = /^group\/(.*)/.exec(plain(given))?.[1];
  if (rest === undefined) return { group: undefined, path: given };
  const groups = await api.groups();
  const [found] = groups
    .flatMap((group) => [String(group.id), plain(group.name)].map((name) => ({ group, name })))
    .filter(({ name }) => `${rest}/`.startsWith(`${name}/`))
    .sort((a, b) => b.name.length - a.name.length);
  if (found === undefined)
    throw noSuch(
      'group',
      rest,
      groups.map(({ name }) => name),
    );
  return { group: found.group, path: rest.slice(found.name.length + 1) };
}

/** By key, by whole path, or by the end of its path. */
function findCollection(all: readonly ZoteroCollection[], given: string): ZoteroCollection {
  const paths = new Map(
    all.map((one) => [
      one,
      chainOf(one, all)
        .map(({ name }) => name)
        .join('/'),
    ]),
  );
  const wanted = plain(given).replace(/\/$/, '');
  const exact = all.filter((one) => plain(one.key) === wanted || plain(paths.get(one)!) === wanted);
  const found = exact.length > 0 ? exact : all.filter((one) => plain(paths.get(one)!).endsWith(`/${wanted}`));
  if (found.length === 0) throw noSuch('collection', given, [...paths.values()].sort());
  if (found.length === 1) return found[0]!;
  const choices = found.map((one) => `${paths.get(one)} (zotero:${one.key})`).join(', ');
  throw new StemmaError('ambiguous', `Zotero has several collections "${given}".`, {
    hint: `Name one by its path or key: ${choices}.`,
  });
}

/** The collection with those around it, outermost first. */
function chainOf(collection: ZoteroCollection, all: readonly ZoteroCollection[]): ZoteroCollection[] {
  const chain: ZoteroCollection[] = [];
  for (let one: ZoteroCollection | undefined = collection; one && !chain.includes(one); ) {
    chain.unshift(one);
    one = all.find(({ key }) => key === chain[0]!.parentCollection);
  }
  return chain;
}

function noSuch(kind: string, name: string, known: readonly string[]): StemmaError {
  const hint =
    known.length === 0
      ? `It has no ${kind}s.`
      : `It has: ${known.slice(0, 30).join(', ')}${known.length > 30 ? ' …' : '.'}`;
  return new StemmaError('not-found', `Zotero has no ${kind} "${name}".`, { hint });
}
