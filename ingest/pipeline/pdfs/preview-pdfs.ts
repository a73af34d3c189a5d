/** PDFs as the reader sees them, for `stemma read`. */
import { type PdfPaper, pdfFaults } from '../../read/pdf/pdf-paper.ts';
import type { PdfFile } from './pdf-files.ts';
import { PdfReader } from './pdf-reader.ts';

export type PdfPreview = { readonly file: string } & (
  | { readonly entry: ReturnType<typeof toEntry> }
  | { readonly problem: string }
);

/** Yields in the order given, and keeps nothing that it has yielded. */
export async function* previewPdfs(files: readonly PdfFile[]): AsyncGenerator<PdfPreview> {
  if (files.length === 0) return;
  const reader = new PdfReader({});
  const pending = files.map((file) => reader.read(file));
  try {
    for (const { name: file } of files) {
      const reading = await pending.shift()!;
      yield 'fault' in reading
        ? { file, problem: `${file} ${pdfFaults[reading.fault]}` }
        : { file, entry: toEntry(reading.paper) };
    }
  } finally {
    await reader.close();
  }
}

function toEntry({ title, authors, year, identifiers, isThesis, abstract, pages, words, references }: PdfPaper) {
  const { doi = null, arxiv = null } = identifiers;
  const cited = references.map(({ identifiers, influence = {}, ...printed }) => ({
    volume: null,
    pages: null,
    ...printed,
    doi: identifiers.doi ?? null,
    mentions: null,
    ...influence,
  }));
  const kind = isThesis ? 'thesis' : 'paper';
  return {
    line: 1,
    kind,
    title,
    authors,
    year,
    venue: null,
    doi,
    arxiv,
    pmid: null,
    volume: null,
    abstract,
    pages,
    words,
    references: cited,
  } as const;
}
