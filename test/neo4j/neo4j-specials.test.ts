/** What is Neo4j's own: the shape that people see in the Browser, what is said when a server cannot be used, versions. */
import { createServer } from 'node:net';
import { Neo4jError } from 'neo4j-driver';
import { afterAll, beforeEach, describe, expect, inject, it, vi } from 'vitest';
import { openEngine } from '../../graph/engine/open-engine.ts';
import { isStemmaError, StemmaError } from '../../graph/model/errors.ts';
import { refuseOldServer } from '../../graph/store/neo4j/connection.ts';
import { toStoreError } from '../../graph/store/neo4j/errors.ts';
import { openNeo4jStore } from '../../graph/store/neo4j/neo4j-store.ts';
import { papers, smallGraph } from '../support/neo4j/small-graph.ts';
import { clearDatabase, connect } from '../support/neo4j-server.ts';
import { collect, storedPaper, topologyById } from '../support/store-fixtures.ts';

const address = inject('neo4j');
const admin = connect(address);
const [clocks, paxos, raft] = papers;

beforeEach(() => clearDatabase(admin));
afterAll(() => admin.close());

async function rows(statement: string): Promise<unknown[]> {
  return (await admin.executeQuery(statement)).records.map((row) => row.toObject());
}

type Options = Partial<Parameters<typeof openNeo4jStore>[0]>;

async function withStore(
  use: (store: Awaited<ReturnType<typeof openNeo4jStore>>) => Promise<unknown>,
  options: Options = {},
): Promise<void> {
  const store = await openNeo4jStore({ ...address, ...options });
  try {
    await use(store);
  } finally {
    await store.close();
  }
}

async function failure(options: Options): Promise<StemmaError> {
  try {
    await withStore((store) => store.version(), options);
  } catch (error) {
    if (isStemmaError(error)) return error;
    throw error;
  }
  throw new Error('it opened');
}

describe('the graph that people open in Neo4j Browser', () => {
  it('has a name for each paper, whole numbers, identifiers, and nothing that is empty', () =>
    withStore(async (store) => {
      await store.apply(smallGraph);
      const [found] = (await rows(`MATCH (p:Paper {id: '${paxos.id}'})
        RETURN properties(p) AS paper, valueType(p.year) AS type`)) as { paper: object; type: string }[];
      expect(found!.type).toBe('INTEGER NOT NULL');
      expect(found!.paper).toMatchObject({ name: 'Paxos', year: 1998, doi: '10.1145/279227.279229' });
      expect(Object.keys(found!.paper)).not.toContain('abstract');
      expect(await rows("MATCH (p:Paper {status: 'stub'}) RETURN p.name AS name")).toEqual([
        { name: 'Viewstamped Replication' },
      ]);
    }));

  it('finds a paper by each identifier that people know, its own too', () =>
    withStore(async (store) => {
      await store.apply(smallGraph);
      expect(
        await rows('MATCH (i:Identifier)-[:IDENTIFIES]->(p:Paper) RETURN i.id AS id, p.name AS name ORDER BY id'),
      ).toEqual([
        { id: paxos.id, name: 'Paxos' },
        { id: clocks.id, name: 'Lamport clocks' },
        { id: 'openalex:W1', name: 'Paxos' },
      ]);
    }));

  it('joins the spellings of a person, whichever comes first, and parts them when they could be two', () =>
    withStore(async (store) => {
      const by = (id: string, ...names: string[]) => storedPaper(id, { authors: names.map((name) => ({ name })) });
      const authors = () =>
        rows(`MATCH (a:Author)-[:AUTHORED]->(p:Paper)
          WITH a.name AS name, p.id AS id ORDER BY id RETURN name, collect(id) AS papers ORDER BY name`);
      await store.apply({ papers: [by('a', 'L. Lamport', 'et al.')], origin: { library: 'test', change: 1 } });
      await store.apply({ papers: [by('b', 'Leslie Lamport'), by('c', 'Leslie B. Lamport')] });
      expect(await authors()).toEqual([{ name: 'Leslie Lamport', papers: ['a', 'b', 'c'] }]);
      await store.apply({ papers: [by('d', 'Laura Lamport')] });
      expect(await authors()).toEqual([
        { name: 'L. Lamport', papers: ['a'] },
        { name: 'Laura Lamport', papers: ['d'] },
        { name: 'Leslie Lamport', papers: ['b', 'c'] },
      ]);
      await store.apply({ removePapers: ['d'] });
      expect(await authors()).toEqual([{ name: 'Leslie Lamport', papers: ['a', 'b', 'c'] }]);
    }));

  it('links lines and systems to papers that come after them', () =>
    withStore(async (store) => {
      const { lists = [], systems = [] } = smallGraph;
      await store.apply({ lists, systems });
      await store.apply({ papers });
      const linked =
        'MATCH (n)-[:NAMES|BUILT_ON]->(p:Paper) RETURN labels(n)[0] AS from, p.name AS to ORDER BY from, to';
      expect(await rows(linked)).toEqual([
        { from: 'Line', to: 'Paxos' },
        { from: 'Line', to: 'Raft' },
        { from: 'System', to: 'Raft' },
      ]);
    }));

  it('leaves no author, venue, line or link behind when their last use goes', () =>
    withStore(async (store) => {
      await store.apply(smallGraph);
      await store.apply({ papers: [{ ...raft, authors: [{ name: 'Diego Ongaro' }], venue: null }] });
      expect(await rows('MATCH (a:Author) RETURN a.name AS name ORDER BY name')).toEqual([
        { name: 'Diego Ongaro' },
        { name: 'Leslie Lamport' },
      ]);
      await store.apply({ removeLists: ['systems'], removePapers: papers.map(({ id }) => id), systems: [] });
      expect(await rows('MATCH (n) RETURN labels(n) AS labels')).toEqual([{ labels: ['Stemma'] }]);
    }));
});

