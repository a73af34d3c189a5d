/** `stemma read`: shows what the reader sees in files. Uses neither the store nor the network. */
import { standardInputList } from '../../app/ingest-plan.ts';
import { printable } from '../../app/printable.ts';
import { isStemmaError } from '../../graph/index.ts';
import { type PreviewEntry, previewList, readListFile } from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';

export interface ReadOptions {
  readonly format?: string;
  readonly json?: boolean;
}

/** A file that cannot be read is reported, and does not stop the others. */
export async function readCommand(files: readonly string[], options: ReadOptions): Promise<void> {
  let failures = 0;
  for (const file of files) {
    try {
      await showFile(file, options);
    } catch (error) {
      if (files.length === 1 || !isStemmaError(error) || error.code === 'wrong-use') throw error;
      process.stderr.write(`${printable(error.message)}\n`);
      process.exitCode = ++failures === files.length ? exitCodes.failed : exitCodes.partsMissing;
    }
  }
}

async function showFile(file: string, { format, json }: ReadOptions): Promise<void> {
  const list = file === '-' ? await standardInputList(format) : await readListFile(file, { format });
  const { entries, warnings, format: found } = previewList(list);
  for (const entry of entries) {
    const line = json === true ? JSON.stringify({ file, ...entry }) : describeEntry(file, entry);
    process.stdout.write(`${printable(line)}\n`);
  }
  const summary = `${file}: ${entries.length} ${entries.length === 1 ? 'entry' : 'entries'}, read as ${found}.`;
  process.stderr.write(`${printable([...warnings, summary].join('\n'))}\n`);
}

/** Tab-separated: place, kind, title, first author, year, identifier, and the number of references if there are any. */
function describeEntry(file: string, entry: PreviewEntry): string {
  const { line, kind, title, authors, year, doi, arxiv, pmid, references } = entry;
  const who = authors.length > 1 ? `${authors[0]} et al.` : authors[0];
  const identifier = doi ?? (arxiv && `arXiv:${arxiv}`) ?? (pmid && `PMID:${pmid}`);
  const cites = references === undefined ? [] : [`cites ${references.length}`];
  return [`${file}:${line}`, kind, title, who, year, identifier, ...cites].map((part) => part ?? '-').join('\t');
}
