/**
 * Collections of papers as the comment in which JabRef kept its groups up to version 3: newer ones read it too, and so do
 * Zotero and Better BibTeX, which make collections of it. BibTeX and biber pass comments over.
 */
interface Group {
  readonly keys: string[];
  readonly inner: Map<string, Group>;
}

/** @param placed citation keys with the collections of each, every collection with those around it; empty text for none */
export function toJabrefGroups(
  placed: readonly (readonly [key: string, collections: readonly (readonly string[])[]])[],
) {
  const root: Group = { keys: [], inner: new Map() };
  for (const [key, collections] of placed) {
    for (const path of collections) {
      let group = root;
      for (const name of path) {
        if (!group.inner.has(name)) group.inner.set(name, { keys: [], inner: new Map() });
        group = group.inner.get(name)!;
      }
      if (!group.keys.includes(key)) group.keys.push(key);
    }
  }
  if (root.inner.size === 0) return '';
  const lines = ['0 AllEntriesGroup:;', ...linesOf(root, 1)];
  return `\n@comment{jabref-meta: groupsversion:3;}\n\n@comment{jabref-meta: groupstree:\n${lines.join('\n')}\n}\n`;
}

function linesOf({ inner }: Group, level: number): string[] {
  return [...inner].flatMap(([name, group]) => {
    const parts = [plain(name), '0', ...group.keys, ''].join('\\;');
    return [`${level} ExplicitGroup:${parts};`, ...linesOf(group, level + 1)];
  });
}

/** Nothing that would end the comment, the group or the name. */
function plain(name: string): string {
  return name.replace(/[{}@;\\\s\p{Cc}]+/gu, ' ').trim() || 'Group';
}
