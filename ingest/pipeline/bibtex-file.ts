/** A user's BibTeX file, to which entries are added. Its own bytes are never written again. */
import { isUtf8 } from 'node:buffer';
import { closeSync, existsSync, fstatSync, fsyncSync, ftruncateSync, openSync, rmSync, writeSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { StemmaError } from '../../graph/model/errors.ts';
import { identifierKeys } from '../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../graph/model/paper.ts';
import { toAscii } from '../../graph/names/citation-keys.ts';
import type { GraphStore } from '../../graph/store/graph-store.ts';
import type { SourceRecord } from '../evidence.ts';
import { splitBibtex } from '../read/bibtex/bibtex-entries.ts';
import type { BibliographicRecord, PaperMention } from '../read/entry/read-item.ts';
import { readListText } from '../read/read-list-text.ts';
import { toForms } from '../works/forms/forms.ts';
import { mergeForms } from '../works/merge/merge-forms.ts';
import { entryFinder } from './same-entry.ts';

export interface BibtexFile {
  readonly keys: readonly string[];
  /** The file's key for each of these papers that it has in any version, by paper id. */
  find(papers: readonly StoredPaper[], graph: GraphStore): Promise<Map<string, string>>;
  /** The file's key for an exported entry that `find` missed, such as one without a title. */
  findEntry(bibtex: string, formerKeys: readonly string[]): string | undefined;
  /** Adds all of them, or leaves the file as it was. */
  append(entries: string): void;
}

/** A missing file is empty. @throws StemmaError `bad-input` for a file that cannot be read or is no BibTeX */
export async function openBibtexFile(path: string): Promise<BibtexFile> {
  const bytes = await readFile(path).catch((cause) =>
    cause.code === 'ENOENT' ? Buffer.of() : fail(path, 'read', cause),
  );
  const text = bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1');
  if (text.includes('\0') || (/^[ \t]*[^%\s]/m.test(text) && !/@\s*\w+\s*[{(]/.test(text))) {
    throw new StemmaError('bad-input', `${path} is not a BibTeX file in UTF-8 or Latin-1. It was not changed.`);
  }
  const { entries } = splitBibtex(text);
  const keys = entries.map(({ label }) => label);
  const findEntry = entryFinder(entries);
  const items = keys.length === 0 ? [] : readListText(text, { name: path, format: 'bibtex' }).items;
  return {
    keys,
    find: (papers, graph) =>
      findAmong(
        items.flatMap(({ mentions }) => mentions),
        papers,
        graph,
      ),
    findEntry: (bibtex, formerKeys) => findEntry(splitBibtex(bibtex).entries[0]!, formerKeys),
    append(printed) {
      const gap = text === '' || /\n\r?\n$/.test(text.slice(-3)) ? '' : text.endsWith('\n') ? '\n' : '\n\n';
      const added = (gap + printed).replaceAll('\n', text.includes('\r\n') ? '\r\n' : '\n');
      try {
        appendWhole(path, bytes.length, isUtf8(bytes) ? added : toAscii(added));
      } catch (cause) {
        if (cause instanceof StemmaError) throw cause;
        fail(path, 'written', cause as NodeJS.ErrnoException);
      }
    },
  };
}

/** Writes in place, which keeps links, owner and permissions. @param size of the file when it was read */
function appendWhole(path: string, size: number, text: string): void {
  const isNew = !existsSync(path);
  const file = openSync(path, isNew ? 'a' : 'r+');
  try {
    if (fstatSync(file).size !== size)
      throw new StemmaError('store-busy', `Another program has just changed ${path}. Nothing was added; try again.`);
    try {
      const bytes = Buffer.from(text);
      for (let done = 0; done < bytes.length; ) done += writeSync(file, bytes, done, bytes.length - done, size + done);
      fsyncSync(file);
    } catch (error) {
      ftruncateSync(file, size);
      if (isNew) rmSync(path, { force: true });
      throw error;
    }
  } finally {
    closeSync(file);
  }
}

/** By the rules that merge works, and by all identifiers that the graph has for a paper. */
async function findAmong(entries: readonly PaperMention[], papers: readonly StoredPaper[], graph: GraphStore) {
  const own = entries.flatMap(({ record }, at) => (record === undefined ? [] : toRecord(`file:${at}`, 'file', record)));
  const records = [...own, ...papers.map((paper) => toRecord(paper.id, 'graph', paper))];
  const { works } = mergeForms(toForms({ records, references: [] }));
  const found = new Map<string, string>();
  for (const { forms } of works) {
    const keys = forms.flatMap(({ record }) => (record!.source === 'file' ? (record!.citationKey ?? '') : []));
    for (const { key, record } of keys.length === 0 ? [] : forms)
      found.set(key, keys.find((own) => own === record!.citationKey) ?? keys[0]!);
  }
  const named = entries.flatMap(({ identifiers, citationKey = '' }) =>
    identifierKeys(identifiers).map((id) => ({ id, citationKey })),
  );
  const ids = await graph.resolve(named.map(({ id }) => id));
  for (const { id, citationKey } of named) if (!found.has(ids.get(id) ?? id)) found.set(ids.get(id) ?? id, citationKey);
  return new Map(papers.flatMap(({ id }) => (found.has(id) ? [[id, found.get(id)!]] : [])));
}

function toRecord(key: string, source: string, fields: BibliographicRecord): SourceRecord {
  return {
    ...fields,
    key,
    source,
    shortNames: [],
    provenance: null,
    referencesStatus: 'unknown',
    reportedReferenceCount: null,
  };
}

function fail(path: string, what: string, cause: NodeJS.ErrnoException): never {
  throw new StemmaError('bad-input', `${path} cannot be ${what} (${cause.code}). It was not changed.`, { cause });
}
