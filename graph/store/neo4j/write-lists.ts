/** Reading lists as sections and lines. A line keeps the ids of the papers it means, so that it can name them when they come. */
import { isDeepStrictEqual } from 'node:util';
import { int } from 'neo4j-driver';
import { groupBy } from '../../model/group-by.ts';
import { entryKinds, entryStatuses, type LinkRole, linkRoles } from '../../model/reading-list.ts';
import { shorten } from '../../model/shorten.ts';
import type { ChangedLine, ListContents, ListLine } from '../graph-store.ts';
import { asStored, number, oneOf, type Properties, text, texts } from './properties.ts';
import type { Writing } from './writing.ts';

/** A list with its lines in order; `lines` as `decodeLine` takes them. */
export const readList = `MATCH (l:ReadingList {id: $id})
  RETURN l {.id, .title, .url} AS list, COLLECT {
    MATCH (l)-[:HAS_SECTION]->(s:Section)-[h:HAS_LINE]->(line:Line)
    RETURN {section: s.path, line: properties(line),
      links: [(line)-[k:LINKS_TO]->(to:Link) | {order: k.order, url: to.url, role: k.role, text: k.text}]}
    ORDER BY h.order } AS lines`;

const cypher = {
  remove: `UNWIND $rows AS id MATCH (l:ReadingList {id: id})
    OPTIONAL MATCH (l)-[:HAS_SECTION]->(s:Section)
    OPTIONAL MATCH (s)-[:HAS_LINE]->(line:Line)
    DETACH DELETE l, s, line`,
  removeUnusedLinks: 'MATCH (k:Link) WHERE NOT EXISTS { (k)<-[:LINKS_TO]-() } DETACH DELETE k',
  create: 'CREATE (l:ReadingList) SET l = $list',
  createLines: `UNWIND $rows AS row MATCH (l:ReadingList {id: $id})
    CREATE (l)-[:HAS_SECTION {order: row.order}]->(s:Section {title: row.title, path: row.path})
    WITH s, row UNWIND row.lines AS one
    CREATE (s)-[:HAS_LINE {order: one.order}]->(line:Line) SET line = one.properties`,
  link: `UNWIND $rows AS row
    MATCH (:ReadingList {id: $id})-[:HAS_SECTION]->()-[h:HAS_LINE {order: row.order}]->(line:Line)
    MERGE (to:Link {url: row.url})
    CREATE (line)-[:LINKS_TO {order: row.place, role: row.role, text: row.text}]->(to)`,
  nest: `MATCH (l:ReadingList {id: $id})-[:HAS_SECTION]->()-[h:HAS_LINE]->(line:Line) WHERE line.parent IS NOT NULL
    MATCH (l)-[:HAS_SECTION]->()-[above:HAS_LINE]->(parent:Line {key: line.parent}) WHERE above.order < h.order
    WITH line, parent ORDER BY above.order DESC
    WITH line, head(collect(parent)) AS parent
    CREATE (line)-[:UNDER]->(parent)`,
  replaceLines: `UNWIND $rows AS row
    MATCH (:ReadingList {id: row.list})-[:HAS_SECTION]->()-[:HAS_LINE {order: row.order}]->(line:Line)
    SET line += row.properties
    FOREACH (names IN [(line)-[n:NAMES]->() | n] | DELETE names)
    WITH line UNWIND line.papers AS id
    MATCH (p:Paper {id: id}) MERGE (line)-[:NAMES]->(p)`,
  name: `MATCH (line:Line) UNWIND line.papers AS id
    WITH line, id WHERE id IN $rows
    MATCH (p:Paper {id: id}) MERGE (line)-[:NAMES]->(p)`,
};

export async function removeLists(writing: Writing, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  await writing.each(cypher.remove, ids);
  await writing.run(cypher.removeUnusedLinks);
}

