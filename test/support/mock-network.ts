/** A resolver and a connector for tests of guards: if a guard lets a request through, it ends here. */
import { connect, isIP } from 'node:net';
import type { Network } from '../../ingest/sources/http/wire.ts';

/** Knows only `names` and localhost, and connects only to 127.0.0.1. `attempts` has every host that got past the guards. */
export function mockNetwork(names: Record<string, string> = {}): Network & { attempts: string[] } {
  const attempts: string[] = [];
  const failure = (code: string) => Object.assign(new Error(code), { code });
  return {
    attempts,
    resolve: async (host) => {
      const address = { localhost: '127.0.0.1', ...names }[host];
      if (address === undefined) throw failure('ENOTFOUND');
      return [{ address, family: isIP(address) }];
    },
    connect: ({ hostname, port }, done) => {
      attempts.push(hostname);
      if (hostname !== '127.0.0.1' || port === '') return queueMicrotask(() => done(failure('ENETUNREACH'), null));
      const socket = connect(Number(port), hostname, () => done(null, socket.off('error', fail)));
      const fail = (error: Error) => done(error, null);
      socket.once('error', fail);
    },
  };
}
