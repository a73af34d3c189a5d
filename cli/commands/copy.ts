/** `stemma copy`: fills a Neo4j graph from the library, over the network or by files for Neo4j's own importer. */

import type { Config } from '../../app/config.ts';
import { printable } from '../../app/printable.ts';
import {
  closeStores,
  configure,
  hasLibrary,
  openConfiguredStore,
  openWorkspaceLibrary,
  readBundledSystems,
} from '../../app/session.ts';
import { openStore, StemmaError, writeImportFiles } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { followIfThere, type Stores } from '../../ingest/index.ts';
import { showProgress } from '../text/progress.ts';

/** What the library cannot restore, such as the graph of another library, is deleted only with `replace`. */
export async function copyCommand(
  store: string | undefined,
  { files, replace = false }: { readonly files?: string; readonly replace?: boolean } = {},
): Promise<void> {
  const config = { ...configure(store === undefined ? {} : { store }), library: configure().library };
  if ((store === undefined || config.store === null) && files === undefined) {
    throw new StemmaError('wrong-use', 'stemma copy needs the address of a Neo4j server, or --files with a folder.');
  }
  if (files === undefined) await hasLibrary(config, { replace });
  const library = openWorkspaceLibrary(config, { create: false });
  // The library's own file can always hold the graph: files are written from there.
  const opened =
    files === undefined
      ? library.alone('following', () => openConfiguredStore(config, { create: true, replace }))
      : openStore(config.library);
  const graph = await opened.catch((error: unknown) => {
    library.close();
    throw error;
  });
  const stores = { library, graph, systems: readBundledSystems() };
  try {
    if (replace && files === undefined) await library.alone('following', () => graph.apply({ clear: true }));
    const contents = await fill(stores);
    const told =
      files === undefined
        ? `The graph at ${graph.location} has ${contents}, as the library.\n`
        : await writeFiles(stores, files, config);
    process.stdout.write(printable(told));
  } finally {
    await closeStores(stores);
  }
}

async function fill(stores: Stores): Promise<string> {
  const progress = await showProgress('auto');
  try {
    const { papers, citations, graphBehind } = await followIfThere(stores, progress.onEvent);
    if (graphBehind !== null) throw new StemmaError('store-unavailable', graphBehind);
    return `${counted(papers, 'paper')} and ${counted(citations, 'citation')}`;
  } finally {
    progress.stop();
  }
}

async function writeFiles({ graph }: Stores, folder: string, { neo4j, store }: Config): Promise<string> {
  const { options, papers, citations } = await writeImportFiles(graph, folder);
  const command = [`neo4j-admin database import full ${neo4j.database ?? 'neo4j'} --overwrite-destination`, ...options];
  return `Wrote ${counted(papers, 'paper')} and ${counted(citations, 'citation')} into ${folder}.
While the server is stopped, run this where it is installed. It replaces the whole database:

${command.map((part) => part.replace(/=(.*[^\w./:=+-].*)$/, "='$1'")).join(' \\\n  ')}

Then start the server, and Stemma with STEMMA_STORE=${store ?? 'bolt://127.0.0.1:7687'}.
`;
}