describe('what people change by hand', () => {
  it('breaks no question: what is missing reads as empty, and what has no id is passed over', () =>
    withStore(async (store) => {
      await store.apply(smallGraph);
      await rows(`MATCH (p:Paper {id: '${paxos.id}'}) SET p = {id: p.id, year: 'long ago', authors: 'Lamport'}`);
      await rows(`MATCH (p:Paper {id: '${raft.id}'}), (q:Paper {id: '${paxos.id}'})
        CREATE (p)-[:CITES]->(q), (p)-[:CITES]->(:Paper {title: 'Mine'}), (:Paper {title: 'Ours'})-[:CITES]->(p),
          (p)-[:CITES]->(:Book {id: 'a book'})`);
      await rows('MATCH (l:Line) REMOVE l.status, l.text, l.papers');
      const found = (await store.papers([paxos.id])).get(paxos.id);
      expect(found).toMatchObject({ title: '', year: null, authors: [], shortNames: [], status: 'full' });
      expect(await collect(store.allPapers())).toHaveLength(papers.length);
      expect(await collect(store.allCitations())).toHaveLength(smallGraph.citations!.length);
      expect((await topologyById(store)).get(raft.id)).toEqual([paxos.id, 'title:viewstamped']);
      expect((await store.neighbours(raft.id, 'references', { limit: 9 })).items).toHaveLength(2);
      expect((await store.neighbours(raft.id, 'citations', { limit: 9 })).items).toHaveLength(1);
      expect((await store.expand([raft.id], 'references', { limit: 9 })).citations).toHaveLength(2);
      expect((await store.list('systems'))?.entries).toHaveLength(3);
      expect((await store.lists())[0]).toMatchObject({ entries: 3, unresolved: 3 });
      expect(await store.passedOver()).toEqual([
        { label: 'Paper', name: 'Mine' },
        { label: 'Paper', name: 'Ours' },
      ]);
      await store.apply(smallGraph);
      expect((await store.papers([paxos.id])).get(paxos.id)).toMatchObject(paxos);
    }));

  it('may be an index that was dropped', () =>
    withStore(async (store) => {
      await store.apply(smallGraph);
      await rows('DROP INDEX paper_text IF EXISTS');
      expect(await store.searchCandidates(['raft'], { mode: 'all', limit: 3 })).toEqual([raft.id]);
    }));

  it('leaves nodes of other labels alone when the graph is filled again', () =>
    withStore(async (store) => {
      await store.apply(smallGraph);
      await rows("MATCH (p:Paper {name: 'Raft'}) CREATE (:Note {text: 'read this'})-[:ABOUT]->(p)");
      await store.apply({ clear: true });
      expect(await rows('MATCH (n:Note) RETURN n.text AS text')).toEqual([{ text: 'read this' }]);
    }));
});

