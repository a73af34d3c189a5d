/** The Cypher of every question, by name. Papers that people made without an id are passed over. */

// A degree, which the server keeps: no citation is read for it.
const counts = 'COUNT { (p)-[:CITES]->() } AS references, COUNT { (p)<-[:CITES]-() } AS citations';

/**
 * Not `IS NOT NULL`, which an index can answer: for a plan made while the graph was small, the server reads that whole index for each
 * paper, where it should follow its citations.
 */
const hasId = (node: string) => `coalesce(${node}.id, '') <> ''`;

const paperBehind = `UNWIND $ids AS id
  OPTIONAL MATCH (own:Paper {id: id})
  OPTIONAL MATCH (:Identifier {id: id})-[:IDENTIFIES]->(other:Paper)
  WITH id, coalesce(own, other) AS p WHERE p.id IS NOT NULL`;

/** One row a citing paper. */
function citationsWhere(condition: string): string {
  return `MATCH (a:Paper) WHERE a.id > $after
    WITH a ORDER BY a.id LIMIT $limit
    RETURN a.id AS citing, COLLECT {
      MATCH (a)-[c:CITES]->(b:Paper) WHERE ${condition} AND ${hasId('b')}
      RETURN [b.id, properties(c)] ORDER BY b.id
    } AS cited`;
}

function notable(arrow: string): string {
  return `MATCH (:Paper {id: $paper})${arrow}(n:Paper) WHERE ${hasId('n')}
    WITH c, n ORDER BY c.how IS NULL, coalesce(c.mentions, 1) DESC, COUNT { (n)<-[:CITES]-() } DESC, n.id LIMIT $limit
    RETURN startNode(c).id AS citing, endNode(c).id AS cited, properties(c) AS citation`;
}

