/** A PDF as evidence: one record with its printed references, like those of any other source. */

import { authorNames, type Evidence, pdfSource, type SourceRecord } from '../../evidence.ts';
import type { PdfPaper } from '../../read/pdf/pdf-paper.ts';
import { compareAuthors, toSurnames } from '../../works/compare/surnames.ts';
import type { ReadPdf } from './pdf-files.ts';
import { sha256Of } from './pdf-reader.ts';
import { hasTitle, identifiedAs, titleKey } from './same-paper.ts';

/** What the keys of a list's PDFs begin with. Keys appear in answers, so they hold no path. */
export function pdfKeyPrefix({ origin }: { readonly origin: string }): string {
  return `${pdfSource}:${sha256Of(origin).slice(0, 12)}:`;
}

/** @param known what other sources have found in the same run */
export function evidenceOfPdfs(pdfs: readonly ReadPdf[], known: readonly SourceRecord[] = []): Evidence {
  if (pdfs.length === 0) return { records: [], references: [] };
  const byDoi = new Map(known.map((record) => [record.identifiers.doi, record]));
  const byTitle = new Map(known.map((record) => [titleKey(record.title), record]));
  return {
    records: pdfs.map((pdf) => toRecord({ ...pdf, paper: corrected(pdf.paper, byDoi, byTitle) })),
    references: pdfs.flatMap(({ key, paper }) =>
      paper.references.map(({ page: _, volume: _volume, pages: _pages, authors, ...reference }, at) => ({
        ...reference,
        record: key,
        order: at + 1,
        authors: authors.map((name) => ({ name })),
      })),
    ),
  };
}

type Records = ReadonlyMap<string | undefined, SourceRecord>;

/** Drops a DOI that belongs to another paper, and replaces a cover sheet's heading by the title of a known work. */
function corrected(paper: PdfPaper, byDoi: Records, byTitle: Records): PdfPaper {
  const { doi, ...others } = paper.identifiers;
  const owner = doi === undefined ? undefined : byDoi.get(doi);
  if (owner !== undefined) {
    const { share } = compareAuthors(toSurnames(paper.authors), toSurnames(authorNames(owner.authors)));
    return hasTitle(paper, owner.title) || share >= 0.5 ? paper : { ...paper, identifiers: others };
  }
  if (paper.authors.length > 0 || byTitle.has(titleKey(paper.title))) return paper;
  const [work] = paper.otherTitles.flatMap((title) => (title.length > 25 && byTitle.get(titleKey(title))) || []);
  return work === undefined ? paper : identifiedAs(paper, { ...work, authors: authorNames(work.authors) });
}

function toRecord({ key, file, paper, url }: ReadPdf): SourceRecord {
  const { title, year, identifiers, abstract, pages, words } = paper;
  return {
    key,
    file,
    title,
    year,
    identifiers,
    abstract,
    source: pdfSource,
    authors: paper.authors.map((name) => ({ name })),
    publishedOn: null,
    venue: null,
    type: paper.isThesis ? 'thesis' : 'document',
    url: url ?? null,
    shortNames: [],
    provenance: url ?? null,
    referencesStatus: paper.references.length > 0 ? 'known' : 'unknown',
    reportedReferenceCount: null,
    notes: { pages, words },
  };
}
