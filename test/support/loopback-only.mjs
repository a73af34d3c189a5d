/**
 * Keeps a test process on this machine: connecting to, listening on or looking up anything but loopback fails before it reaches
 * the system. Plain JavaScript, because the commands that tests start load it with `--import`.
 */
import dns from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';

const isLoopback = (host) => /^(localhost|::1|(::ffff:)?127(\.\d{1,3}){3})$/i.test(host);

/** The host in the arguments of `connect` or `listen`; a socket file counts as loopback. */
export function hostOf(args, fallback) {
  const [first, second] = args.flat();
  if (typeof first === 'object' && first !== null) return first.path ? 'localhost' : (first.host ?? fallback);
  if (typeof first === 'string' && Number.isNaN(Number(first))) return 'localhost';
  return typeof second === 'string' ? second : fallback;
}

/** Wraps `call` so that it throws for a host beyond loopback, and notes the host in `refused`. */
export function guarded(call, hostIn, refused) {
  return function (...args) {
    const host = hostIn(args);
    if (isLoopback(host)) return call.apply(this, args);
    refused.push(host);
    throw new Error(`Tests use loopback only, not ${host}.`);
  };
}

function install() {
  const refused = [];
  const { Socket, Server } = net;
  Socket.prototype.connect = guarded(Socket.prototype.connect, (args) => hostOf(args, 'localhost'), refused);
  Server.prototype.listen = guarded(Server.prototype.listen, (args) => hostOf(args, 'every interface'), refused);
  for (const resolver of [dns, dns.promises]) resolver.lookup = guarded(resolver.lookup, ([host]) => host, refused);
  syncBuiltinESMExports();
  // The code under test may catch the error; the process must fail all the same.
  process.on('exit', () => {
    if (refused.length === 0) return;
    process.stderr.write(`Tests use loopback only, not ${refused.join(', ')}.\n`);
    process.exitCode = 70;
  });
  return refused;
}

/** The hosts refused so far. */
export const refusedHosts = (globalThis[Symbol.for('stemma.refusedHosts')] ??= install());

// No test may reach the developer's own Zotero. `fetch` refuses this port without connecting.
process.env.STEMMA_ZOTERO_URL ??= 'http://127.0.0.1:9';
