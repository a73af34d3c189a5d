/**
 * Starts a real Neo4j server for tests from its Maven artifacts, without a container engine: own home folder, free
 * port, ended and removed afterwards. Its logs are kept and named when something fails.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { auth, type Driver, driver } from 'neo4j-driver';

const run = promisify(execFile);
const fetchScript = join(import.meta.dirname, 'neo4j', 'fetch.sh');

export interface Neo4jAddress {
  readonly url: string;
  readonly user: string;
  readonly password: string;
}

export interface Neo4jServer extends Neo4jAddress {
  /** Ends the process at once, as a power cut does; `start` brings it back on the same port with the same data. */
  kill(): Promise<void>;
  start(): Promise<void>;
  /** Ends the process and removes its folder. */
  stop(): Promise<void>;
  /** Of the process; undefined once it has ended. */
  pid(): number | undefined;
}

export interface Neo4jSetup {
  /** Java's heap and the cache of the store's pages, as Neo4j writes sizes; by default as small as tests need. */
  readonly heap?: string;
  readonly pageCache?: string;
  /** What the server's own importer is told before the first start: files and how to read them. */
  readonly importing?: readonly string[];
  /** The name of its one database; default `neo4j`. */
  readonly database?: string;
  /** It is measured, so it runs as it does for users. */
  readonly isMeasured?: boolean;
}

/** @throws Error saying what is missing (Java, Maven) or where the server's logs are */
export async function startNeo4j(setup: Neo4jSetup = {}): Promise<Neo4jServer> {
  const { heap = '768m', pageCache = '128m', importing, isMeasured = false } = setup;
  const options = [`-Xmx${heap}`, ...(isMeasured ? [] : quickStart)];
  const lib = await fetchJars();
  const home = mkdtempSync(join(tmpdir(), 'stemma-neo4j-'));
  const port = await freePort();
  const address = { url: `bolt://127.0.0.1:${port}`, user: 'neo4j', password: randomBytes(12).toString('hex') };
  configure(home, port, { heap, pageCache }, setup.database, isMeasured ? [] : quickSettings);
  await administer(lib, home, ['dbms', 'set-initial-password', address.password]);
  if (importing !== undefined) await administer(lib, home, ['database', 'import', 'full', 'neo4j', ...importing]);
  let process_ = await launch(lib, home, address, options);
  return {
    ...address,
    kill: () => end(process_),
    start: async () => {
      process_ = await launch(lib, home, address, options);
    },
    pid: () => (process_.exitCode === null ? process_.pid : undefined),
    stop: async () => {
      // Nothing of it is kept, so there is nothing to close in order.
      await end(process_);
      rmSync(home, { recursive: true, force: true });
    },
  };
}

/**
 * Removes all nodes, in batches: a large graph deleted in one transaction runs the server out of memory. Constraints and
 * indexes stay.
 */
export async function clearDatabase(connection: Driver): Promise<void> {
  const session = connection.session();
  try {
    await session.run('MATCH (n) CALL (n) { DETACH DELETE n } IN TRANSACTIONS OF 5000 ROWS');
  } finally {
    await session.close();
  }
}

/** As a store is when it is opened for the first time, without making its indexes again. */
export async function emptyGraph(connection: Driver): Promise<void> {
  await connection.executeQuery('MATCH (n) WHERE NOT n:Stemma DETACH DELETE n');
  await connection.executeQuery(
    'MATCH (s:Stemma) SET s.version = 0 REMOVE s.library, s.change, s.changedUpTo, s.marks',
  );
}

export function connect({ url, user, password }: Neo4jAddress): Driver {
  return driver(url, auth.basic(user, password), { disableLosslessIntegers: true });
}

