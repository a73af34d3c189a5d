/**
 * Imports ready graphs into the library. Loops and repeats are counted, papers that are only named become stubs, nothing is
 * dropped silently. Importing again changes nothing.
 */

import { stat } from 'node:fs/promises';
import { extname, resolve } from 'node:path';
import { throwUnreadable } from '../../../graph/files/unreadable.ts';
import { StemmaError } from '../../../graph/model/errors.ts';
import { checkLength } from '../../../graph/model/input-limits.ts';
import { type LeftOut, StagedGraph, stagingFiles } from '../../library/imports/staged-graph.ts';
import type { Stores } from '../../library/stores.ts';
import { followIfThere } from '../follow-library.ts';
import { readCsv, readWorkbook } from './csv-graph.ts';
import { readGraphml } from './graphml-graph.ts';
import { readJsonl } from './jsonl-graph.ts';
import { readPajek } from './pajek-graph.ts';
import { type ReadGraph, type ReadyItem, readyPaper, toStored } from './ready-graph.ts';
import { type ImportReport, storeStaged } from './store-staged.ts';

export type ImportProgress =
  | { readonly step: 'search' | 'read'; readonly file: number; readonly files: number }
  | { readonly step: 'store'; readonly papers: number; readonly citations: number };

export interface ImportOptions {
  /** Stands with every citation as its source, and before ids that are no identifiers. */
  readonly name: string;
  /** True for networks whose arcs run from the cited to the citing paper, as HistCite's do. */
  readonly reversed?: boolean;
  /** Takes a part of a larger graph: citations that lead out of it are left out and counted. */
  readonly slice?: {
    readonly read: ReadGraph;
    /** Identifies the selection: an interrupted import resumes only with the same key. */
    readonly key: string;
  };
  readonly onWarning?: (warning: string) => void;
  readonly onProgress?: (progress: ImportProgress) => void;
}

const readers: Readonly<Record<string, ReadGraph>> = {
  '.csv': readCsv,
  '.tsv': readCsv,
  '.net': readPajek,
  '.paj': readPajek,
  '.xlsx': readWorkbook,
  '.graphml': readGraphml,
  '.jsonl': readJsonl,
  '.ndjson': readJsonl,
};

/**
 * Reads all files before it changes the library, so that bad input leaves the library as it was. The same call completes an
 * interrupted import.
 * @throws StemmaError `not-found`, `bad-input` naming file and line
 */
export async function importGraph(
  stores: Stores,
  paths: readonly string[],
  options: ImportOptions,
): Promise<ImportReport> {
  const { name, slice, onProgress } = options;
  const files = await Promise.all(paths.map((path) => openFile(path, options)));
  const { outside, untitled, ...report } = await stores.library.alone('importing', async () => {
    const staged = await StagedGraph.open(
      stagingFiles(stores.library.location)[slice === undefined ? 'whole' : 'slice'],
    );
    // After a failure, keep the file if it saves reading a snapshot again, or shows that storing has begun.
    let keep = slice !== undefined;
    try {
      await stageFiles(staged, files, options);
      keep = true;
      const stored = await storeStaged(stores, staged, name, (papers, citations) =>
        onProgress?.({ step: 'store', papers, citations }),
      );
      keep = false;
      return stored;
    } finally {
      await staged.close({ keep: keep && staged.count('files') > 0 });
    }
  });
  if (report.papers === 0) throw nothingIn(paths, options);
  await followIfThere(stores);
  return slice === undefined ? report : { ...report, outside, untitled };
}

function nothingIn(paths: readonly string[], { slice }: ImportOptions): StemmaError {
  if (slice !== undefined) {
    return new StemmaError('bad-input', `None of the works in ${paths.length} files is wanted.`, {
      hint: 'Try fewer or shorter names, other years, or more steps.',
    });
  }
  return new StemmaError('bad-input', `${paths.join(', ')}: neither a paper nor a citation stands there.`, {
    hint: 'The columns of papers are id, title, year, authors, venue and doi; those of citations are citing and cited.',
  });
}

interface GraphFile {
  readonly stamp: string;
  readonly read: () => AsyncIterable<ReadyItem>;
}

async function openFile(
  path: string,
  { name, reversed, slice, onWarning = () => {} }: ImportOptions,
): Promise<GraphFile> {
  const reader = slice?.read ?? readers[extname(path).toLowerCase()];
  if (reader === undefined) {
    throw new StemmaError('wrong-use', `${path}: graphs are read from ${Object.keys(readers).join(' ')} files.`, {
      hint: 'stemma ingest reads lists, and the exports of Web of Science and Scopus with their references.',
    });
  }
  const { size, mtimeMs } = await stat(path).catch((cause) => throwUnreadable(path, cause));
  return {
    stamp: JSON.stringify([resolve(path), size, mtimeMs, name, reversed, slice?.key]),
    read: () => reader(path, onWarning),
  };
}

async function stageFiles(staged: StagedGraph, files: readonly GraphFile[], options: ImportOptions): Promise<void> {
  for (let at = staged.resume(files.map(({ stamp }) => stamp)); at < files.length; at++) {
    options.onProgress?.({ step: 'read', file: at + 1, files: files.length });
    const { stamp, read } = files[at]!;
    await staged.addFile(stamp, () => stageItems(staged, read(), options));
  }
  if (options.slice !== undefined) return;
  await staged.addMissing((name) => ({ ...toStored(options.name, readyPaper(name)), status: 'stub' }));
}

/** Single citations that are grouped by their citing paper before they are staged. */
const mostWaiting = 200_000;

async function stageItems(
  staged: StagedGraph,
  items: AsyncIterable<ReadyItem>,
  { name, reversed, slice }: ImportOptions,
): Promise<LeftOut> {
  const leftOut = { repeated: 0, untitled: 0 };
  const waiting = new Map<string, string[]>();
  let citations = 0;
  const flush = () => {
    for (const [citing, cited] of waiting) staged.addLinks(citing, cited);
    waiting.clear();
  };
  for await (const item of items) {
    // One odd work must not stop the import of a snapshot, which its user cannot edit.
    if ('paper' in item && slice === undefined)
      checkLength('title', item.paper.title ?? item.paper.id, `Paper "${item.paper.id.slice(0, 80)}"`);
    if ('citation' in item) {
      const { citing, cited } = item.citation;
      const [from, to] = reversed === true ? [cited, citing] : [citing, cited];
      if (waiting.has(from)) waiting.get(from)!.push(to);
      else waiting.set(from, [to]);
      if (++citations % mostWaiting === 0) flush();
    } else if ('untitled' in item) leftOut.untitled++;
    else if (staged.addPaper(item.paper.id, toStored(name, item.paper)))
      staged.addLinks(item.paper.id, item.references ?? []);
    else leftOut.repeated++;
  }
  flush();
  return leftOut;
}
