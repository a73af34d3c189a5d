/**
 * Authors in the graph. Who is one person follows from all papers on which a name has the same key (`authors.ts`), so those are looked at
 * again whenever one of them comes, changes or goes. While a graph is filled nobody looks: its authors are drawn once, at the end.
 */
import { isDeepStrictEqual } from 'node:util';
import { int, type Record as Row } from 'neo4j-driver';
import { chunks } from '../../model/arrays.ts';
import { withoutOthers } from '../../model/name-parts.ts';
import type { StoredPaper } from '../../model/paper.ts';
import { authorKey, partsOf } from '../../names/author-names.ts';
import { type Author, type Authorship, authorshipsOf, authorsOf } from '../../names/authors.ts';
import type { Asking } from './connection.ts';
import { number, type Properties, text, texts } from './properties.ts';
import { chunkSize, type Writing } from './writing.ts';

const cypher = {
  release: `UNWIND $rows AS id MATCH (:Paper {id: id})<-[r:AUTHORED]-(a:Author)
    DELETE r RETURN DISTINCT a.key AS key`,
  stored: `UNWIND $rows AS key MATCH (a:Author {key: key})
    RETURN key, a.name AS name, a.names AS names,
      [(a)-[r:AUTHORED]->(p:Paper) | {id: p.id, position: r.position, team: p.authors}] AS papers`,
  remove: 'UNWIND $rows AS row MATCH (a:Author {key: row.key, name: row.name}) DETACH DELETE a',
  part: `UNWIND $rows AS row MATCH (a:Author {key: row.key, name: row.name})-[r:AUTHORED]->(p:Paper)
    WHERE p.id IN row.papers DELETE r`,
  write: `UNWIND $rows AS row
    MERGE (a:Author {key: row.key, name: row.name}) SET a.names = row.names
    WITH a, row UNWIND row.papers AS one MATCH (p:Paper {id: one.id})
    CREATE (a)-[:AUTHORED {position: one.position}]->(p)`,
};

/** Takes papers from their authors. @returns the authors' keys, for `drawAuthors` */
export async function releaseAuthors(writing: Writing, papers: readonly string[]): Promise<string[]> {
  return (await writing.each(cypher.release, papers)).map((row) => row.get('key'));
}

/** Gives papers that have no authors yet theirs. Authors with the keys `released` are looked at again. */
export async function drawAuthors(
  writing: Writing,
  papers: readonly Pick<StoredPaper, 'id' | 'authors'>[],
  released: readonly string[],
): Promise<void> {
  const fresh = papers.flatMap(authorshipsOf);
  const keys = new Set([...released, ...fresh.map(({ name }) => authorKey(partsOf(name)))]);
  const found = (await writing.each(cypher.stored, [...keys])).map((row) => decodeAuthor(row.toObject()));
  const stored = new Map(found.map((author) => [idOf(author), author]));
  const wanted = authorsOf([...fresh, ...found.flatMap(({ written }) => written)]);
  const authors = new Map(wanted.map((author) => [idOf(author), author]));
  const gone = found.filter((author) => !authors.has(idOf(author)));
  await writing.each(
    cypher.remove,
    gone.map(({ key, name }) => ({ key, name })),
  );
  const parted = found.flatMap((author) => {
    const left = without(author.written, authors.get(idOf(author))?.written ?? author.written);
    return left.length === 0 ? [] : [{ key: author.key, name: author.name, papers: left.map(({ paper }) => paper) }];
  });
  await writing.each(cypher.part, parted);
  const changed = wanted.flatMap((author) => {
    const before = stored.get(idOf(author));
    const written = without(author.written, before?.written ?? []);
    return written.length === 0 && isDeepStrictEqual(before?.names, author.names) ? [] : [{ ...author, written }];
  });
  await writing.each(cypher.write, changed.map(authorRow));
}

/** Draws all authors of a graph that has none, in transactions of their own: the server's memory does not hold those of a large one. */
export async function drawAllAuthors(connection: Asking, papers: AsyncIterable<readonly Row[]>): Promise<void> {
  const authorships: Authorship[] = [];
  for await (const rows of papers) {
    for (const row of rows) {
      const names = texts(row.get('authors'));
      authorships.push(...authorshipsOf({ id: row.get('id'), authors: names.map((name) => ({ name })) }));
    }
  }
  for (const rows of chunks(authorsOf(authorships).map(authorRow), chunkSize)) {
    await connection.write((transaction) => transaction.run(cypher.write, { rows }));
  }
}

function authorRow({ key, name, names, written }: Author): Properties {
  const papers = written.map(({ paper, position }) => ({ id: paper, position: int(position) }));
  return { ...authorProperties({ key, name, names }), papers };
}

/** Other spellings, where there are any. */
export function authorProperties({ key, name, names }: Pick<Author, 'key' | 'name' | 'names'>): Properties {
  return { key, name, names: names.length === 1 ? null : names };
}

function decodeAuthor({ key, name, names, papers }: Properties): Author {
  const written = (papers as Properties[]).flatMap(({ id, position, team }): Authorship[] => {
    const printed = texts(team).map(withoutOthers);
    const place = number(position);
    const own = place === null ? undefined : printed[place - 1];
    return own === undefined ? [] : [{ paper: text(id) ?? '', position: place!, name: own, team: printed }];
  });
  return {
    key: text(key) ?? '',
    name: text(name) ?? '',
    names: Array.isArray(names) ? texts(names) : texts([name]),
    written,
  };
}

function idOf({ key, name }: Pick<Author, 'key' | 'name'>): string {
  return `${key}\n${name}`;
}

function without(written: readonly Authorship[], others: readonly Authorship[]): Authorship[] {
  const known = new Set(others.map(({ paper, position }) => `${position} ${paper}`));
  return written.filter(({ paper, position }) => !known.has(`${position} ${paper}`));
}
