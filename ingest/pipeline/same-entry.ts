/** Finds an exported entry in a BibTeX file by its fields. Merging cannot: without a title it has nothing to compare. */
import { fold } from '../../graph/model/folding.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import { toAscii } from '../../graph/names/citation-keys.ts';
import type { BibtexEntry } from '../read/bibtex/bibtex-entries.ts';

const parts = ['title', 'author', 'year', 'venue', 'volume', 'page', 'doi', 'link'] as const;
type Parts = Readonly<Record<(typeof parts)[number], string>>;

/** @returns a function that gives the file's key for an entry, which may also have one of some former keys there */
export function entryFinder(file: readonly BibtexEntry[]) {
  const entries = file.map((entry) => ({ label: entry.label, parts: partsOf(entry) }));
  const byParts = groupBy(entries, (entry) => JSON.stringify(entry.parts));
  // An entry whose key was taken got "-2".
  const byKey = groupBy(entries, ({ label }) => withoutSuffix(label));
  return (entry: BibtexEntry, formerKeys: readonly string[]): string | undefined => {
    const own = partsOf(entry);
    const keyed = [entry.label, ...formerKeys].flatMap((key) => byKey.get(withoutSuffix(key)) ?? []);
    const equal = own.title + own.page + own.doi === '' ? [] : (byParts.get(JSON.stringify(own)) ?? []);
    return (keyed.find((other) => mayBeSame(own, other.parts)) ?? equal[0])?.label;
  };
}

const withoutSuffix = (key: string): string => key.toLowerCase().replace(/-2[a-z]*$/, '');

/** Of two entries with one key, one of which may have been completed since. */
function mayBeSame(a: Parts, b: Parts): boolean {
  const shared = parts.filter((part) => a[part] !== '' && b[part] !== '');
  const isLocated = ['volume', 'page'] as const;
  // Databases abbreviate venues.
  const differs = (part: keyof Parts) =>
    a[part] !== b[part] && (part !== 'venue' || !isLocated.every((one) => shared.includes(one)));
  if (shared.some(differs)) return false;
  return a.title === b.title || shared.some((part) => part !== 'author' && part !== 'year');
}

function partsOf({ fields }: BibtexEntry): Parts {
  const of = (...names: string[]) => names.map((name) => fields.get(name)).find((value) => value !== undefined) ?? '';
  return {
    title: plain(of('title')),
    author: plain(of('author', 'editor').split(/,| and /)[0]!),
    year: /\d{4}/.exec(of('year', 'date'))?.[0] ?? '',
    venue: plain(of('journal', 'journaltitle', 'booktitle', 'howpublished', 'publisher', 'institution', 'school')),
    volume: plain(of('volume')),
    page: plain(of('pages').split('-')[0]!),
    doi: plain(of('doi')),
    link: plain(of('eprint', 'url')),
  };
}

function plain(latex: string): string {
  return fold(toAscii(latex).replace(/\\(?:[a-z]+|.)/gi, '')).replaceAll(' ', '');
}
