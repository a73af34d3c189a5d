/** Writing citations. What a paper cites is compared with what is stored, so that only differences are written. */
import { isDeepStrictEqual } from 'node:util';
import type { Citation } from '../../model/citation.ts';
import { StemmaError } from '../../model/errors.ts';
import { groupBy } from '../../model/group-by.ts';
import type { ChangeCounts } from '../graph-store.ts';
import { asStored, citationProperties, decodeCitation } from './properties.ts';
import type { Writing } from './writing.ts';

const cypher = {
  stored: `UNWIND $rows AS id MATCH (p:Paper {id: id})
    RETURN id, [(p)-[c:CITES]->(q:Paper) | [q.id, properties(c)]] AS references`,
  citing: `MATCH (p:Paper {id: $id})
    RETURN [(q:Paper)-[c:CITES]->(p) | [q.id, properties(c)]] AS citations`,
  create: `UNWIND $rows AS row MATCH (a:Paper {id: row.citing})
    UNWIND row.cited AS one MATCH (b:Paper {id: one.id})
    CREATE (a)-[c:CITES]->(b) SET c = one.properties RETURN count(*) AS created`,
  replace: `UNWIND $rows AS row MATCH (a:Paper {id: row.citing})
    UNWIND row.cited AS one MATCH (a)-[c:CITES]->(:Paper {id: one.id}) SET c = one.properties`,
  remove: `UNWIND $rows AS row MATCH (a:Paper {id: row.citing})
    MATCH (a)-[c:CITES]->(b:Paper) WHERE b.id IN row.cited
    DELETE c RETURN count(*) AS removed`,
  removeOf: `UNWIND $rows AS id MATCH (:Paper {id: id})-[c:CITES]-(:Paper)
    WITH DISTINCT c DELETE c RETURN count(*) AS removed`,
};

/** By citing paper, then cited paper. */
type Citations = Map<string, Map<string, Citation>>;

/**
 * Sources and influence replace the former ones. All other citations of the papers `whole` go.
 * @throws StemmaError `bad-input` naming the first paper that does not exist
 */
export async function writeCitations(
  writing: Writing,
  given: readonly Citation[],
  whole: readonly string[] = [],
): Promise<ChangeCounts> {
  const wanted: Citations = new Map(whole.map((id) => [id, new Map()]));
  for (const citation of given) put(wanted, citation);
  const stored = await storedCitations(writing, [...wanted.keys()]);
  const complete = new Set(whole);
  const created: Citation[] = [];
  const updated: Citation[] = [];
  const gone: { citing: string; cited: string[] }[] = [];
  let unchanged = 0;
  for (const [citing, references] of wanted) {
    const before = stored.get(citing) ?? new Map<string, Citation>();
    for (const citation of references.values()) {
      const known = before.get(citation.cited);
      if (known === undefined) created.push(citation);
      else if (isDeepStrictEqual(known, asStored(citation))) unchanged++;
      else updated.push(citation);
    }
    const others = complete.has(citing) ? [...before.keys()].filter((cited) => !references.has(cited)) : [];
    if (others.length > 0) gone.push({ citing, cited: others });
  }
  const removed = await writing.remove(cypher.remove, gone);
  const drawn = (await writing.each(cypher.create, byCiting(created))).map((row): number => row.get('created'));
  if (drawn.reduce((sum, count) => sum + count, 0) < created.length) await refuseMissing(writing, given);
  await writing.each(cypher.replace, byCiting(updated));
  if (created.length + updated.length > 0) writing.changed = true;
  return { created: created.length, updated: updated.length, removed, unchanged };
}

/** All citations of the papers, in both directions. @returns how many went */
export function removeCitationsOf(writing: Writing, papers: readonly string[]): Promise<number> {
  return writing.remove(cypher.removeOf, [...new Set(papers)]);
}

/** Both papers exist. A citation that both had keeps the sources of both; one from `to` to itself is left out. */
export async function moveCitations(
  writing: Writing,
  { from, to }: { readonly from: string; readonly to: string },
): Promise<void> {
  const renamed = (id: string) => (id === from ? to : id);
  const known: Citations = new Map();
  for (const citation of await citationsOf(writing, to)) put(known, citation);
  const moved = (await citationsOf(writing, from)).flatMap((one) => {
    const citation = { ...one, citing: renamed(one.citing), cited: renamed(one.cited) };
    if (citation.citing === citation.cited) return [];
    const other = known.get(citation.citing)?.get(citation.cited);
    return [{ ...citation, ...other, sources: [...new Set([...one.sources, ...(other?.sources ?? [])])].sort() }];
  });
  await writeCitations(writing, moved);
}

async function citationsOf(writing: Writing, id: string): Promise<Citation[]> {
  const references = [...((await storedCitations(writing, [id])).get(id)?.values() ?? [])];
  const [row] = await writing.run(cypher.citing, { id });
  const citations = (row?.get('citations') ?? []) as [string, object][];
  return [...references, ...citations.map(([citing, properties]) => decodeCitation(citing, id, { ...properties }))];
}

async function storedCitations(writing: Writing, papers: readonly string[]): Promise<Citations> {
  const stored: Citations = new Map();
  for (const row of await writing.each(cypher.stored, papers)) {
    const citing: string = row.get('id');
    for (const [cited, properties] of row.get('references')) put(stored, decodeCitation(citing, cited, properties));
  }
  return stored;
}

function put(citations: Citations, citation: Citation): void {
  const references = citations.get(citation.citing);
  if (references === undefined) citations.set(citation.citing, new Map([[citation.cited, citation]]));
  else references.set(citation.cited, citation);
}

function byCiting(citations: readonly Citation[]) {
  return [...groupBy(citations, ({ citing }) => citing)].map(([citing, own]) => ({
    citing,
    cited: own.map((citation) => ({ id: citation.cited, properties: citationProperties(citation) })),
  }));
}

async function refuseMissing(writing: Writing, citations: readonly Citation[]): Promise<void> {
  const ends = new Set(citations.flatMap(({ citing, cited }) => [citing, cited]));
  const papers = await writing.existing(ends);
  if (papers.size === ends.size) return;
  for (const { citing, cited } of citations) {
    const missing = [citing, cited].find((id) => !papers.has(id));
    if (missing === undefined) continue;
    throw new StemmaError('bad-input', `"${citing}" cites "${cited}", but there is no paper "${missing}".`, {
      hint: 'Both papers of a citation must be stored before it or with it.',
    });
  }
}
