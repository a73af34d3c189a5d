/** Adds to Zotero the papers that it lacks. It compares with what Zotero has now, so sending twice adds nothing. */
import { exportPapers } from '../../../graph/export/export-papers.ts';
import { StemmaError } from '../../../graph/model/errors.ts';
import { fold } from '../../../graph/model/folding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import { surname } from '../../../graph/model/name-parts.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { isZoteroPart, zoteroEntry } from '../../read/zotero/zotero.ts';
import { ownLibrary } from '../../sources/zotero/zotero-api.ts';
import { presentItems, type Zotero } from '../../sources/zotero/zotero-items.ts';

export interface Sending {
  /** The library, or a collection in it. */
  readonly target: string;
  readonly lacking: readonly StoredPaper[];
  /** Papers that the library has already. */
  readonly owned: number;
  /** Papers that are left out because their title is unknown. */
  readonly untitled: number;
}

/** Finds what `addLacking` would add, and where. @throws StemmaError `source-unavailable`, `forbidden` for a read-only library */
export async function planSending(zotero: Zotero, papers: readonly StoredPaper[]): Promise<Sending> {
  const { libraryID, libraryName, libraryEditable, name } = await zotero.api.selected();
  // The user's own library is always the first; the connector knows groups only by name.
  const groups = libraryID === 1 ? null : (await zotero.api.groups()).filter((group) => group.name === libraryName);
  if (!libraryEditable || groups?.length === 0) {
    const hint = 'In Zotero, select the library or collection that should get the papers.';
    throw new StemmaError('forbidden', `Nothing can be added to "${libraryName}" in Zotero.`, { hint });
  }
  const marks = new Set<string>();
  for (const library of groups?.map(({ id }) => `groups/${id}`) ?? [ownLibrary]) {
    for (const item of (await presentItems(zotero, library)).filter((one) => !isZoteroPart(one))) {
      const { authors, details, ...entry } = zoteroEntry(item, { line: 1, raw: '' });
      for (const mark of [item.key, ...marksOf({ ...entry, authors: details?.authors ?? [] })]) marks.add(mark);
    }
  }
  const isOwned = (paper: StoredPaper): boolean =>
    [paper.notes?.zotero?.split('/').at(-1) ?? '', ...marksOf(paper)].some((mark) => marks.has(mark));
  const others = papers.filter((paper) => !isOwned(paper));
  const lacking = others.filter(({ title, titleStatus }) => title !== '' && titleStatus !== 'missing');
  const target = name === libraryName ? name : `"${name}" in ${libraryName}`;
  return { target, lacking, owned: papers.length - others.length, untitled: others.length - lacking.length };
}

/** Two entries are one work if they share an identifier, or a title with the first author, or without authors the year. */
function marksOf({
  identifiers,
  title,
  authors,
  year,
}: Pick<StoredPaper, 'identifiers' | 'title' | 'authors' | 'year'>): string[] {
  const [words, author] = [fold(title), authors[0] === undefined ? '' : fold(surname(authors[0]))];
  const isDistinct = words.split(' ').length > 3;
  const titled = [
    isDistinct ? `${words}|${author}` : `${words}|${author}|${year}`,
    ...(isDistinct ? [`${words}|${year}`] : []),
  ];
  return [...identifierKeys(identifiers), ...(words === '' ? [] : titled)];
}

/** @returns how many items Zotero added */
export async function addLacking({ api }: Zotero, { lacking }: Sending): Promise<number> {
  return lacking.length === 0 ? 0 : api.addItems(exportPapers(lacking, 'ris'));
}
