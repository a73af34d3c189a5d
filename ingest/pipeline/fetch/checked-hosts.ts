/** Names of hosts that may be asked: what they lead to is looked up before a request, and again when it connects. */
import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { isIP, type LookupFunction } from 'node:net';
import { StemmaError } from '../../../graph/model/errors.ts';
import type { Network } from '../../sources/http/wire.ts';

const systemResolver = (host: string): Promise<LookupAddress[]> => lookup(host, { all: true });

/** Whether a connection to this IP address may be opened. */
export type Permits = (address: string) => boolean;

/**
 * A name that only the proxy can look up is the proxy's to judge.
 * @throws StemmaError `forbidden`
 */
export async function checkHost(
  { hostname, href }: URL,
  permits: Permits,
  { resolve = systemResolver }: Network = {},
): Promise<void> {
  const host = hostname.replace(/^\[(.*)\]$/, '$1');
  if (isIP(host) !== 0) {
    if (!permits(host)) throw refused(href, `${host} is not a public address`);
    return;
  }
  const found = await resolve(host).catch(() => []);
  const inside = found.find(({ address }) => !permits(address));
  if (inside !== undefined) throw refused(href, `${host} is ${inside.address}, which is not a public address`);
}

/** A name is looked up once more when the connection is made, so that it cannot lead elsewhere in between. */
export function checkedLookup(permits: Permits, { resolve = systemResolver }: Network = {}): LookupFunction {
  return (hostname, options, callback) => {
    resolve(hostname).then(
      (addresses) => {
        const inside = addresses.find(({ address }) => !permits(address));
        if (inside !== undefined)
          return callback(refused(hostname, `${inside.address} is not a public address`), '', 4);
        if (options.all === true) return callback(null, addresses);
        return callback(null, addresses[0]!.address, addresses[0]!.family);
      },
      (error: Error) => callback(error, '', 4),
    );
  };
}

export function refused(address: string, why: string): StemmaError {
  return new StemmaError('forbidden', `${address} is not fetched: ${why}.`, {
    hint: 'Download the list and give the file, or allow such addresses with --allow-private.',
  });
}
