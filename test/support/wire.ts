import { createServer, connect as dial, type Server, type Socket } from 'node:net';

/** Stands between a store and its server, and can lose what passes, or refuse. */
export class Wire {
  isCut = false;
  readonly #sockets = new Set<Socket>();
  readonly #server: Server;
  #port = 0;

  constructor(target: URL) {
    // Without `noDelay`, each small message would wait 40 ms for an acknowledgement.
    this.#server = createServer({ noDelay: true }, (near) => {
      const far = dial({ port: Number(target.port), host: target.hostname, noDelay: true });
      for (const [from, to] of [
        [near, far],
        [far, near],
      ] as const) {
        this.#sockets.add(from);
        from.on('data', (bytes) => this.isCut || to.write(bytes));
        from.on('close', () => to.destroy()).on('error', () => to.destroy());
      }
    });
  }

  async listen(): Promise<string> {
    await new Promise<void>((resolve) => this.#server.listen(this.#port, '127.0.0.1', resolve));
    this.#port = (this.#server.address() as { port: number }).port;
    return `bolt://127.0.0.1:${this.#port}`;
  }

  /** Ends all connections and takes no new ones until `listen` is called again. */
  async refuse(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
    await closed;
  }
}
