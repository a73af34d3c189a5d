/** Papers that are known under another id now, within a transaction that the caller holds. */

import type { Connection } from '../../sqlite/connection.ts';
import { parsedBody } from '../../sqlite/documents.ts';
import { packPaper, unpackPaper } from '../../sqlite/packed.ts';
import type { GraphChanges } from '../graph-store.ts';
import { type CitationRow, toCitations, withInfluence } from './read-papers.ts';
import { removeCitationsOf, writeCitations } from './write-citations.ts';
import { deletePapers, paperNumbers } from './write-papers.ts';

/** @returns how many moved */
export function movePapers(connection: Connection, moves: NonNullable<GraphChanges['moves']>): number {
  let moved = 0;
  for (const { from, to } of moves) {
    const numbers = paperNumbers(connection, [from, to]);
    const former = numbers.get(from);
    if (former === undefined || from === to) continue;
    if (numbers.has(to)) joinPapers(connection, { from, to, former });
    else {
      connection.run('DELETE FROM aliases WHERE alias = ?', [to]);
      connection.run('UPDATE papers SET id = ? WHERE n = ?', [to, former]);
      const [text] = connection.get<[string]>('SELECT body FROM paper_bodies WHERE n = ?', [former])!;
      const body = parsedBody(connection, text);
      const renamed = body === undefined ? text : packPaper({ ...unpackPaper(from, body), id: to });
      connection.run('UPDATE paper_bodies SET body = ? WHERE n = ?', [renamed, former]);
    }
    moved++;
  }
  return moved;
}

/** The citations of `from` in both directions go over to `to`, each with the sources of both. */
function joinPapers(
  connection: Connection,
  { from, to, former }: { readonly from: string; readonly to: string; readonly former: number },
): void {
  const renamed = (id: string) => (id === from ? to : id);
  const moved = citationsOf(connection, from)
    .map((citation) => ({ ...citation, citing: renamed(citation.citing), cited: renamed(citation.cited) }))
    .filter(({ citing, cited }) => citing !== cited);
  const known = new Map(citationsOf(connection, to).map((citation) => [pairKey(citation), citation]));
  removeCitationsOf(connection, [former]);
  deletePapers(connection, [former]);
  const united = moved.map((citation) => {
    const other = known.get(pairKey(citation));
    const sources = [...new Set([...citation.sources, ...(other?.sources ?? [])])].sort();
    return { ...citation, ...other, sources };
  });
  writeCitations(connection, united);
}

function citationsOf(connection: Connection, id: string) {
  const rows = connection.all<CitationRow>(
    `WITH paper AS (SELECT n FROM papers WHERE id = ?), ends AS (
       SELECT citing, cited, source_set FROM citations WHERE citing = (SELECT n FROM paper)
       UNION SELECT citing, cited, source_set FROM citations WHERE cited = (SELECT n FROM paper))
     SELECT a.id, b.id, s.names, i.body FROM ends AS c CROSS JOIN papers AS a ON a.n = c.citing
       CROSS JOIN papers AS b ON b.n = c.cited CROSS JOIN source_sets AS s ON s.n = c.source_set ${withInfluence}`,
    [id],
  );
  return toCitations(connection, rows);
}

function pairKey({ citing, cited }: { readonly citing: string; readonly cited: string }): string {
  return `${citing}\n${cited}`;
}
