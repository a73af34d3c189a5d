/** What panels say of a paper: authors, links, how much of its reference list is known. Text only; pure. */
import { pictureLabel, pictureTitle } from '../../graph/layout/picture-labels.ts';
import { distinctBy } from '../../graph/model/arrays.ts';
import { surname } from '../../graph/model/name-parts.ts';
import { nameInTitle } from '../../graph/model/paper-label.ts';
import { identifierLinks, webAddress } from '../../graph/model/paper-links.ts';
import { allOf, counted, plural } from '../../graph/model/phrasing.ts';
import type { Entry, ListWithEntries, Paper, PaperDetails, Plan } from '../api/client.ts';

/** The short name where there is one, else the title. */
export function calledName({ shortName, title, id }: Pick<Paper, 'shortName' | 'title' | 'id'>): string {
  return shortName ?? nameInTitle(title) ?? (title === '' ? id : title);
}

/** What was asked about, short enough for a sentence: one paper by its label, as in the picture. */
export function subjectName({ text, papers: ids, kind }: Plan['goal'], papers: readonly Paper[]): string {
  const paper = kind === 'paper' && ids.length === 1 ? papers.find(({ id }) => id === ids[0]) : undefined;
  return paper === undefined ? text : pictureLabel(paper);
}

/** Short name and the rest of the title, which often begins with it: "Spanner" and ": Google's Globally-…". */
export function namedTitle({ shortName, title, id }: Pick<Paper, 'shortName' | 'title' | 'id'>): {
  readonly name: string | null;
  readonly rest: string;
} {
  if (shortName === undefined) return { name: null, rest: title === '' ? id : title };
  const begins = title.toLowerCase().startsWith(shortName.toLowerCase());
  const next = title.charAt(shortName.length);
  return begins && !/[\p{L}\p{N}]/u.test(next)
    ? { name: title.slice(0, shortName.length), rest: title.slice(shortName.length) }
    : { name: shortName, rest: ` ${title}` };
}

/** The title for those who read the label already: "Google's Globally-Distributed Database" beside "Spanner"; empty when it is all there. */
export function titleBeside({ title }: Pick<Paper, 'title'>, label: string): string {
  if (label.toLowerCase().startsWith(title.toLowerCase())) return '';
  const rest = title.toLowerCase().startsWith(label.toLowerCase()) ? title.slice(label.length) : title;
  return /^[:\s–—-]/.test(rest) ? rest.replace(/^[:\s–—-]+/, '') : title;
}

/** The year and the title, as far as the label does not say them: "1978 · Time, Clocks, and the Ordering of Events". */
export function noteBeside(paper: Paper, label: string): string {
  return [label.endsWith(` ${paper.year}`) ? null : paper.year, pictureTitle(paper)].filter(Boolean).join(' · ');
}

/** "Diego Ongaro, John Ousterhout"; beyond `most`, "James C. Corbett, Jeffrey Dean and 24 others". */
export function authorsLine(authors: Paper['authors'], most = 3): string {
  const names = authors.map(({ name }) => name);
  if (names.length <= most) return names.join(', ');
  const shown = names.slice(0, most - 1);
  return `${shown.join(', ')} and ${names.length - shown.length} others`;
}

/** "Makarova et al. 2006 · Biology Direct". */
export function byline({ authors, year, venue }: Pick<Paper, 'authors' | 'year' | 'venue'>): string {
  const names = authors.slice(0, 2).map((author) => surname(author));
  const who = authors.length > 2 ? `${names[0]} et al.` : names.join(' & ');
  return [`${who} ${year ?? ''}`.trim(), venue].filter(Boolean).join(' · ');
}

/** Authors, venue and year on one line, as far as they are known; before them that it was retracted. */
export function factsLine({
  authors,
  year,
  venue,
  retracted,
}: Pick<Paper, 'authors' | 'year' | 'venue' | 'retracted'>): string {
  const facts = [authorsLine(authors), venue, year === null ? 'no year known' : String(year)];
  return [retracted === true ? 'Retracted' : '', ...facts].filter(Boolean).join(' · ');
}

/** Addresses of the text, best first, without those that its identifiers lead to anyway. */
export function readingAddresses({ read = [], url, identifiers }: Pick<PaperDetails, 'read' | 'url' | 'identifiers'>) {
  const known = new Set(identifierLinks(identifiers).map(({ href }) => href.toLowerCase()));
  const addresses = [...read, url].flatMap((address) => webAddress(address) ?? []);
  return [...new Set(addresses)].filter((address) => !known.has(address.toLowerCase()));
}

/** Every paper that a line of a list means. */
export function papersOfEntry({ paper, papers }: Pick<Entry, 'paper' | 'papers'>): readonly Paper[] {
  return papers ?? (paper === undefined ? [] : [paper]);
}

/** The papers of some reading lists, each once. */
export function papersIn(lists: readonly ListWithEntries[]): Paper[] {
  return distinctBy(
    lists.flatMap(({ items }) => items.flatMap(papersOfEntry)),
    ({ id }) => id,
  );
}

type Known = Pick<PaperDetails, 'counts' | 'referencesStatus' | 'reportedReferenceCount'>;

/** "18 of 24 references known", or why that cannot be said. */
export function referencesKnown({ counts, referencesStatus, reportedReferenceCount }: Known): string {
  const { references } = counts;
  if (referencesStatus === 'unknown' && references === 0) return 'Its reference list is not known';
  if (referencesStatus === 'none-reported' && references === 0) {
    return 'A source lists no references; that is no proof that there are none';
  }
  if (reportedReferenceCount !== null && reportedReferenceCount > references) {
    return `${references} of ${reportedReferenceCount} references known`;
  }
  const all = `${counted(references, 'reference')} known`;
  return referencesStatus === 'partial' ? `${all}, and there may be more` : all;
}

/** "bundled and crossref say so". */
export function saidBy(sources: readonly string[]): string {
  if (sources.length === 0) return 'no source named';
  return `${allOf(sources)} ${plural(sources.length, 'says', 'say')} so`;
}
