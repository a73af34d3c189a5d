/** Writing papers, the names that lead to them, and moves from one id to another. */
import { isDeepStrictEqual } from 'node:util';
import { StemmaError } from '../../model/errors.ts';
import { addTo } from '../../model/group-by.ts';
import type { Alias, StoredPaper } from '../../model/paper.ts';
import { venueName } from '../../names/venue-names.ts';
import type { ChangeCounts, GraphChanges } from '../graph-store.ts';
import { decodePaper, paperProperties } from './paper-properties.ts';
import { asStored, type Properties } from './properties.ts';
import { drawAuthors, releaseAuthors } from './write-authors.ts';
import { moveCitations } from './write-citations.ts';
import type { Writing } from './writing.ts';

const cypher = {
  stored: `UNWIND $rows AS id
    OPTIONAL MATCH (p:Paper {id: id}) OPTIONAL MATCH (i:Identifier {id: id})
    WITH id, p, i WHERE p IS NOT NULL OR i IS NOT NULL
    RETURN id, properties(p) AS paper, i IS NOT NULL AS isName`,
  create: 'UNWIND $rows AS row CREATE (p:Paper) SET p = row',
  replace: 'UNWIND $rows AS row MATCH (p:Paper {id: row.id}) SET p = row',
  publish: `UNWIND $rows AS row
    MERGE (v:Venue {name: row.venue})
    WITH v, row UNWIND row.papers AS id MATCH (p:Paper {id: id})
    CREATE (p)-[:PUBLISHED_IN]->(v)`,
  leaveVenues: `UNWIND $rows AS id MATCH (:Paper {id: id})-[r:PUBLISHED_IN]->(v:Venue)
    DELETE r WITH DISTINCT v WHERE NOT EXISTS { (v)<-[:PUBLISHED_IN]-() }
    DETACH DELETE v`,
  /** Remove the id first: if this transaction renamed the paper, Neo4j's index would still find the deleted node. */
  remove: `UNWIND $rows AS id MATCH (p:Paper {id: id})
    OPTIONAL MATCH (i:Identifier)-[:IDENTIFIES]->(p) DETACH DELETE i
    WITH DISTINCT p REMOVE p.id DETACH DELETE p RETURN count(*) AS removed`,
  rename: 'UNWIND $rows AS row MATCH (p:Paper {id: row.from}) SET p.id = row.to',

  nameStates: `UNWIND $rows AS row
    OPTIONAL MATCH (p:Paper {id: row.paper}) OPTIONAL MATCH (same:Paper {id: row.alias})
    OPTIONAL MATCH (i:Identifier {id: row.alias})
    RETURN row.alias AS alias, row.paper AS paper, p IS NOT NULL AS exists, same IS NOT NULL AS isPaper,
      i IS NOT NULL AS isName, EXISTS { (i)-[:IDENTIFIES]->(p) } AS isThere`,
  /** No condition on `i`: in a graph that grew lately, the server would read the whole index of its ids for each paper. */
  names: `UNWIND $rows AS id MATCH (p:Paper {id: id})<-[:IDENTIFIES]-(i)
    RETURN id, i.id AS name`,
  removeNames: `UNWIND $rows AS id MATCH (i:Identifier {id: id})
    DETACH DELETE i RETURN count(*) AS removed`,
  createNames: `UNWIND $rows AS row MATCH (p:Paper {id: row.paper})
    CREATE (:Identifier {id: row.alias})-[:IDENTIFIES]->(p)`,
};

interface Found {
  readonly id: string;
  readonly paper: Properties | null;
  /** An identifier has this id, of this paper or another. */
  readonly isName: boolean;
}

export interface WrittenPapers extends Omit<ChangeCounts, 'removed'> {
  /** Ids of those that are new. */
  readonly fresh: readonly string[];
}

/** Each row replaces what was there under its id; of several with one id the last counts. */
export async function writePapers(writing: Writing, papers: readonly StoredPaper[]): Promise<WrittenPapers> {
  const latest = new Map(papers.map((paper) => [paper.id, paper]));
  if (latest.has('')) {
    throw new StemmaError('bad-input', `A paper without an id cannot be stored ("${latest.get('')!.title}").`);
  }
  const found = (await writing.each(cypher.stored, [...latest.keys()])).map((row) => row.toObject() as Found);
  const stored = new Map(found.flatMap(({ id, paper }) => (paper === null ? [] : [[id, paper]])));
  // Neo4j Browser shows first what was made first: papers that people know by name.
  const created = [...latest.values()]
    .filter(({ id }) => !stored.has(id))
    .sort((a, b) => Math.sign(b.shortNames.length) - Math.sign(a.shortNames.length));
  const updated = [...latest.values()].filter((paper) => {
    const before = stored.get(paper.id);
    return before !== undefined && !isDeepStrictEqual(decodePaper(before), asStored(paper));
  });
  const fresh = created.map(({ id }) => id);
  const former = updated.map(({ id }) => id);
  const released = await releaseAuthors(writing, former);
  await writing.each(cypher.leaveVenues, former);
  await writing.each(cypher.create, created.map(paperProperties));
  await writing.each(cypher.replace, updated.map(paperProperties));
  const written = [...created, ...updated];
  if (!writing.isFilling) await drawAuthors(writing, written, released);
  await writing.each(cypher.publish, papersByVenue(written));
  // A paper that takes the name of an alias displaces it.
  await writing.each(
    cypher.removeNames,
    found.flatMap(({ id, isName }) => (isName && !stored.has(id) ? [id] : [])),
  );
  await nameThemselves(writing, fresh);
  if (written.length > 0) writing.changed = true;
  return {
    fresh,
    created: created.length,
    updated: updated.length,
    unchanged: latest.size - written.length,
  };
}

