/** Reads a graph of version 0.1 (schema 1). */
import type { Record as Found } from 'neo4j-driver';
import type { Row } from '../../sqlite/rows-as-bytes.ts';
import type { FormerRows } from '../former-graph.ts';
import type { Asking } from './connection.ts';
import type { Properties } from './properties.ts';

const cited = ['title', 'year', 'venue'];
const described = [
  ...cited,
  'shortNames',
  'publishedOn',
  'type',
  'abstract',
  'url',
  'referencesStatus',
  'reportedReferenceCount',
];
const paperFields = ['id', 'status', ...described];
const recordFields = ['key', 'source', 'paper', 'provenance', ...described];
const referenceFields = ['record', 'order', 'raw', 'paper', ...cited];
const listFields = ['id', 'title', 'url', 'origin', 'text', 'fingerprint'];
const jobFields = ['id', 'kind', 'status', 'startedAt', 'finishedAt', 'detail'];

export async function* formerRows(connection: Asking): AsyncGenerator<FormerRows> {
  const citations = '[(n)-[c:CITES]->(p:Paper) WHERE p.contentHash IS NOT NULL | [id(n), id(p), c.sources]]';
  for await (const page of pages(connection, 'Paper', 'id', citations)) {
    yield ['papers', page.map((row) => [row.get('number'), row.get('key')])];
    yield ['paper_bodies', page.map((row) => [row.get('number'), workBody(row.get('node'), paperFields)])];
    const links = page.flatMap((row): [number, number, unknown][] => row.get('extra'));
    yield ['citations', links.map(([from, to, sources]) => [from, to, JSON.stringify(sources)])];
  }
  for await (const page of pages(connection, 'Record', 'key'))
    yield [
      'records',
      page.map((row) => [row.get('key'), row.get('node').paper, workBody(row.get('node'), recordFields)]),
    ];
  for await (const page of pages(connection, 'Reference', 'key'))
    yield [
      'reference_strings',
      page.map((row) => [row.get('node').record, workBody(row.get('node'), referenceFields)]),
    ];
  const entries = 'COLLECT { MATCH (e:Entry {list: n.id}) RETURN [e.list, e.place, e.row] }';
  for await (const page of pages(connection, 'ReadingList', 'id', entries)) {
    yield ['lists', page.map((row) => [body(row.get('node'), listFields)])];
    yield ['entries', page.flatMap((row): Row[] => row.get('extra'))];
  }
  for await (const page of pages(connection, 'Job', 'id'))
    yield ['jobs', page.map((row) => [row.get('key'), row.get('node').kind, body(row.get('node'), jobFields)])];
  const decisions = await connection.read('MATCH (d:Decision) WHERE d.json IS NOT NULL RETURN d.list, d.json');
  yield ['decisions', decisions.map((row) => [row.get(0), JSON.stringify(row.get(1))])];
}

/** The nodes that Stemma wrote, by a unique property, each with the value of the expression `extra`. */
async function* pages(connection: Asking, label: string, key: string, extra = 'null'): AsyncGenerator<Found[]> {
  const statement = `MATCH (n:${label}) WHERE n.${key} > $after AND n.contentHash IS NOT NULL
    WITH n ORDER BY n.${key} LIMIT 2000
    RETURN id(n) AS number, n.${key} AS key, properties(n) AS node, ${extra} AS extra`;
  const read = (after: string) => connection.read(statement, { after });
  for (let page = await read(''); page.length > 0; page = await read(page.at(-1)!.get('key'))) yield page;
}

/** Neo4j stores no nulls: a missing field is null, except for the optional ones. */
function body(node: Properties, fields: readonly string[], decoded: Properties = {}): string {
  const { retracted, format, titleGiven } = node;
  const values = Object.fromEntries(fields.map((name) => [name, node[name] ?? null]));
  return JSON.stringify({ ...values, retracted, format, titleGiven, ...decoded });
}

function workBody(node: Properties, fields: readonly string[]): string {
  const { authorNames = [], authorOrcids = [], identifiers = [] } = node as Record<string, string[] | undefined>;
  return body(node, fields, {
    authors: authorNames.map((name, at) => ({ name, orcid: authorOrcids[at] || undefined })),
    identifiers: Object.fromEntries(identifiers.map((key) => key.split(/:(.*)/s))),
  });
}

/** For each label, a property that version 0.1 gave all its nodes. It wrote none with the last three labels. */
const marks = {
  Paper: 'contentHash',
  Record: 'contentHash',
  Reference: 'contentHash',
  ReadingList: 'contentHash',
  Job: 'contentHash',
  Section: 'key',
  Entry: 'row',
  Decision: 'json',
  Alias: 'alias',
  Author: 'id',
  Venue: 'id',
  System: 'id',
  Identifier: 'contentHash',
  Line: 'contentHash',
  Link: 'contentHash',
};
export const formerLabels: readonly string[] = Object.keys(marks);

const types = ['CITES', 'AUTHORED', 'PUBLISHED_IN', 'DESCRIBES', 'HAS_SECTION', 'HAS_ENTRY', 'LISTS', 'STATED'];
const encodedFields = ['authorNames', 'authorOrcids', 'identifiers', 'retracted', 'searchText', 'contentHash'];
const paperProperties = [...paperFields, ...encodedFields, 'doi', 'arxiv', 'openalex', 's2', 'dblp'];

/** Names the kinds of things that users added to the graph. A library has no place for them. */
export async function formerAdditions(connection: Asking): Promise<string[]> {
  const rows = await connection.read(
    `MATCH (n) UNWIND labels(n) AS label WITH n, label WHERE label IN $labels AND n[$marks[label]] IS NULL
       RETURN ':' + label + ' nodes' AS what
     UNION MATCH (a)-[r]->(b) WHERE (NOT type(r) IN $types OR (r:CITES AND r.sources IS NULL))
       AND any(label IN labels(a) + labels(b) WHERE label IN $labels) RETURN ':' + type(r) + ' relationships' AS what
     UNION MATCH (p:Paper) UNWIND [key IN keys(p) WHERE NOT key IN $paperProperties] AS key RETURN 'property ' + key AS what
     UNION MATCH (p:Paper) UNWIND [label IN labels(p) WHERE NOT label IN ['Paper', 'Stub']] AS label RETURN 'label :' + label AS what`,
    { marks, labels: formerLabels, types, paperProperties },
  );
  return rows.map((row): string => row.get('what')).sort();
}
