/** `stemma doctor`: looks at everything that may be wrong with what Stemma keeps. What it mends is never lost: it follows from the library. */
import { existsSync } from 'node:fs';
import { someOf } from '../../../graph/model/phrasing.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import { stagingFiles } from '../../library/imports/staged-graph.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import { collectionInput } from '../journal.ts';
import { worksOfNobody } from '../prune.ts';
import { checkGraph } from './check-graph.ts';
import { checkDecisions } from './check-home.ts';
import type { Finding } from './finding.ts';
import { checkLeftovers } from './leftovers.ts';

export interface Examined extends Omit<Stores, 'library'> {
  /** null on a machine that only serves a graph. */
  readonly library: Library | null;
  readonly home: string;
}

/** @param options.mend whether to mend what can be mended; else it is only named */
export async function examine(
  { library, home, ...graph }: Examined,
  { mend }: { readonly mend: boolean },
): Promise<Finding[]> {
  const leftovers = await checkLeftovers(home, mend);
  if (library === null) return [...(await checkGraph({ library, ...graph }, mend)), ...leftovers];
  const file = checkFile(library, mend);
  // What a damaged file says of the rest is worth nothing.
  if (file.some(({ state }) => state === 'open')) return [...file, ...leftovers];
  return [
    ...file,
    ...(await checkGraph({ library, ...graph }, mend)),
    ...(await checkDecisions(library, home)),
    ...(await replacedKeys(library, mend)),
    ...unfinishedIngests(library),
    ...unfinishedImports(library),
    ...orphans(library),
    ...leftovers,
  ];
}

function checkFile(library: Library, mend: boolean): Finding[] {
  const faults = library.faults();
  if (faults.length === 0) return [];
  const found = `SQLite finds ${library.location} damaged: ${someOf(faults)}.`;
  // An index follows from its table.
  if (faults.every((fault) => /\bindex\b/i.test(fault))) {
    if (!mend)
      return [{ state: 'open', found, advice: 'Only an index is affected: stemma doctor --mend builds it again.' }];
    library.buildIndexesAgain();
    if (library.faults().length === 0) return [{ state: 'mended', found, advice: null }];
  }
  const advice =
    'stemma restore FILE replaces a damaged library with a backup. Without one, set STEMMA_HOME to a new folder and ingest the lists again.';
  return [{ state: 'open', found, advice }];
}

/** Names all of them, because a manuscript may cite any. */
async function replacedKeys(library: Library, mend: boolean): Promise<Finding[]> {
  const changes = library.upgradedKeys.changed().map(({ from, to }) => `${from} is now ${to}`);
  if (changes.length === 0) return [];
  if (mend) await library.transaction(async ({ upgradedKeys }) => upgradedKeys.forget());
  const advice = `stemma export --ids still writes an entry under its former key.${mend ? '' : ' stemma doctor --mend removes this note.'}`;
  return [{ state: 'note', found: `An upgrade replaced citation keys: ${changes.join(', ')}.`, advice }];
}

function unfinishedIngests(library: Library): Finding[] {
  const titles = new Map(library.lists.all().map(({ origin, title }) => [`ingest:${origin}`, title]));
  const bundled = `ingest:${collectionInput('bundled')}`;
  return library
    .jobs('ingest')
    .filter(({ status }) => status !== 'done')
    .map(({ id, startedAt, status }) => ({
      state: 'note',
      found: `An ingest of ${id === bundled ? 'the bundled collection' : (titles.get(id) ?? id.slice('ingest:'.length))} that began at ${startedAt} ${status === 'running' ? 'is still running, or was killed' : 'did not get everything'}.`,
      advice: 'If it is not running, ingest it again: that completes it.',
    }));
}

function unfinishedImports({ location }: Library): Finding[] {
  return Object.values(stagingFiles(location))
    .filter((file) => existsSync(file))
    .map((file) => ({
      state: 'note',
      found: 'An import is still running, or was interrupted: the graph may lack some of its papers and citations.',
      advice: `If it is not running, the same command completes it. To give it up, delete ${file}.`,
    }));
}

function orphans(library: Library): Finding[] {
  const count = worksOfNobody(library);
  if (count === 0) return [];
  const papers = count === 1 ? 'one paper' : `${printNumber(count)} papers`;
  return [
    {
      state: 'note',
      found: `No list or collection leads to ${papers}.`,
      advice: 'stemma prune shows and removes them.',
    },
  ];
}
