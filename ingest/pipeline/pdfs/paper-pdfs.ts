/** The PDFs of stored papers: fetching those that are missing, and opening one that was read. */
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { StemmaError } from '../../../graph/model/errors.ts';
import type { PaperRecord } from '../../../graph/model/paper.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import { maxPdfBytes } from '../../read/pdf/pdf-paper.ts';
import { combineInfluence } from '../../works/paper/influence.ts';
import { type IngestOptions, type IngestReport, storeFound } from '../ingest.ts';
import { nothingOnline } from '../look-up.ts';
import { fetchPdfs, type PdfFetching } from './fetch-pdfs.ts';
import { localPdf } from './pdf-files.ts';
import { sha256Of } from './pdf-reader.ts';
import { linkedPlaces, type WantedPdf, wantedPaper } from './wanted-pdfs.ts';

/** Fetches and reads the PDF of each paper that has none. @param ids ids or aliases */
export async function fetchPaperPdfs(
  stores: Stores,
  ids: readonly string[],
  options: PdfFetching & IngestOptions,
): Promise<IngestReport> {
  const wanted: WantedPdf[] = [];
  for (const paper of stores.library.papers.described(ids).papers) {
    const linked = (await stores.graph.entriesFor(paper.id)).flatMap(({ list, entry }) =>
      linkedPlaces(entry.links, stores.library.lists.some([list])[0]),
    );
    const missing = wantedPaper(stores.library, paper, linked);
    if (missing !== undefined) wanted.push(missing);
  }
  const { evidence, fetchedPdfs } = await fetchPdfs(wanted, options);
  const request = { lists: [], collections: [], sources: [], home: options.home };
  return { ...(await storeFound(stores, request, { ...evidence, online: nothingOnline }, options)), fetchedPdfs };
}

/**
 * The bytes of a paper's PDF, if they are still those that were ingested: other content at the same path is never served.
 * @param cited among several files of the paper, chooses the one whose sentence about this paper is quoted
 * @throws StemmaError `not-found`
 */
export async function ingestedPdf(library: Library, home: string, paper: string, cited?: string): Promise<Buffer> {
  const files = recordsQuoting(library, paper, cited).flatMap(({ file }) => file ?? []);
  for (const { path, sha256 } of files) {
    const { stamp, size } = await localPdf(resolve(home, path));
    const bytes = stamp === null || size > maxPdfBytes ? null : await readFile(resolve(home, path)).catch(() => null);
    if (bytes !== null && sha256Of(bytes) === sha256) return bytes;
  }
  if (files.length === 0) throw new StemmaError('not-found', 'No PDF of this paper was ingested.');
  throw new StemmaError('not-found', 'The PDF was moved or changed since it was read.', { hint: 'Ingest it again.' });
}

function recordsQuoting({ papers }: Library, paper: string, cited: string | undefined): PaperRecord[] {
  const references = papers.referencesOf(paper).filter((reference) => reference.paper === cited);
  const { quote } = combineInfluence(references);
  const quoted = references.filter(
    ({ influence }) => influence?.quote?.text === quote?.text && influence?.quote?.page === quote?.page,
  );
  return papers
    .recordsOf(paper)
    .filter(({ key }) => quote?.source !== 'pdf' || quoted.some(({ record }) => record === key));
}
