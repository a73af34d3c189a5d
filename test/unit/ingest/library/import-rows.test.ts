import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Connection } from '../../../../graph/sqlite/connection.ts';
import type { Library } from '../../../../ingest/library/library.ts';
import { openLibrary } from '../../../../ingest/library/open-library.ts';
import { record } from '../../../support/evidence.ts';
import { storedPaper } from '../../../support/store-fixtures.ts';
import { temporaryFolder } from '../../../support/temporary-store.ts';

const decided = { same: [], different: [] };
const work = record('w', { title: 'Reaching agreement', identifiers: { doi: '10.1/w', arxiv: '1801.10022' } });

/** `citing` CITES a paper that is a version of `work`. */
function importGraph({ imports }: Library): void {
  const [cited, citing] = ['arxiv:1801.10022', 'ready:citing'].map(
    (id) => imports.write(id, 'ready', storedPaper(id)).n,
  );
  imports.cite(new Map([[citing!, new Set([cited!])]]));
}

/** Papers that a graph has to read again when the work goes. */
function changedByRemoval(library: Library): readonly string[] {
  library.evidence.write({ records: [work], references: [], decided });
  const { change } = library.notes.state();
  library.evidence.write({ records: [], references: [], removed: [work.key], decided });
  return library.notes.since(change)!.papers;
}

describe('papers of a ready-made graph', () => {
  it('that cited a work are read again when it goes', async () => {
    const library = openLibrary({ path: join(await temporaryFolder(), 'stemma.db') });
    importGraph(library);
    expect(changedByRemoval(library)).toEqual(['arxiv:1801.10022', 'doi:10.1/w', 'ready:citing']);
    library.close();
  });

  it('are known by what they cite in a library of the schema before, too', async () => {
    const path = join(await temporaryFolder(), 'stemma.db');
    const before = openLibrary({ path });
    importGraph(before);
    before.close();
    const file = new Connection(path);
    file.exec(
      "DROP TABLE changed_lines; DROP INDEX line_papers_by_line; DROP INDEX line_keys_by_line; CREATE INDEX line_keys_by_list ON line_keys (list); DROP TABLE saved; DROP TABLE upgraded_keys; DROP TABLE stale_lists; DROP TABLE stale_forms; DROP TABLE former_ids; DROP TABLE released_matches; DROP TABLE pending_references; DROP TABLE citation_keys; DROP TABLE imported_citations; UPDATE schema_parts SET version = 1 WHERE name = 'library'",
    );
    file.close();
    const library = openLibrary({ path });
    expect(changedByRemoval(library)).toContain('ready:citing');
    library.close();
  });
});
