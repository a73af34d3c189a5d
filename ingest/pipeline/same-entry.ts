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
    // A key that is the paper's id names nothing else.
    if (entry.label.startsWith('title:') && byKey.has(entry.label)) return entry.label;
    const own = partsOf(entry);
    const keyed = [entry.label, ...formerKeys].flatMap((key) => byKey.get(withoutSuffix(key)) ?? []);
    const equal = own.title + own.page + own.doi === '' ? [] : (byParts.get(JSON.stringify(own)) ?? []);
    const isSame = (other: (typeof entries)[number]) =>
      mayBeSame(own, other.parts) ||
      isEarlierExport(own, other.parts, withoutSuffix(other.label) !== withoutSuffix(entry.label));
    return (keyed.find(isSame) ?? equal[0])?.label;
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

/**
 * Earlier releases wrote a database's reference with its source as printed, also for a book, and without the numbers in it.
 * Their entry has no title, or the whole reference as its title.
 * @param isMerged the entry has a former key of the paper, so it may describe another edition or a misprint
 */
function isEarlierExport(own: Parts, other: Parts, isMerged: boolean): boolean {
  if (own.doi !== '' && own.doi === other.doi) return true;
  const isUntitled = other.title === '' || (other.venue !== '' && other.title.includes(other.venue));
  if (!isUntitled || other.link !== own.link) return false;
  const isAlike = (a: string, b: string) => a.includes(b.slice(0, 3)) || b.includes(a.slice(0, 3));
  if (!isAlike(own.author, other.author)) return false;
  const differs = (part: keyof Parts) => own[part] !== '' && other[part] !== '' && own[part] !== other[part];
  if (isMerged) return true;
  const source = (text: string) => text.replace(/\d/g, '');
  return (
    !(['year', 'volume', 'page', 'doi'] as const).some(differs) &&
    isAlike(source(own.title + own.venue), source(other.venue))
  );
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
