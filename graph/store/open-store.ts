/** Opens the store of an address: a path is an SQLite file, `bolt://` and `neo4j://` are Neo4j servers. */
import { StemmaError } from '../model/errors.ts';
import type { UpgradeOptions } from './former-graph.ts';
import type { GraphStore } from './graph-store.ts';
import type { ImportFiles } from './neo4j/import-files.ts';

export interface OpenStoreOptions extends UpgradeOptions {
  readonly user?: string;
  readonly password?: string;
  readonly database?: string;
  /** Whether a missing file is made, with its folder; default true. Servers have their database already. */
  readonly create?: boolean;
  /** Told of damaged text in a file, and of a long wait for another writer. */
  readonly onWarning?: (message: string) => void;
}

/** Writes a graph as files that Neo4j's own importer reads. @returns what that has to be told, and how much there is */
export async function writeImportFiles(graph: GraphStore, folder: string): Promise<ImportFiles> {
  return (await import('./neo4j/import-files.ts')).writeImportFiles(graph, folder);
}

/**
 * Drivers are loaded only when their store is opened.
 * @throws StemmaError `wrong-use` for an address of another kind, and what the store itself throws on opening
 */
export async function openStore(address: string, options: OpenStoreOptions = {}): Promise<GraphStore> {
  const scheme = /^([a-z][a-z0-9+.-]+):\/\//i.exec(address)?.[1]?.toLowerCase();
  if (scheme !== undefined && /^(bolt|neo4j)(\+s|\+ssc)?$/.test(scheme)) {
    const { openNeo4jStore } = await import('./neo4j/neo4j-store.ts');
    return openNeo4jStore({ ...options, url: address });
  }
  if (scheme !== undefined || address === '' || address.includes('\0')) {
    throw new StemmaError('wrong-use', `"${address.replaceAll('\0', '\\0')}" is not a valid store address.`, {
      hint: 'Use the path of a file, or an address such as bolt://localhost:7687.',
    });
  }
  const { openSqliteStore } = await import('./sqlite/sqlite-store.ts');
  const { create = true, onWarning = () => {} } = options;
  return openSqliteStore({ path: address, create, onWarning });
}
