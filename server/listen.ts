/** Starts the application on a port: the requested one, or the default or next free one. */
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Express } from 'express';
import type { Config } from '../app/config.ts';
import { StemmaError } from '../graph/index.ts';
import { checkExposure, type Exposure } from './http/safety.ts';
import { maxHeaderSize, refuseUnreadable } from './http/unreadable.ts';

export const defaultPort = 4747;
const portsTried = 50;
/** How long running requests may take when the server closes; after that their connections are cut. */
const drainMs = 3000;

export interface RunningServer {
  /** For people: `http://127.0.0.1:4747/`. */
  readonly url: string;
  readonly port: number;
  /** Takes no new requests, lets those under way finish, then resolves; safe to call twice. */
  close(): Promise<void>;
}

/**
 * In milliseconds. Longer than proxies keep an idle connection (nginx: 60 s): whoever closes first must be the one that sends, or
 * a request meets a closed connection.
 */
const keepAliveTimeout = 75_000;

/**
 * @throws StemmaError `forbidden` beyond loopback without a token; `port-in-use` when the port asked for, or every port
 *   tried, is taken; `wrong-use` for a host that is not of this machine
 */
export async function startServer(options: {
  readonly app: Express;
  readonly config: Exposure & Pick<Config, 'port'>;
  /** Replaces `http.createServer`, so that a test binds no interface but loopback. */
  readonly create?: typeof createServer;
}): Promise<RunningServer> {
  const { app, config, create = createServer } = options;
  checkExposure(config);
  const server = create({ maxHeaderSize, keepAliveTimeout }, app).on('clientError', refuseUnreadable);
  await listenOnFree(server, config.host, config.port);
  const { port } = server.address() as AddressInfo;
  let closing: Promise<void> | undefined;
  return {
    url: `http://${hostInUrl(config.host)}:${port}/`,
    port,
    close: () => {
      closing ??= drained(server);
      return closing;
    },
  };
}

async function listenOnFree(server: Server, host: string, asked: number | null): Promise<void> {
  const first = asked ?? defaultPort;
  const last = asked === null ? first + portsTried - 1 : first;
  for (let port = first; port <= last; port++) {
    const failure = await listenOn(server, host, port);
    if (failure === undefined) return;
    if (failure.code !== 'EADDRINUSE') throw cannotListen(failure, host, port);
  }
  const what = first === last ? `Port ${first} is` : `Ports ${first} to ${last} are`;
  throw new StemmaError('port-in-use', `${what} already in use.`, {
    hint:
      asked === null
        ? 'Choose a free port with --port.'
        : 'Choose another port with --port, or leave it out to use the next free one.',
  });
}

function listenOn(server: Server, host: string, port: number): Promise<NodeJS.ErrnoException | undefined> {
  return new Promise((settle) => {
    const failed = (error: NodeJS.ErrnoException) => settle(error);
    server.once('error', failed);
    server.listen({ host, port, exclusive: true }, () => {
      server.off('error', failed);
      settle(undefined);
    });
  });
}

function cannotListen(failure: NodeJS.ErrnoException, host: string, port: number): StemmaError {
  const hints: Readonly<Record<string, string>> = {
    EACCES: 'Ports below 1024 need administrator rights; choose another.',
    EADDRNOTAVAIL: 'No network interface of this machine has that address.',
    ENOTFOUND: 'Unknown host name.',
  };
  const hint = hints[failure.code ?? ''];
  return new StemmaError('wrong-use', `Stemma cannot listen on ${host}, port ${port}: ${failure.message}.`, {
    cause: failure,
    ...(hint === undefined ? {} : { hint }),
  });
}

function drained(server: Server): Promise<void> {
  return new Promise((resolve) => {
    const cut = setTimeout(() => server.closeAllConnections(), drainMs);
    server.close(() => {
      clearTimeout(cut);
      resolve();
    });
    server.closeIdleConnections();
  });
}

/** An address that a browser on this machine can open. */
function hostInUrl(host: string): string {
  if (host === '0.0.0.0' || host === '::') return 'localhost';
  return host.includes(':') ? `[${host}]` : host;
}
