/** Which papers lack their PDF, and where it may be: at the links of lists, and where sources name an open-access copy. */
import { dirname, isAbsolute, resolve, sep } from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import { distinctBy } from '../../../graph/model/arrays.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { EntryLink, ReadingList } from '../../../graph/model/reading-list.ts';
import { authorNames, type SourceRecord } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import { rawAddresses } from '../fetch/raw-address.ts';
import type { ReadList } from '../list-input.ts';
import { hasPdfEnding } from './pdf-files.ts';
import type { Identity } from './same-paper.ts';

export interface WantedPdf extends Identity {
  /** URLs, and absolute paths below a local list's folder; the likeliest first. */
  readonly places: readonly string[];
}

const maxPlaces = 4;

/** The papers of a stored list that have no PDF yet, and a place to try. Lines that no source knows are among them. */
export function wantedByList(library: Library, { list, items }: ReadList): WantedPdf[] {
  const entries = library.lists.entries(list.id).filter(({ status }) => status !== 'not-a-paper');
  const papers = library.papers.find(entries.flatMap((entry) => entry.papers));
  const mentions = new Map(items.map((item) => [item.key, item.mentions]));
  const wanted = entries.flatMap((entry): WantedPdf[] => {
    const known = entry.papers.flatMap((id) => papers.get(id) ?? []);
    const named = mentions.get(entry.key) ?? [];
    const linked = linkedPlaces([...entry.links, ...named.flatMap(({ links }) => links)], list);
    if (known.length > 0) return known.flatMap((paper) => wantedPaper(library, paper, linked) ?? []);
    return named.map((mention) => ({
      ...mention,
      places: placesOf(mention, linkedPlaces(mention.links, list)),
    }));
  });
  const possible = wanted.filter(({ title, places }) => title !== '' && places.length > 0);
  return distinctBy(possible, (each) => `${each.title} ${each.places}`);
}

/** How many entries of a stored list have no references, and a PDF to get them from. */
export function countOffered(library: Library, list: ReadingList): number {
  const entries =
    list.format === 'pdfs' ? [] : library.lists.entries(list.id).filter(({ status }) => status !== 'not-a-paper');
  const papers = library.papers.find(entries.flatMap((entry) => entry.papers));
  return entries.filter(({ links, papers: [id = ''] }) => {
    const paper = papers.get(id);
    if (paper?.referencesStatus === 'known' || paper?.notes?.words !== undefined) return false;
    return (
      paper?.identifiers.arxiv !== undefined || /pdf/i.test(paper?.url ?? '') || linkedPlaces(links, list).length > 0
    );
  }).length;
}

/** @returns undefined when its PDF has been read */
export function wantedPaper(library: Library, paper: StoredPaper, linked: readonly string[]): WantedPdf | undefined {
  const records: readonly SourceRecord[] = library.papers.recordsOf(paper.id);
  if (records.some(({ file }) => file !== undefined)) return undefined;
  const { title, year, identifiers, notes } = paper;
  const named = [...records.flatMap(({ url }) => url ?? []), ...records.flatMap(({ copies = [] }) => copies)];
  // A source's best place is often a landing page.
  const isFile = (url: string): boolean => /pdf/i.test(url) || records.some(({ copies }) => copies?.includes(url));
  const open = [...(notes?.read ?? []), ...named.filter(isFile), ...named];
  // A DOI leads to the publisher's page, never to the file.
  const places = placesOf(
    paper,
    linked,
    open.filter((url) => isWebUrl(url) && !/\bdoi\.org\//.test(url)),
  );
  return {
    title,
    year,
    identifiers,
    authors: authorNames(paper.authors),
    places,
  };
}

function placesOf(
  { identifiers }: Pick<Identity, 'identifiers'>,
  linked: readonly string[],
  open: readonly string[] = [],
): string[] {
  const arxiv = identifiers.arxiv === undefined ? [] : [`https://arxiv.org/pdf/${identifiers.arxiv}`];
  return [...new Set([...linked, ...arxiv, ...open])].slice(0, maxPlaces);
}

/** @param list resolves relative links. Only a list that is a local file can name local files. */
export function linkedPlaces(links: readonly EntryLink[], list?: Pick<ReadingList, 'origin' | 'url'>): string[] {
  return links.flatMap(({ url: link, role }) => {
    const url = link
      .replace('//openreview.net/forum?', '//openreview.net/pdf?')
      .replace(/(\/\/aclanthology\.org\/[\w.-]+\d)\/?$/, '$1.pdf');
    if (role !== 'pdf' && !(/pdf/i.test(url) && (role === 'paper' || role === 'other'))) return [];
    const base = list?.url ? rawAddresses(list.url).urls[0] : undefined;
    if (URL.canParse(url, base)) return [new URL(url, base).href].filter(isWebUrl);
    if (list === undefined || !isAbsolute(list.origin) || !hasPdfEnding(url)) return [];
    const path = resolve(dirname(list.origin), percentDecoded(url));
    return path.startsWith(dirname(list.origin) + sep) ? path : [];
  });
}

export function isWebUrl(place: string): boolean {
  return /^https?:\/\//i.test(place) && URL.canParse(place);
}