describe('a server that cannot be used', () => {
  it('is told on the first wrong password, with the names of the settings and without the password', async () => {
    const error = await failure({ password: 'not-the-password' });
    expect(error.code).toBe('store-unavailable');
    expect(error.message).toContain('wrong user or password');
    expect(error.hint).toMatch(/STEMMA_NEO4J_USER.*STEMMA_NEO4J_PASSWORD/);
    expect(`${error.message} ${error.hint}`).not.toContain('not-the-password');
  });

  it('is told when no password is set', async () => {
    const error = await failure({ password: undefined });
    expect(error).toMatchObject({ code: 'store-unavailable', hint: expect.stringContaining('STEMMA_NEO4J_PASSWORD') });
  });

  it.each(['bolt', 'neo4j'])('is told when nobody listens (%s://)', async (scheme) => {
    const probe = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => probe.once('listening', resolve));
    const listening = probe.address();
    const port = typeof listening === 'object' && listening !== null ? listening.port : 0;
    await new Promise((resolve) => probe.close(resolve));
    const error = await failure({ url: `${scheme}://127.0.0.1:${port}` });
    expect(error.code).toBe('store-unavailable');
    expect(error.message).toContain(`${scheme}://127.0.0.1:${port}`);
  });

  it('is told when the database does not exist', async () => {
    const error = await failure({ database: 'elsewhere' });
    expect(error).toMatchObject({ code: 'store-unavailable', message: expect.stringContaining('"elsewhere"') });
    expect(error.hint).toContain('STEMMA_NEO4J_DATABASE');
  });

  it.each(['', 'localhost:7687', 'http://127.0.0.1:7474', 'bolt://', 'bolt:/x', 'neo4j://[::1'])(
    'is told when the address is none: "%s"',
    async (url) => {
      expect(await failure({ url })).toMatchObject({ code: 'bad-input', hint: expect.stringContaining('bolt://') });
    },
  );

  it('does not take an account in the address, nor repeat it', async () => {
    const error = await failure({ url: 'bolt://neo4j:secret@127.0.0.1:7687' });
    expect(error.code).toBe('bad-input');
    expect(`${error.message} ${error.hint}`).not.toContain('secret');
  });
});

describe('what a server answers', () => {
  const server = { location: 'bolt://example.org', user: 'neo4j', database: 'neo4j' };

  it.each([
    ['Neo.ClientError.Security.AuthenticationRateLimit', 'store-unavailable', /several wrong passwords/],
    ['Neo.ClientError.Security.CredentialsExpired', 'store-unavailable', /has to be changed/],
    ['Neo.ClientError.Security.Forbidden', 'store-unavailable', /may not do this/],
    ['SessionExpired', 'store-unavailable', /No Neo4j server answers/],
    ['Neo.TransientError.General.MemoryPoolOutOfMemoryError', 'too-large', /too large for the memory/],
    ['Neo.ClientError.General.ForbiddenOnReadOnlyDatabase', 'store-unavailable', /read-only/],
    ['Neo.TransientError.Transaction.DeadlockDetected', 'store-busy', /too busy/],
    ['Neo.ClientError.Statement.SyntaxError', 'internal', /refused a statement/],
  ])('becomes something to act on: %s', (code, expected, message) => {
    const error = toStoreError(new Neo4jError('said the server', code, '50N42', 'described'), server);
    expect(error).toMatchObject({ code: expected, message: expect.stringMatching(message) });
    expect(error).toMatchObject({ message: expect.stringContaining(server.location) });
  });

  it('is only dressed up when it came from the server: bugs and our own errors pass', () => {
    for (const error of [new TypeError('a bug'), new StemmaError('bad-input', 'ours')]) {
      expect(toStoreError(error, server)).toBe(error);
    }
  });
});