/** A list is replaced whole; one that is there just so is left alone. */
export async function writeLists(writing: Writing, lists: readonly ListContents[]): Promise<void> {
  for (const contents of lists) {
    const { id } = contents.list;
    const [row] = await writing.run(readList, { id });
    if (row !== undefined && isDeepStrictEqual(decodeList(row.toObject()), asStored(contents))) continue;
    await removeLists(writing, row === undefined ? [] : [id]);
    await createList(writing, contents);
    await nameInLines(
      writing,
      contents.entries.flatMap(({ papers }) => papers),
    );
  }
}

export async function writeLines(writing: Writing, lines: readonly ChangedLine[]): Promise<void> {
  const rows = lines.map(({ list, position, line }) => ({
    list,
    order: int(position),
    properties: lineProperties(line),
  }));
  await writing.each(cypher.replaceLines, rows);
}

/** Draws which lines name these papers, as far as the papers exist. */
export async function nameInLines(writing: Writing, papers: readonly string[]): Promise<void> {
  await writing.each(cypher.name, [...new Set(papers)]);
}

async function createList(writing: Writing, contents: ListContents): Promise<void> {
  const { list, entries } = contents;
  await writing.run(cypher.create, { list });
  await writing.run(cypher.createLines, { id: list.id, rows: sectionsOf(contents) });
  const links = entries.flatMap((line, order) =>
    line.links.map((link, place) => ({ ...link, order: int(order), place: int(place) })),
  );
  if (links.length > 0) await writing.run(cypher.link, { id: list.id, rows: links });
  if (entries.some(({ parent }) => parent !== undefined)) await writing.run(cypher.nest, { id: list.id });
}

/** Sections in the order of their first lines. */
export function sectionsOf({ list, entries }: ListContents) {
  const sections = groupBy(entries.entries(), ([, { section }]) => JSON.stringify(section));
  return [...sections.values()].map((placed, order) => {
    const path = placed[0]![1].section;
    const lines = placed.map(([place, line]) => ({ order: int(place), properties: lineProperties(line) }));
    return { path, lines, order: int(order), title: path.at(-1) ?? list.title };
  });
}

/** The place of the line under which a line stands: the last one before it that has the key; as `cypher.nest` draws it. */
export function parentOf(entries: readonly ListLine[], at: number): number | null {
  const { parent } = entries[at]!;
  const place = parent === undefined ? -1 : entries.slice(0, at).findLastIndex(({ key }) => key === parent);
  return place < 0 ? null : place;
}

function lineProperties({ section: _, links: __, prose, ...line }: ListLine): Properties {
  return { ...line, name: shorten(line.text, 40), note: prose, line: int(line.line), order: int(line.order) };
}

export function decodeList(row: Properties): ListContents {
  const list = row.list as Properties;
  return {
    list: { id: text(list.id) ?? '', title: text(list.title) ?? '', url: text(list.url) },
    entries: (row.lines as Properties[]).map(decodeLine),
  };
}

export function decodeLine({ section, line: node, links }: Properties): ListLine {
  const line = node as Properties;
  const parent = text(line.parent);
  return {
    key: text(line.key) ?? '',
    line: number(line.line) ?? 0,
    order: number(line.order) ?? 0,
    section: texts(section),
    ...(parent === null ? {} : { parent }),
    text: text(line.text) ?? '',
    prose: text(line.note),
    kind: oneOf(entryKinds, line.kind) ?? 'other',
    kindReason: text(line.kindReason) ?? '',
    links: (links as Properties[])
      .sort((a, b) => (number(a.order) ?? 0) - (number(b.order) ?? 0))
      .map((link) => ({
        url: text(link.url) ?? '',
        role: oneOf<LinkRole>(linkRoles, link.role) ?? 'other',
        text: text(link.text) ?? '',
      })),
    status: oneOf(entryStatuses, line.status) ?? 'unresolved',
    decidedBy: line.decidedBy === 'person' ? 'person' : 'rule',
    confidence: number(line.confidence),
    papers: texts(line.papers),
  };
}
