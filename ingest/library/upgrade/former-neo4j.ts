/**
 * Migrates a Neo4j graph of version 0.1: saves it in a file that `stemma restore` accepts, adds that to the library, and only
 * then removes the graph. An interrupted migration resumes at the next opening.
 */
import { StemmaError } from '../../../graph/model/errors.ts';
import { unusedName } from '../../../graph/sqlite/closed-files.ts';
import { Connection } from '../../../graph/sqlite/connection.ts';
import { runForAll } from '../../../graph/sqlite/documents.ts';
import { applicationId } from '../../../graph/sqlite/migrations.ts';
import { type FormerGraph, formerTables } from '../../../graph/store/former-graph.ts';
import { openLibrary } from '../open-library.ts';
import { readFormerStore } from './former-store.ts';

/** @param path of the library, which is created if needed */
export async function migrateNeo4j(graph: FormerGraph, path: string, tell: (message: string) => void): Promise<void> {
  const library = openLibrary({ path, onWarning: tell });
  const savedIn = library.notes.state().library;
  try {
    await library.alone('migrating', async () => {
      const state = await graph.state();
      if (state === null) return;
      if (state.savedIn === null) {
        const copy = unusedName(library.location, 'from-neo4j');
        tell(`Migrating the graph at ${graph.location} into ${library.location}. A copy is kept as ${copy}.`);
        await save(graph, copy, library.location);
      } else if (state.savedIn !== savedIn) {
        throw new StemmaError('store-busy', `The graph at ${graph.location} is being migrated into another library.`, {
          hint: 'Run stemma stats with the STEMMA_HOME in which the migration began: that completes it.',
        });
      }
      await graph.remove({ version: state.version, savedIn });
    });
  } finally {
    library.close();
  }
}

async function save(graph: FormerGraph, copyPath: string, libraryPath: string): Promise<void> {
  const [copy, library] = [new Connection(copyPath), new Connection(libraryPath)];
  try {
    // Both must survive a power failure before the graph is removed.
    for (const connection of [copy, library]) connection.exec('PRAGMA synchronous = FULL');
    await copy.writeAlone(() => dump(graph, copy));
    await library.write(() => readFormerStore(copy, library));
  } finally {
    copy.close();
    library.close();
  }
}

async function dump(graph: FormerGraph, copy: Connection): Promise<void> {
  for (const [table, columns] of Object.entries(formerTables)) copy.exec(`CREATE TABLE former_${table} (${columns})`);
  for await (const [table, rows] of graph.rows()) {
    const values = formerTables[table].map((_, at) => `row.value ->> ${at}`);
    runForAll(copy, (all) => `INSERT INTO former_${table} SELECT ${values} FROM ${all}`, rows);
  }
  copy.exec(`CREATE TABLE former_source_sets AS SELECT DISTINCT source_set AS n, source_set AS names FROM former_citations;
    CREATE INDEX former_strings_by_record ON former_reference_strings (record);
    PRAGMA application_id = ${applicationId}`);
}
