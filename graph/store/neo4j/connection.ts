/**
 * The connection to a Neo4j server: address, account and version checked on opening, managed transactions, reads routed to
 * readers, errors in Stemma's words. A server that went away is noticed within seconds, and used again when it is back.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  auth,
  type BookmarkManager,
  bookmarkManager,
  type Driver,
  driver,
  type ManagedTransaction,
  type Record as Row,
  type Session,
  session as sessions,
} from 'neo4j-driver';
import { StemmaError } from '../../model/errors.ts';
import { isInaccessible, isSilence, type ShownServer, silentServer, toStoreError } from './errors.ts';
import type { Properties } from './properties.ts';

export interface Neo4jOptions {
  /** `bolt://`, `neo4j://`, or either with `+s` or `+ssc`; host and, unless 7687, port. */
  readonly url: string;
  /** Default `neo4j`. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** Default: `neo4j` if that holds a Stemma graph, else the user's home database. */
  readonly database?: string | undefined;
}

const schemes = ['bolt:', 'bolt+s:', 'bolt+ssc:', 'neo4j:', 'neo4j+s:', 'neo4j+ssc:'];
/** The first with all that our statements use. */
const oldestServer = '5.6';

/** After so many milliseconds without an answer, the server is asked whether it is there, and given so many to say so. */
const patience = { READ: [1_500, 2_500], WRITE: [10_000, 10_000] } as const;

/** Statements in managed transactions, which run again from the start when the server says that they may. */
export interface Asking {
  readonly server: ShownServer;
  /** Runs one statement as a read and returns its rows. */
  read(statement: string, parameters?: Properties): Promise<Row[]>;
  write<T>(work: (transaction: ManagedTransaction) => Promise<T>): Promise<T>;
}

export class Neo4jConnection implements Asking {
  server: ShownServer;
  readonly #prepare: (asking: Asking) => Promise<void>;
  #preparation: Promise<void> | undefined;
  readonly #connect: () => Driver;
  #driver: Driver;
  // Lets a read that follows a write see it, whichever member of a cluster answers.
  readonly #bookmarks: BookmarkManager = bookmarkManager();
  #closed = false;

  private constructor(
    server: ShownServer,
    { connect, prepare }: { connect: () => Driver; prepare: (asking: Asking) => Promise<void> },
  ) {
    this.server = server;
    this.#prepare = prepare;
    this.#connect = connect;
    this.#driver = connect();
  }

  /**
   * @param prepare what must be done before anything is asked. Where no server answers now, it is done when one does.
   * @throws StemmaError `bad-input` for an address that is none, `store-unavailable` when the server refuses the account,
   *   `not-supported` when it is too old
   */
  static async open(options: Neo4jOptions, prepare: (asking: Asking) => Promise<void>): Promise<Neo4jConnection> {
    const { user = 'neo4j', password = '', database } = options;
    const server = { location: shownAddress(options.url), user, database };
    if (password === '') {
      throw new StemmaError('store-unavailable', `No password is given for user "${user}" at ${server.location}.`, {
        hint: 'Set STEMMA_NEO4J_USER and STEMMA_NEO4J_PASSWORD.',
      });
    }
    const connect = () =>
      driver(options.url, auth.basic(user, password), {
        disableLosslessIntegers: true,
        connectionTimeout: 4_000,
        // Once more, a second later: whoever asks waits for the answer.
        maxTransactionRetryTime: 900,
        notificationFilter: { minimumSeverityLevel: 'OFF' },
        userAgent: 'stemma',
      });
    const connection = new Neo4jConnection(server, { connect, prepare });
    try {
      await connection.#ready();
    } catch (error) {
      if (!isSilence(error)) {
        await connection.close();
        throw error;
      }
    }
    return connection;
  }

  async read(statement: string, parameters: Properties = {}): Promise<Row[]> {
    await this.#ready();
    return this.#read(statement, parameters);
  }

  /**
   * As `read`, but asks the member of a cluster that writes. Later reads wait until whoever answers them has come as far: so a server shows
   * what another process, such as its own ingest, has written.
   */
  async readNewest(statement: string): Promise<Row[]> {
    await this.#ready();
    return this.#read(statement, {}, 'executeWrite');
  }

  async write<T>(work: (transaction: ManagedTransaction) => Promise<T>): Promise<T> {
    await this.#ready();
    return this.#write(work);
  }

