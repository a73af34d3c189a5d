/**
 * JabRef's groups, which a .bib file has in a comment: a tree of names, each group with its entries' keys or with a word that they
 * have in a field. Newer files name the groups in each entry instead. Better BibTeX writes Zotero's collections in the same way.
 */
import type { BibtexEntry } from './bibtex-entries.ts';

interface Group {
  /** With the groups around it, outermost first. */
  readonly path: readonly string[];
  readonly holds: (entry: BibtexEntry) => boolean;
}

export interface JabrefGroups {
  /** The groups of an entry. */
  of(entry: BibtexEntry): readonly (readonly string[])[];
  /** Groups that are a search, which is not run. */
  readonly unread: readonly string[];
}

/** @param comments texts of `@comment{jabref-meta: …}` */
export function jabrefGroups(comments: readonly string[]): JabrefGroups {
  const groups: Group[] = [];
  const unread: string[] = [];
  const above: string[] = [];
  for (const line of comments.flatMap(groupLines)) {
    const [, level, kind, rest] = /^\s*(\d+)\s+(\w+):(.*)$/s.exec(line) ?? [];
    if (level === undefined || kind === 'AllEntriesGroup') continue;
    const [name = '', ...parts] = split(rest!);
    above.splice(Math.max(0, Number(level) - 1), above.length, name);
    const holds = membership(kind!, name, parts);
    if (holds === null) unread.push(name);
    else groups.push({ path: [...above], holds });
  }
  return {
    // Where there is a tree, names that are not in it are of groups that were deleted.
    of: (entry) =>
      groups.length === 0
        ? namedGroups(entry).map((name) => [name])
        : groups.filter(({ holds }) => holds(entry)).map(({ path }) => path),
    unread,
  };
}

/** Line breaks stand wherever a line would have been too long. */
function groupLines(comment: string): string[] {
  const tree = /jabref-meta:\s*(?:grouping|groupstree):(.*)\}\s*$/s.exec(comment)?.[1];
  return tree === undefined ? [] : split(tree.replace(/\r?\n/g, ''));
}

/** At semicolons without a backslash; one level of backslashes goes. */
function split(text: string): string[] {
  return text.match(/(?:\\.|[^\\;])+/gs)?.map((part) => part.replace(/\\(.)/gs, '$1')) ?? [];
}

function membership(kind: string, name: string, parts: readonly string[]): Group['holds'] | null {
  if (kind === 'StaticGroup') return (entry) => namedGroups(entry).includes(name);
  if (kind === 'ExplicitGroup') {
    const keys = new Set(parts.slice(1));
    return (entry) => keys.has(entry.label) || namedGroups(entry).includes(name);
  }
  const [, field, word, , isPattern] = parts;
  if (kind !== 'KeywordGroup' || field === undefined || word === undefined || isPattern === '1') return null;
  const wanted = word.toLowerCase();
  return ({ fields }) =>
    (fields.get(field.toLowerCase()) ?? '')
      .toLowerCase()
      .split(/\s*[,;]\s*/)
      .includes(wanted);
}

function namedGroups({ fields }: BibtexEntry): string[] {
  const names = (fields.get('groups') ?? '').split(',').map((name) => name.trim());
  return names.filter((name) => name !== '');
}
