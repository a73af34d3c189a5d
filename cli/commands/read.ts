/** `stemma read`: shows what the reader sees in files. Uses neither the store nor the network. */
import { join } from 'node:path';
import { standardInputList } from '../../app/ingest-plan.ts';
import { isStemmaError } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import {
  type ListText,
  type PdfFile,
  type PreviewEntry,
  previewList,
  previewPdfs,
  readListFile,
} from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { print, tell } from '../run/output.ts';

export interface ReadOptions {
  readonly format?: string;
  readonly json?: boolean;
}

/** A file that cannot be read is reported, and does not stop the others. */
export async function readCommand(files: readonly string[], options: ReadOptions): Promise<void> {
  const pdfs: PdfFile[] = [];
  const counts = { read: 0, failed: 0 };
  const fail = (message: string) => {
    tell(message);
    counts.failed++;
  };
  for (const file of files) {
    try {
      const { format } = options;
      const list = file === '-' ? await standardInputList(format) : await readListFile(file, { format });
      if (list.format === 'pdfs' && list.files !== undefined) {
        pdfs.push(...list.files.map((pdf) => ({ ...pdf, name: list.adds === true ? file : join(file, pdf.name) })));
        continue;
      }
      showList(file, list, options);
      counts.read++;
    } catch (error) {
      if (files.length === 1 || !isStemmaError(error) || error.code === 'wrong-use') throw error;
      fail(error.message);
    }
  }
  // PDFs come last and together, so that they share the worker threads.
  for await (const preview of previewPdfs(pdfs)) {
    if ('problem' in preview) fail(preview.problem);
    else {
      showEntry(preview.file, preview.entry, options);
      counts.read++;
    }
  }
  if (counts.failed > 0) process.exitCode = counts.read === 0 ? exitCodes.failed : exitCodes.partsMissing;
}

function showEntry(file: string, entry: PreviewEntry, { json }: ReadOptions): void {
  print(json === true ? JSON.stringify({ file, ...entry }) : describeEntry(file, entry));
}

function showList(file: string, list: ListText, options: ReadOptions): void {
  const { entries, warnings, format: found } = previewList(list);
  for (const entry of entries) showEntry(file, entry, options);
  for (const warning of warnings) tell(warning);
  tell(`${file}: ${counted(entries.length, 'entry', 'entries')}, read as ${found}.`);
}

/** Tab-separated: place, kind, title, first author, year, identifier, and the number of references if there are any. */
function describeEntry(file: string, entry: PreviewEntry): string {
  const { line, kind, title, authors, year, doi, arxiv, pmid, references } = entry;
  const who = authors.length > 1 ? `${authors[0]} et al.` : authors[0];
  const identifier = doi ?? (arxiv && `arXiv:${arxiv}`) ?? (pmid && `PMID:${pmid}`);
  const cites = references === undefined ? [] : [`cites ${references.length}`];
  return [`${file}:${line}`, kind, title, who, year, identifier, ...cites].map((part) => part ?? '-').join('\t');
}
