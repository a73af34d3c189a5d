/** The reader's collections, and the queue of changes to collections, notes and plans. A failed change is kept for another try. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { type ApiError, asApiError } from '../api/request.ts';
import { type CollectionSummary, savedApi } from '../api/saved-client.ts';

type Change = () => Promise<unknown>;

export interface Saved {
  readonly collections: ReadonlySignal<readonly CollectionSummary[]>;
  /** The papers of all collections. */
  readonly ids: ReadonlySignal<ReadonlySet<string>>;
  /** The changes that failed, oldest first. */
  readonly failed: Signal<readonly { readonly error: ApiError; readonly change: Change }[]>;
  load(): Promise<void>;
  /** Runs a change after all earlier ones, so that two quick clicks cannot overwrite each other. */
  change(change: Change): Promise<void>;
}

export function createSaved(): Saved {
  const collections = signal<readonly CollectionSummary[]>([]);
  const failed: Saved['failed'] = signal([]);
  let queue: Promise<unknown> = Promise.resolve();
  return {
    collections,
    ids: computed(() => new Set(collections.value.flatMap(({ papers }) => papers))),
    failed,
    async load() {
      // Ignore a failure: the request for the shown answer reports a server that is gone.
      collections.value = await savedApi.collections().catch(() => collections.peek());
    },
    async change(change) {
      queue = queue.then(change).catch((error: unknown) => {
        failed.value = [...failed.peek(), { error: asApiError(error), change }];
      });
      await queue;
    },
  };
}
