/** Records for works that are known only from references: by identifier, else by a search for what the references print. */
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { authorNames, type SourceRecord } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { FormReader, toForms } from '../../works/forms/forms.ts';
import { isSameLocation } from '../../works/forms/locator.ts';
import { toPair } from '../../works/pairs/pairs.ts';
import { type OnlineFindings, withEdges } from './find-online.ts';
import { edgeLists } from './follow-references.ts';
import { type Asking, identify } from './identify.ts';
import { searchOrder } from './search-rounds.ts';

/** How many of the most cited works get their records unless the user says otherwise. */
export const usualCitedWorks = 500;
/** A search costs a request of its own; identifiers are looked up 50 at a time. */
const worksPerSearch = 10;
const hits = 5;

/** The most cited works without a record: `limit` that have an identifier, and a tenth as many that need a search. */
export function mostCitedStubs(library: Library, limit: number): StoredPaper[] {
  const numbers = [
    ...library.graph.mostCitedStubs(true, limit),
    ...library.graph.mostCitedStubs(false, Math.ceil(limit / worksPerSearch)),
  ];
  const papers = library.works.numbered(numbers);
  return numbers.map((n) => papers.get(n)!);
}

/** The records of these works, with their references to each other. */
export async function findCitedRecords(
  library: Library,
  papers: readonly StoredPaper[],
  sources: readonly MetadataSource[],
  asking: Asking,
  onProgress: (done: number, total: number) => void,
): Promise<Partial<OnlineFindings>> {
  const groups = papers.map(({ identifiers }) => identifierKeys(identifiers));
  const open = papers.filter((_, at) => groups[at]!.length === 0);
  onProgress(0, papers.length);
  await identify(groups, sources, asking);
  for (const [at, paper] of open.entries()) {
    onProgress(papers.length - open.length + at, papers.length);
    const record = await searchCited(library, paper, sources, asking);
    if (record !== undefined) groups.push(identifierKeys(record.identifiers));
  }
  onProgress(papers.length, papers.length);
  return withEdges({}, await edgeLists(asking.found.related(groups.flat()), asking));
}

/** A hit counts if the merge will join it to the work, and has its year: a reprint would move a classic in time. */
export async function searchCited(
  library: Library,
  paper: StoredPaper,
  sources: readonly MetadataSource[],
  { found, stages, signal }: Asking,
): Promise<SourceRecord | undefined> {
  const { id, title, titleStatus, authors, year, venue, print: { volume, pages } = {} } = paper;
  if (authors.length === 0 || year === null || (titleStatus === 'missing' && pages === undefined)) return undefined;
  const reader = new FormReader();
  const forms = toForms({ records: [], references: library.papers.referencesTo(id, { limit: 100 }) }, reader);
  const isMeant = (record: SourceRecord) => {
    const hit = reader.ofRecord(record);
    const isJoined = forms.some(
      (form) => toPair(hit, form) !== null || (form.wholeString !== null && isSameLocation(hit.locator, form.locator)),
    );
    return record.year === year && isJoined;
  };
  const citation = [authors[0]!.name, year, titleStatus === 'missing' ? venue : title, volume, pages]
    .filter(Boolean)
    .join(', ');
  for (const source of searchOrder(sources)) {
    // A title search needs whole words.
    if (titleStatus !== undefined && source.searchCitation === undefined) continue;
    const records = await stages.measure('search', source, source.planner?.search(1), () =>
      titleStatus === undefined
        ? source.searchTitle({ title, authors: authorNames(authors), year }, hits, signal)
        : source.searchCitation!(citation, hits, signal),
    );
    const record = records.find(isMeant);
    if (record === undefined) continue;
    found.add(record, source);
    return record;
  }
  return undefined;
}