  #ready(): Promise<void> {
    this.#preparation ??= this.#prepareServer().catch((error: unknown) => {
      this.#preparation = undefined;
      throw error;
    });
    return this.#preparation;
  }

  async #prepareServer(): Promise<void> {
    const { summary } = await this.#within(sessions.READ, (session) =>
      session.executeRead(async (transaction) => transaction.run('RETURN 1')),
    );
    refuseOldServer(summary.server.agent ?? '', this.server.location);
    const database = this.server.database ?? (await this.#defaultDatabase(summary.database.name));
    const server = { ...this.server, database };
    this.server = server;
    await this.#prepare({
      server,
      read: (statement, parameters = {}) => this.#read(statement, parameters),
      write: (work) => this.#write(work),
    });
  }

  /** Aura names the home database after the instance. Earlier versions always used `neo4j`, so a graph there comes first. */
  async #defaultDatabase(home: string | null | undefined): Promise<string> {
    if (!home || home === 'neo4j') return 'neo4j';
    try {
      const statement = "RETURN EXISTS { (:Stemma) } OR EXISTS { (:Meta {id: 'stemma'}) }";
      const { records } = await this.#driver.executeQuery(statement, {}, { database: 'neo4j', routing: 'READ' });
      return records[0]?.get(0) ? 'neo4j' : home;
    } catch (error) {
      if (isInaccessible(error)) return home;
      throw toStoreError(error, this.server);
    }
  }

  #read(
    statement: string,
    parameters: Properties,
    way: 'executeRead' | 'executeWrite' = 'executeRead',
  ): Promise<Row[]> {
    return this.#within(sessions.READ, (session) =>
      session[way](async (transaction) => (await transaction.run(statement, parameters)).records),
    );
  }

  #write<T>(work: (transaction: ManagedTransaction) => Promise<T>): Promise<T> {
    return this.#within(sessions.WRITE, (session) => session.executeWrite(work));
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await this.#driver.close();
  }

  async #within<T>(defaultAccessMode: 'READ' | 'WRITE', use: (session: Session) => Promise<T>): Promise<T> {
    if (this.#closed) throw new StemmaError('store-unavailable', `The store at ${this.server.location} is closed.`);
    const current = this.#driver;
    const session = current.session({
      database: this.server.database ?? '',
      defaultAccessMode,
      bookmarkManager: this.#bookmarks,
      fetchSize: 2000,
    });
    const answered = new AbortController();
    try {
      return await Promise.race([use(session), this.#noticeSilence(current, defaultAccessMode, answered.signal)]);
    } catch (error) {
      throw toStoreError(error, this.server);
    } finally {
      answered.abort();
      // A session of a silent server closes when its connection does.
      if (current === this.#driver) await session.close();
    }
  }

  /**
   * A long question is no silence: the server still answers others. One that says nothing at all (a machine that lost its network,
   * a process that hangs) would keep every question waiting.
   */
  async #noticeSilence(asked: Driver, mode: 'READ' | 'WRITE', answered: AbortSignal): Promise<never> {
    const [quiet, slowest] = patience[mode];
    for (;;) {
      await sleep(quiet, undefined, { signal: answered });
      const isThere = await Promise.race([
        asked.getServerInfo({ database: this.server.database ?? '' }).then(
          () => true,
          () => false, // Another question may have given the connections up.
        ),
        sleep(slowest, false, { signal: answered }),
      ]);
      if (isThere) continue;
      if (asked === this.#driver) {
        this.#driver = this.#connect();
        asked.close().catch(() => undefined);
      }
      throw silentServer(this.server);
    }
  }
}

/** @throws StemmaError `not-supported`. Other programs that speak the protocol name themselves differently, and are taken as they are. */
export function refuseOldServer(agent: string, location: string): void {
  const version = /^Neo4j\/(\d+)\.(\d+)/.exec(agent);
  const [major = 0, minor = 0] = oldestServer.split('.').map(Number);
  if (version === null || Number(version[1]) > major) return;
  if (Number(version[1]) === major && Number(version[2]) >= minor) return;
  throw new StemmaError('not-supported', `${location} runs ${agent.replace('/', ' ')}, which is too old.`, {
    hint: `Stemma needs Neo4j ${oldestServer} or newer; 5.26 is the one with long-term support.`,
  });
}
/** Scheme, host and port of an address; what stands before an `@` is refused, since addresses are shown and logged. */
function shownAddress(url: string): string {
  const hint = 'STEMMA_STORE looks like bolt://127.0.0.1:7687 or neo4j://host:7687.';
  const parsed = URL.canParse(url) ? new URL(url) : null;
  if (parsed === null || !schemes.includes(parsed.protocol) || parsed.hostname === '') {
    throw new StemmaError('bad-input', 'the address of the Neo4j server cannot be read', { hint });
  }
  if (parsed.username !== '' || parsed.password !== '') {
    throw new StemmaError('bad-input', `the address of the Neo4j server at ${parsed.host} holds an account`, {
      hint: 'Leave user and password out of it; set STEMMA_NEO4J_USER and STEMMA_NEO4J_PASSWORD.',
    });
  }
  return `${parsed.protocol}//${parsed.host}`;
}
