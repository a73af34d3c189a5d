/** Systems and what they come from. A system keeps the ids it refers to, so that it can be linked when their papers come. */
import { isDeepStrictEqual } from 'node:util';
import { distinctBy } from '../../model/arrays.ts';
import type { System, SystemLink, SystemOrigin } from '../../model/system.ts';
import { asStored, number, oneOf, type Properties, text, texts, whole } from './properties.ts';
import type { Writing } from './writing.ts';

export const readSystems = 'MATCH (s:System) WHERE s.id IS NOT NULL RETURN properties(s) AS system ORDER BY s.id';

const cypher = {
  remove: 'MATCH (s:System) DETACH DELETE s',
  create: 'UNWIND $rows AS row CREATE (s:System) SET s = row',
  buildOnSystems: `MATCH (s:System) UNWIND range(0, size(coalesce(s.from, [])) - 1) AS at
    MATCH (older:System {id: s.from[at]})
    CREATE (s)-[:BUILT_ON {how: s.how[at], takes: s.takes[at], source: s.sources[at]}]->(older)`,
  buildOnPapers: `MATCH (s:System) UNWIND range(0, size(coalesce(s.from, [])) - 1) AS at
    WITH s, at WHERE s.from[at] IN $rows
    MATCH (p:Paper {id: s.from[at]})
    MERGE (s)-[b:BUILT_ON {how: s.how[at], source: s.sources[at]}]->(p) SET b.takes = s.takes[at]`,
  describe: `MATCH (s:System) WHERE s.paper IN $rows
    MATCH (p:Paper {id: s.paper}) MERGE (s)-[:DESCRIBED_IN]->(p)`,
};

const links: readonly SystemLink[] = ['implements', 'built-on', 'inspired-by', 'successor-of', 'uses'];
const sides = ['available', 'consistent', 'tunable'] as const;

/** All systems are replaced. */
export async function writeSystems(writing: Writing, systems: readonly System[]): Promise<void> {
  const latest = distinctBy(systems, ({ id }) => id);
  const wanted = latest.sort((a, b) => (a.id < b.id ? -1 : 1));
  const stored = (await writing.run(readSystems)).map((row) => decodeSystem(row.get('system')));
  if (isDeepStrictEqual(stored, asStored(wanted))) return;
  await writing.run(cypher.remove);
  await writing.each(cypher.create, wanted.map(systemProperties));
  await writing.run(cypher.buildOnSystems);
  await linkSystems(
    writing,
    wanted.flatMap(({ paper, from }) => [paper ?? '', ...from.map(({ to }) => to)]),
  );
}

/** Draws which systems refer to these papers, as far as the papers exist. */
export async function linkSystems(writing: Writing, papers: readonly string[]): Promise<void> {
  const ids = [...new Set(papers)];
  await writing.each(cypher.buildOnPapers, ids);
  await writing.each(cypher.describe, ids);
}

export function systemProperties({ from, partition, year, ...system }: System): Properties {
  return {
    ...system,
    year: whole(year),
    from: from.map(({ to }) => to),
    how: from.map(({ how }) => how),
    takes: from.map(({ what }) => what),
    sources: from.map(({ source }) => source),
    partitionSide: partition?.side,
    partitionOf: partition?.of,
    partitionWhy: partition?.why,
    partitionSource: partition?.source,
  };
}

export function decodeSystem(node: Properties): System {
  const paper = text(node.paper);
  const [how, takes, sources] = [texts(node.how), texts(node.takes), texts(node.sources)];
  const side = oneOf(sides, node.partitionSide);
  return {
    id: text(node.id) ?? '',
    name: text(node.name) ?? '',
    aliases: texts(node.aliases),
    year: number(node.year),
    kind: text(node.kind) ?? '',
    what: text(node.what) ?? '',
    url: text(node.url),
    ...(paper === null ? {} : { paper }),
    from: texts(node.from).map(
      (to, at): SystemOrigin => ({
        to,
        how: oneOf(links, how[at]) ?? 'built-on',
        what: takes[at] ?? '',
        source: sources[at] ?? '',
      }),
    ),
    ...(side === null
      ? {}
      : {
          partition: {
            of: text(node.partitionOf) ?? '',
            side,
            why: text(node.partitionWhy) ?? '',
            source: text(node.partitionSource) ?? '',
          },
        }),
  };
}