function papersByVenue(papers: readonly StoredPaper[]) {
  const venues = new Map<string, string[]>();
  for (const { id, venue: given } of papers) {
    const venue = given === null ? null : venueName(given);
    if (venue !== null) addTo(venues, venue, id);
  }
  return [...venues].map(([venue, members]) => ({ venue, papers: members }));
}

/** Papers with their citations, and the names that lead to them. @returns how many went */
export async function removePapers(writing: Writing, ids: readonly string[]): Promise<number> {
  if (ids.length === 0) return 0;
  const released = await releaseAuthors(writing, ids);
  await writing.each(cypher.leaveVenues, ids);
  const removed = await writing.remove(cypher.remove, ids);
  if (!writing.isFilling) await drawAuthors(writing, [], released);
  return removed;
}

/** Other names of the papers `whole` that are not among those given go. */
export async function writeAliases(
  writing: Writing,
  { whole = [], aliases = [] }: Pick<GraphChanges, 'whole' | 'aliases'>,
): Promise<void> {
  const given = new Map(aliases.map(({ alias, paper }) => [alias, paper]));
  const names = (await writing.each(cypher.names, whole)).map((row) => row.toObject() as { id: string; name: string });
  await writing.remove(
    cypher.removeNames,
    names.flatMap(({ id, name }) => (name === id || given.has(name) ? [] : [name])),
  );
  const rows = [...given].map(([alias, paper]) => ({ alias, paper }));
  const states = (await writing.each(cypher.nameStates, rows)).map((row) => row.toObject() as NameState);
  const impossible = states.find(({ exists, isPaper }) => !exists || isPaper);
  if (impossible !== undefined) throw impossibleAlias(impossible);
  const wanted = states.filter(({ isThere }) => !isThere);
  await writing.each(
    cypher.removeNames,
    wanted.flatMap(({ alias, isName }) => (isName ? [alias] : [])),
  );
  await writing.each(cypher.createNames, wanted);
  if (wanted.length > 0) writing.changed = true;
}

interface NameState extends Alias {
  readonly exists: boolean;
  readonly isPaper: boolean;
  readonly isName: boolean;
  /** Leads to this paper already. */
  readonly isThere: boolean;
}

function impossibleAlias({ alias, paper, exists }: NameState): StemmaError {
  return new StemmaError(
    'bad-input',
    exists
      ? `"${alias}" is the id of a paper and cannot be an alias of "${paper}".`
      : `The alias "${alias}" leads to the paper "${paper}", which does not exist.`,
  );
}

/** An id that people know the paper by is found where its other identifiers are; one made from the title is not. */
async function nameThemselves(writing: Writing, ids: readonly string[]): Promise<void> {
  const telling = ids.filter((id) => !id.startsWith('title:'));
  await writing.each(
    cypher.createNames,
    telling.map((id) => ({ alias: id, paper: id })),
  );
}

/** What `moves` promises in `graph-store.ts`. */
export async function movePapers(writing: Writing, moves: NonNullable<GraphChanges['moves']>): Promise<void> {
  for (const step of independentSteps(moves)) {
    const papers = await writing.existing(step.flatMap(({ from, to }) => [from, to]));
    const known = step.filter(({ from }) => papers.has(from));
    const renamed = known.filter(({ to }) => !papers.has(to));
    const joined = known.filter(({ to }) => papers.has(to));
    await writing.each(
      cypher.removeNames,
      renamed.flatMap(({ from, to }) => [from, to]),
    );
    await writing.each(cypher.rename, renamed);
    await nameThemselves(
      writing,
      renamed.map(({ to }) => to),
    );
    for (const move of joined) await moveCitations(writing, move);
    await removePapers(
      writing,
      joined.map(({ from }) => from),
    );
    if (known.length > 0) writing.changed = true;
  }
}

/** Consecutive moves in which no id comes twice: they can be done at once. */
function independentSteps(moves: NonNullable<GraphChanges['moves']>) {
  const steps: { from: string; to: string }[][] = [];
  let named = new Set<string>();
  for (const move of moves.filter(({ from, to }) => from !== to)) {
    if (steps.length === 0 || named.has(move.from) || named.has(move.to)) {
      steps.push([]);
      named = new Set();
    }
    steps.at(-1)!.push(move);
    named.add(move.from).add(move.to);
  }
  return steps;
}
