/** The workspaces that a server holds beside the one it started with: opened on their first request, closed when idle. */
import type { Config } from '../app/config.ts';
import { defaultWorkspace, inWorkspace, libraryFileId } from '../app/workspaces.ts';
import { type Engine, StemmaError } from '../graph/index.ts';
import type { Library } from '../ingest/index.ts';
import { isEnded, type Jobs } from './jobs/jobs.ts';

export interface ServedWorkspace {
  readonly config: Config;
  readonly engine: Engine;
  readonly library: Library | null;
  readonly jobs: Jobs;
  close(): Promise<void>;
}

interface Held {
  readonly workspace: Promise<ServedWorkspace>;
  /** Of its library, once that is open. */
  file?: bigint | undefined;
  readonly idle: NodeJS.Timeout;
}

/** Longer than a question may take. */
const idleMs = 600_000;

export class OpenWorkspaces {
  /** The name of the one that the server started with. */
  readonly first: string;
  readonly #config: Config;
  readonly #open: ((config: Config) => Promise<ServedWorkspace>) | undefined;
  readonly #firstFile: bigint | undefined;
  readonly #held = new Map<string, Held>();

  constructor(config: Config, open?: (config: Config) => Promise<ServedWorkspace>) {
    this.first = config.workspace ?? defaultWorkspace;
    this.#config = config;
    this.#open = open;
    this.#firstFile = open === undefined ? undefined : libraryFileId(config);
  }

  /** Whether the server can still use the stores that it started with. If not, `get` opens the first workspace again. */
  isFirstCurrent(): boolean {
    return !isReplaced(this.#config, this.#firstFile);
  }

  /** @throws StemmaError `not-found` */
  get(name: string): Promise<ServedWorkspace> {
    const config = name === this.first ? this.#config : inWorkspace(this.#config, name);
    if (this.#open === undefined) throw new StemmaError('not-supported', 'This server serves one workspace only.');
    const known = this.#held.get(name);
    if (known !== undefined && !isReplaced(config, known.file)) {
      known.idle.refresh();
      return known.workspace;
    }
    const open = this.#open;
    const workspace = this.#close(name).then(() => open(config));
    const idle = setTimeout(() => this.release(name).catch(() => idle.refresh()), idleMs).unref();
    const held: Held = { workspace, idle };
    this.#held.set(name, held);
    // The request reports the failure; the next one tries again.
    workspace.then(() => (held.file = libraryFileId(config))).catch(() => this.#close(name));
    return workspace;
  }

  /** Closes a workspace, so that its folder can be moved. @throws StemmaError when it is in use */
  async release(name: string): Promise<void> {
    if (name === this.first) {
      throw new StemmaError('bad-input', `The server was started with the workspace "${name}".`, {
        hint: 'Stop the server, then use stemma workspaces.',
      });
    }
    const workspace = await this.#held.get(name)?.workspace;
    if (workspace?.jobs.all().some(({ status }) => !isEnded(status))) {
      throw new StemmaError('store-busy', `Papers are being added to "${name}".`, {
        hint: 'Wait for that, or stop it.',
      });
    }
    await this.#close(name);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#held.keys()].map((name) => this.#close(name)));
  }

  async #close(name: string): Promise<void> {
    const held = this.#held.get(name);
    this.#held.delete(name);
    clearTimeout(held?.idle);
    await (await held?.workspace.catch(() => undefined))?.close();
  }
}

function isReplaced(config: Config, opened: bigint | undefined): boolean {
  return opened !== undefined && (libraryFileId(config) ?? opened) !== opened;
}
