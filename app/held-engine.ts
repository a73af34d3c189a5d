/** The stores and the engine of a program that keeps a workspace open. They follow a restore by another process. */
import { isDeepStrictEqual } from 'node:util';
import type { Engine } from '../graph/index.ts';
import type { Stores } from '../ingest/index.ts';
import type { Config } from './config.ts';
import { closeStores, followUnlessBusy, openConfiguredEngine, openStores } from './session.ts';
import { libraryFileId } from './workspaces.ts';

interface Opened {
  readonly stores: Stores;
  readonly engine: Engine;
  readonly file: bigint | undefined;
}

export interface HeldEngine {
  /** Call it before each use. */
  current(): Promise<Opened>;
  /** Safe to call twice. */
  close(): Promise<void>;
}

export async function holdEngine(config: Config): Promise<HeldEngine> {
  // Replaced ones stay open until the end, because calls may still be using them.
  const all = [await open(config)];
  let reopening: Promise<unknown> | undefined;
  let closing: Promise<void> | undefined;
  return {
    async current() {
      const { file } = all.at(-1)!;
      if (closing === undefined && (libraryFileId(config) ?? file) !== file) {
        reopening ??= open(config)
          .then((opened) => all.push(opened))
          .finally(() => (reopening = undefined));
        await reopening;
      }
      const opened = all.at(-1)!;
      const { library, graph } = opened.stores;
      // A graph that is away is reported by the call that needs it.
      const origin = await graph.origin().catch(() => undefined);
      if (origin !== undefined && !isDeepStrictEqual(origin, library.notes.state()))
        await followUnlessBusy(opened.stores);
      return opened;
    },
    close: () =>
      (closing ??= (async () => {
        await reopening?.catch(() => undefined);
        for (const { engine } of all) await engine.close();
      })()),
  };
}

async function open(config: Config): Promise<Opened> {
  const stores = await openStores(config, { create: true });
  try {
    await followUnlessBusy(stores);
    return { stores, engine: openConfiguredEngine(config, stores), file: libraryFileId(config) };
  } catch (error) {
    await closeStores(stores);
    throw error;
  }
}
