/** Whole-graph streams: read in pages, all from one transaction, so that they show one moment of the store. */

import { setImmediate as turn } from 'node:timers/promises';
import type { Citation } from '../../model/citation.ts';
import type { StoredPaper } from '../../model/paper.ts';
import type { Connection } from '../../sqlite/connection.ts';
import { parsedBody } from '../../sqlite/documents.ts';
import { unpackPaper } from '../../sqlite/packed.ts';
import type { TopologyRow } from '../graph-store.ts';
import { type CitationRow, toCitations, withInfluence } from './read-papers.ts';

/** A page of a stream, and the position after which the next one starts. */
interface StreamPage<T, Position> {
  readonly items: readonly T[];
  readonly next: Position | undefined;
}

export interface StreamKind<T, Position> {
  readonly start: Position;
  readonly read: (connection: Connection, after: Position) => StreamPage<T, Position>;
}

/** @param take gives a connection in a transaction; `giveBack` gets it when the stream ends, also when the reader stops early */
export async function* stream<T, Position>(
  { start, read }: StreamKind<T, Position>,
  take: () => Connection,
  giveBack: (connection: Connection) => void,
): AsyncGenerator<readonly T[]> {
  const connection = take();
  try {
    for (let after: Position | undefined = start; after !== undefined; ) {
      const page: StreamPage<T, Position> = read(connection, after);
      if (page.items.length > 0) yield page.items;
      after = page.next;
      await turn(); // lets a server answer others between two batches
    }
  } finally {
    giveBack(connection);
  }
}

const batchSize = 4_000;

export const topologyStream: StreamKind<TopologyRow, number> = {
  start: 0,
  read: (connection, after) => {
    const rows = connection.all<[number, string, number | null, string | null, number, string | null]>(
      `SELECT n, id, year, published_on, stub, (SELECT group_concat(cited) FROM citations WHERE citing = n)
         FROM papers WHERE n > ? ORDER BY n LIMIT ${batchSize}`,
      [after],
    );
    const items = rows.map(([handle, id, year, publishedOn, stub, cited]) => ({
      handle,
      id,
      year,
      publishedOn,
      stub: stub === 1,
      references: cited === null ? [] : cited.split(',').map(Number),
    }));
    return { items, next: rows.length < batchSize ? undefined : rows.at(-1)![0] };
  },
};

export const paperStream: StreamKind<StoredPaper, string> = {
  start: '',
  read: (connection, after) => {
    const rows = connection.all<[string, string]>(
      `SELECT p.id, b.body FROM papers AS p CROSS JOIN paper_bodies AS b ON b.n = p.n
         WHERE p.id > ? ORDER BY p.id LIMIT ${batchSize}`,
      [after],
    );
    const items = rows.flatMap(([id, body]) => {
      const paper = parsedBody(connection, body);
      return paper === undefined ? [] : unpackPaper(id, paper);
    });
    return { items, next: rows.length < batchSize ? undefined : rows.at(-1)![0] };
  },
};

const citingBatch = 500;

/** A page holds all citations of some hundred citing papers: the index gives those in order, a small sort the rest. */
export const citationStream: StreamKind<Citation, string> = {
  start: '',
  read: (connection, after) => {
    const citing = connection.all<[string]>(`SELECT id FROM papers WHERE id > ? ORDER BY id LIMIT ${citingBatch}`, [
      after,
    ]);
    const last = citing.at(-1)?.[0];
    if (last === undefined) return { items: [], next: undefined };
    const rows = connection.all<CitationRow>(
      `SELECT a.id, b.id, s.names, i.body FROM papers AS a CROSS JOIN citations AS c ON c.citing = a.n
         CROSS JOIN papers AS b ON b.n = c.cited CROSS JOIN source_sets AS s ON s.n = c.source_set ${withInfluence}
       WHERE a.id > ? AND a.id <= ? ORDER BY a.id, b.id`,
      [after, last],
    );
    return { items: toCitations(connection, rows), next: citing.length < citingBatch ? undefined : last };
  },
};

export const influenceStream: StreamKind<Citation, readonly [citing: number, cited: number]> = {
  start: [0, 0],
  read: (connection, after) => {
    const rows = connection.all<readonly [...CitationRow, citing: number, cited: number]>(
      `SELECT a.id, b.id, s.names, i.body, i.citing, i.cited FROM citation_influence AS i
         CROSS JOIN citations AS c ON c.citing = i.citing AND c.cited = i.cited
         CROSS JOIN papers AS a ON a.n = i.citing CROSS JOIN papers AS b ON b.n = i.cited
         CROSS JOIN source_sets AS s ON s.n = c.source_set
       WHERE (i.citing, i.cited) > (?, ?) ORDER BY i.citing, i.cited LIMIT ${batchSize}`,
      after,
    );
    const last = rows.at(-1);
    const items = toCitations(
      connection,
      rows.map(([citing, cited, sources, influence]) => [citing, cited, sources, influence]),
    );
    return { items, next: last === undefined || rows.length < batchSize ? undefined : [last[4], last[5]] };
  },
};