async function fetchJars(): Promise<string> {
  try {
    const { stdout } = await run(fetchScript);
    return stdout.trim();
  } catch (error) {
    const said = error instanceof Error && 'stderr' in error ? String(error.stderr) : String(error);
    throw new Error(
      `no Neo4j server to test against: ${said.trim()}\nor set STEMMA_TEST_NEO4J_URL to use a running one`,
    );
  }
}

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const address = probe.address();
  probe.close();
  await once(probe, 'close');
  if (address === null || typeof address === 'string') throw new Error('no free port');
  return address.port;
}

/** Tests empty and fill the database all the time. By default the server would plan each statement again every ten seconds. */
const quickSettings = ['dbms.cypher.min_replan_interval=5m'];

function configure(
  home: string,
  port: number,
  memory: { heap: string; pageCache: string },
  database = 'neo4j',
  more: readonly string[] = [],
): void {
  mkdirSync(join(home, 'conf'));
  mkdirSync(join(home, 'logs'));
  const settings = [
    `server.bolt.listen_address=127.0.0.1:${port}`,
    `server.bolt.advertised_address=127.0.0.1:${port}`,
    `initial.dbms.default_database=${database}`,
    'server.http.enabled=false',
    `server.memory.heap.max_size=${memory.heap}`,
    `server.memory.pagecache.size=${memory.pageCache}`,
    'db.tx_log.preallocate=false',
    'dbms.usage_report.enabled=false',
    ...more,
  ];
  writeFileSync(join(home, 'conf', 'neo4j.conf'), `${settings.join('\n')}\n`);
}

async function administer(lib: string, home: string, words: readonly string[]): Promise<void> {
  const main = 'org.neo4j.server.startup.Neo4jAdminCommand';
  await run('java', [...(words[0] === 'dbms' ? quickStart : []), '-cp', join(lib, '*'), main, ...words], {
    cwd: home, // the importer writes its report there
    env: { ...process.env, NEO4J_HOME: home, NEO4J_CONF: join(home, 'conf') },
    maxBuffer: 64 * 1024 * 1024,
  });
}

const openModules = ['java.nio', 'java.io', 'sun.nio.ch', 'java.util.concurrent'];

/** The better compiler and the check of each class cost more than they gain a server that lives for a minute. */
const quickStart = [
  '-XX:TieredStopAtLevel=1',
  // The option above cuts the cache of compiled code to 48 MB, which Neo4j fills within two minutes.
  '-XX:ReservedCodeCacheSize=240m',
  '-XX:+UseSerialGC',
  '-XX:+UnlockDiagnosticVMOptions',
  '-XX:-BytecodeVerificationRemote',
];

async function launch(
  lib: string,
  home: string,
  address: Neo4jAddress,
  options: readonly string[],
): Promise<ChildProcess> {
  const log = openSync(join(home, 'logs', 'console.log'), 'a');
  const java = [
    ...options,
    ...openModules.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`),
    ...['-cp', join(lib, '*'), 'org.neo4j.server.CommunityEntryPoint'],
    ...[`--home-dir=${home}`, `--config-dir=${join(home, 'conf')}`],
  ];
  const server = spawn('java', java, { stdio: ['ignore', log, log] });
  process.once('exit', () => server.kill('SIGKILL'));
  const connection = connect(address);
  try {
    await untilReady(server, connection);
    return server;
  } catch (error) {
    await end(server);
    throw new Error(`Neo4j did not start; its logs are in ${join(home, 'logs')}`, { cause: error });
  } finally {
    await connection.close();
  }
}

/** The port opens a little before the server answers, so the answer is what counts. */
async function untilReady(server: ChildProcess, connection: Driver): Promise<void> {
  const deadline = Date.now() + 600_000;
  for (;;) {
    if (server.exitCode !== null) throw new Error(`the server ended with exit code ${server.exitCode}`);
    try {
      await connection.getServerInfo();
      return;
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(250);
    }
  }
}

async function end(server: ChildProcess): Promise<void> {
  if (server.exitCode !== null || server.signalCode !== null) return;
  const ended = once(server, 'exit');
  server.kill('SIGKILL');
  await ended;
}
