/** Waits for a Neo4j server that starts beside Stemma, as after a restart of the machine. */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Config } from './config.ts';
import { warn } from './session.ts';

const boltPort = 7687;

/** Returns when somebody listens there, or after `patienceMs`: opening the store then says what is wrong. */
export async function waitForNeo4j({ store }: Pick<Config, 'store'>, patienceMs = 120_000): Promise<void> {
  if (store === null) return;
  const { hostname, port } = new URL(store);
  const address = { host: hostname.replace(/^\[(.*)\]$/, '$1'), port: port === '' ? boltPort : Number(port) };
  const end = Date.now() + patienceMs;
  for (let isFirst = true; !(await isListening(address)) && Date.now() < end; isFirst = false) {
    if (isFirst) warn(`Waiting for Neo4j at ${hostname}:${address.port}, ${patienceMs / 1000} seconds at most.`);
    await sleep(1000);
  }
}

function isListening(address: { readonly host: string; readonly port: number }): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ ...address, timeout: 2000 });
    const settle = (answer: boolean) => {
      socket.destroy();
      resolve(answer);
    };
    socket.once('connect', () => settle(true));
    socket.once('timeout', () => settle(false)).once('error', () => settle(false));
  });
}
