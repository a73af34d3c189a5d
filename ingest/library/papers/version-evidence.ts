/** Reads, for many works at once, what an export needs to describe one version of each. */

import type { VersionEvidence } from '../../../graph/engine/library-view.ts';
import { groupBy } from '../../../graph/model/group-by.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { idList } from '../../../graph/sqlite/documents.ts';
import { fieldOf, unpackReference } from '../../../graph/sqlite/packed.ts';

/** Of one work. More would not change what they agree on. */
const maxReferences = 40;

const ofWorks =
  'json_each(?1) AS asked CROSS JOIN works AS w ON w.id = asked.value CROSS JOIN forms AS f ON f.work = w.n';
const withoutIdentifiers = `json_set(r.body, '$.identifiers', json('{}'), '$.url', NULL)`;
// The strings of a list belong to a row without a body. A bare identifier says nothing of a version.
// References that lists took over count once, in the place that they had.
const sql = `
SELECT w.id, 'record', iif(f.rule = 'borrowed', ${withoutIdentifiers}, r.body), r.key
  FROM ${ofWorks} CROSS JOIN source_records AS r ON r.n = f.record
UNION ALL
SELECT w.id, iif(r.body IS NULL AND r.key NOT GLOB 'kept:*', 'line', 'reference'), s.body,
    coalesce(s.body ->> 'takenFrom', r.key || ' ' || s.position)
  FROM ${ofWorks} CROSS JOIN reference_strings AS s ON s.form = f.n CROSS JOIN source_records AS r ON r.n = s.record
  WHERE (r.body IS NULL AND r.key NOT GLOB 'kept:*') OR coalesce(${fieldOf('s.body', 'title')}, ${fieldOf('s.body', 'year')}) IS NOT NULL`;

export function versionEvidence(connection: Connection, ids: readonly string[]): Map<string, VersionEvidence> {
  const byWork = groupBy(
    connection.all<[id: string, kind: string, body: string, key: string]>(sql, [idList(ids)]),
    ([id]) => id,
  );
  return new Map(
    [...byWork].map(([paper, rows]) => {
      rows.sort((a, b) => Number(a[3] > b[3]) - Number(a[3] < b[3]));
      const bodies = (wanted: string, limit?: number) =>
        rows
          .filter(([, kind, , key], at) => kind === wanted && key !== rows[at - 1]?.[3])
          .slice(0, limit)
          .map(([, , body]) => body);
      const records = bodies('record').map((record) => ({ ...JSON.parse(record), paper }));
      return [
        paper,
        {
          records,
          references: bodies('reference', maxReferences).map(unpackReference),
          listed: bodies('line').map((line) => unpackReference(line).identifiers),
        },
      ];
    }),
  );
}