describe('the schema', () => {
  it('is created once and found again', async () => {
    await withStore(async (store) => void (await store.apply(smallGraph)));
    await withStore(async (store) => expect((await store.stats()).papers).toBe(papers.length));
    expect(await rows('MATCH (s:Stemma) RETURN count(s) AS nodes')).toEqual([{ nodes: 1 }]);
  });

  it('of a newer Stemma is refused and left alone', async () => {
    await withStore(async (store) => void (await store.apply(smallGraph)));
    await rows('MATCH (s:Stemma) SET s.schema = 99');
    expect(await failure({})).toMatchObject({ code: 'store-newer', message: expect.stringContaining('99') });
    expect(await rows('MATCH (s:Stemma) RETURN s.schema AS schema')).toEqual([{ schema: 99 }]);
  });

  it('of the first version is refused with the command that fills the graph again, which may replace it', async () => {
    await rows('CREATE CONSTRAINT meta_id IF NOT EXISTS FOR (n:Meta) REQUIRE n.id IS UNIQUE');
    await rows(
      "CREATE (:Meta {id: 'stemma', schema: 1, version: 5}), (:Paper {id: 'a'})<-[:DESCRIBES]-(:Record {key: 'x'})",
    );
    expect(await failure({})).toMatchObject({
      code: 'not-supported',
      hint: expect.stringContaining(`stemma copy ${address.url}`),
    });
    const store = await openNeo4jStore({ ...address, replace: true });
    expect(await store.size()).toEqual({ papers: 0, citations: 0 });
    await store.close();
    expect(await rows('MATCH (n) RETURN labels(n) AS labels')).toEqual([{ labels: ['Stemma'] }]);
  });

  it('is not laid over papers that someone else wrote', async () => {
    await rows("CREATE (:Paper {id: 'theirs'})");
    expect(await failure({})).toMatchObject({ code: 'store-damaged' });
  });

  it('is reached through a routing address as well', async () => {
    const store = await openNeo4jStore({ ...address, url: address.url.replace('bolt:', 'neo4j:') });
    await store.apply(smallGraph);
    expect((await store.stats()).citations).toBe(smallGraph.citations?.length);
    expect(store.location).toMatch(/^neo4j:\/\/127\.0\.0\.1:\d+$/);
    await store.close();
  });
});

describe('the version of a server', () => {
  it.each(['Neo4j/4.4.30', 'Neo4j/5.5.0'])('that is too old is named with the one that is needed: %s', (agent) => {
    expect(() => refuseOldServer(agent, 'bolt://example.org')).toThrow(/too old/);
  });

  it.each(['Neo4j/5.6.0', 'Neo4j/5.26.22', 'Neo4j/2025.09.0', 'Another/1.0'])('is taken: %s', (agent) => {
    expect(() => refuseOldServer(agent, 'bolt://example.org')).not.toThrow();
  });
});

describe('an engine that holds the graph', () => {
  it('reads only the papers that changed, and everything after an edit by hand', async () => {
    await withStore(async (store) => {
      await store.apply({ papers: [storedPaper('a')] });
      const engine = openEngine({ store });
      await engine.warmUp();
      const readWhole = vi.spyOn(store, 'topology');
      await store.apply({ papers: [storedPaper('b')], citations: [{ citing: 'b', cited: 'a', sources: ['test'] }] });
      expect(await engine.warmUp()).toEqual({ papers: 2, citations: 1 });
      expect(readWhole).not.toHaveBeenCalled();
      await rows("MATCH (a:Paper {id: 'a'}) CREATE (:Paper {id: 'mine'})-[:CITES]->(a)");
      await store.apply({ papers: [storedPaper('c')] });
      expect(await engine.warmUp()).toEqual({ papers: 4, citations: 2 });
    });
  });
});