export const cypher = {
  state: 'MATCH (s:Stemma) RETURN s.version AS version, s.library AS library, s.change AS change',
  isEmpty: 'RETURN NOT EXISTS { MATCH (n) WHERE NOT n:Stemma } AS isEmpty',
  forgetOrigin:
    'MATCH (s:Stemma) REMOVE s.library, s.change, s.changedUpTo SET s.version = s.version + toInteger($steps)',
  stats: `RETURN COUNT { (:Paper) } AS papers, COUNT { (:Paper {status: 'stub'}) } AS stubs,
    COUNT { ()-[:CITES]->() } AS citations, COUNT { (:ReadingList) } AS lists`,
  size: 'RETURN COUNT { (:Paper) } AS papers, COUNT { ()-[:CITES]->() } AS citations',
  sources: `MATCH ()-[c:CITES]->() UNWIND c.sources AS source
    RETURN source, count(*) AS citations ORDER BY source`,

  resolve: `${paperBehind} RETURN id, p.id AS paper`,
  papers: `${paperBehind} RETURN id, properties(p) AS paper, ${counts}`,
  aliasesOf: `MATCH (i:Identifier)-[:IDENTIFIES]->(p:Paper {id: $paper}) WHERE i.id <> p.id
    RETURN i.id AS alias ORDER BY alias`,
  /** Degrees are kept by the server; a loop is one of both, and found from the side with fewer. */
  outlines: `MATCH (p:Paper) WHERE p.id IN $ids
    WITH p, COUNT { (p)-[:CITES]->(p) } AS loops
    RETURN p.id AS id, p.year AS year, p.publishedOn AS publishedOn, coalesce(p.status = 'stub', false) AS stub,
      COUNT { (p)-[:CITES]->() } - loops AS references, COUNT { (p)<-[:CITES]-() } - loops AS citations`,
  search: `UNWIND $queries AS query
    CALL db.index.fulltext.queryNodes('paper_text', query.text) YIELD node
    WITH query, node
    WHERE node.id IS NOT NULL AND all(word IN query.verify WHERE ' ' + node.searchText CONTAINS ' ' + word)
    WITH DISTINCT node
    RETURN node.id AS id ORDER BY COUNT { (node)<-[:CITES]-() } DESC, id LIMIT $limit`,
  allPapers: `MATCH (p:Paper) WHERE p.id > $after
    RETURN properties(p) AS paper ORDER BY p.id LIMIT $limit`,

  authors: `MATCH (p:Paper) WHERE p.id > $after
    RETURN p.id AS id, p.authors AS authors ORDER BY id LIMIT $limit`,

  // Neither ordered nor cut here: depending on its plan, the server compares ids by code points or by UTF-16 units.
  referencesFrom: `MATCH (p:Paper {id: $paper})-[c:CITES]->(n:Paper) WHERE ${hasId('n')}
    RETURN p.id AS citing, n.id AS cited, properties(c) AS citation`,
  citationsTo: `MATCH (p:Paper {id: $paper})<-[c:CITES]-(n:Paper) WHERE ${hasId('n')}
    RETURN n.id AS citing, p.id AS cited, properties(c) AS citation`,
  notable: { references: notable('-[c:CITES]->'), citations: notable('<-[c:CITES]-') },
  // Collected first: straight after a look-up by `IN`, the server sorts by the values that were asked, and those by UTF-16
  // units. Ids read from the nodes are sorted by code points.
  citationsAmong: `MATCH (p:Paper) WHERE p.id IN $ids
    WITH collect(p) AS some UNWIND some AS a
    MATCH (a)-[c:CITES]->(b:Paper)
    WITH a.id AS citing, b.id AS cited, properties(c) AS citation
    WHERE cited IN $ids
    RETURN citing, cited, citation ORDER BY citing, cited`,
  /** One row a paper, and none at all when that would be more citations than the limit. */
  stepReferences: `MATCH (p:Paper) WHERE p.id IN $ids
    WITH collect(p) AS frontier, sum(COUNT { (p)-[:CITES]->() }) AS total
    UNWIND CASE WHEN total <= $limit THEN frontier ELSE [] END AS a
    RETURN a.id AS near, [(a)-[:CITES]->(b:Paper) WHERE ${hasId('b')} | b.id] AS far`,
  stepCitations: `MATCH (p:Paper) WHERE p.id IN $ids
    WITH collect(p) AS frontier, sum(COUNT { (p)<-[:CITES]-() }) AS total
    UNWIND CASE WHEN total <= $limit THEN frontier ELSE [] END AS a
    RETURN a.id AS near, [(a)<-[:CITES]-(b:Paper) WHERE ${hasId('b')} | b.id] AS far`,
  expandReferences: `MATCH (p:Paper) WHERE p.id IN $ids
    WITH collect(p) AS frontier UNWIND frontier AS a
    MATCH (a)-[:CITES]->(b:Paper) WHERE ${hasId('b')}
    RETURN DISTINCT a.id AS citing, b.id AS cited ORDER BY citing, cited LIMIT $limit`,
  expandCitations: `MATCH (p:Paper) WHERE p.id IN $ids
    WITH collect(p) AS frontier UNWIND frontier AS b
    MATCH (a:Paper)-[:CITES]->(b) WHERE ${hasId('a')}
    RETURN DISTINCT a.id AS citing, b.id AS cited ORDER BY citing, cited LIMIT $limit`,
  allCitations: citationsWhere('true'),
  /** Asks for the names once: each property that is looked for costs as much as all names. */
  influences: citationsWhere(`any(name IN keys(c)
        WHERE name IN ['mentions', 'where', 'intents', 'influential', 'how', 'takes', 'quote'])`),
  /** One row a paper; the comprehension streams, where an aggregation would hold the whole graph on the server. */
  topology: `MATCH (a:Paper) WHERE a.id IS NOT NULL
    RETURN id(a) AS handle, a.id AS id, a.year AS year, a.publishedOn AS publishedOn,
      coalesce(a.status = 'stub', false) AS stub, [(a)-[:CITES]->(b) | id(b)] AS references`,

  lists: `MATCH (l:ReadingList) WHERE l.id IS NOT NULL
    RETURN l {.id, .title, .url} AS list,
      [(l)-[:HAS_SECTION]->()-[:HAS_LINE]->(line:Line) | {line: line {.status}, links: []}] AS lines
    ORDER BY l.id`,
  linesFor: `MATCH (l:ReadingList)-[:HAS_SECTION]->(s:Section)-[h:HAS_LINE]->(line:Line) WHERE $paper IN line.papers
    RETURN l.id AS list, s.path AS section, properties(line) AS line,
      [(line)-[k:LINKS_TO]->(to:Link) | {order: k.order, url: to.url, role: k.role, text: k.text}] AS links
    ORDER BY list, h.order`,

  additions: `RETURN COLLECT { MATCH (p:Paper) WHERE p.searchText IS NULL RETURN p.id } AS papers,
    EXISTS { MATCH (p:Paper) WHERE p.searchText IS NULL OR size(labels(p)) > 1 } OR EXISTS {
      (:Paper)-[:!(CITES|AUTHORED|PUBLISHED_IN|IDENTIFIES|NAMES|DESCRIBED_IN|BUILT_ON)]-() } AS exist`,
  passedOver: `MATCH (n) WHERE n.id IS NULL AND (n:Paper OR n:ReadingList OR n:System)
    RETURN labels(n)[0] AS label, coalesce(n.title, n.name, '') AS name ORDER BY label, name LIMIT 1000`,
};
