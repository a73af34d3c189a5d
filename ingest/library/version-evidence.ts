/** Reads, for many works at once, what an export needs to describe one version of each. */
import type { VersionEvidence } from '../../graph/engine/library-view.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import type { Connection } from '../../graph/sqlite/connection.ts';
import { idList } from '../../graph/sqlite/documents.ts';

/** Of those that print the same title, authors and year. More would not change what they agree on. */
const maxReferences = 40;

const ofWorks =
  'json_each(?1) AS asked CROSS JOIN works AS w ON w.id = asked.value CROSS JOIN forms AS f ON f.work = w.n';
// The strings of a list belong to a row without a body.
const sql = `
SELECT w.id, 'record', r.body, r.key FROM ${ofWorks} CROSS JOIN source_records AS r ON r.n = f.record
UNION ALL
SELECT id, kind, json_remove(body, '$.influence'), key FROM (
  SELECT w.id, iif(r.body IS NULL, 'line', 'reference') AS kind, s.body, r.key, row_number() OVER (PARTITION BY f.n ORDER BY r.key) AS place
  FROM ${ofWorks} CROSS JOIN reference_strings AS s ON s.form = f.n CROSS JOIN source_records AS r ON r.n = s.record)
WHERE kind = 'line' OR place <= ${maxReferences}
ORDER BY 4, 3`;

export function versionEvidence(connection: Connection, ids: readonly string[]): Map<string, VersionEvidence> {
  const byWork = groupBy(connection.all<[string, string, string]>(sql, [idList(ids)]), ([id]) => id);
  return new Map(
    [...byWork].map(([paper, rows]) => {
      const bodies = (wanted: string) =>
        rows.filter(([, kind]) => kind === wanted).map(([, , body]) => JSON.parse(body));
      const records = bodies('record').map((record) => ({ ...record, paper }));
      return [
        paper,
        { records, references: bodies('reference'), listed: bodies('line').map((line) => line.identifiers) },
      ];
    }),
  );
}
