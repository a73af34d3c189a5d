/**
 * Keeps answers that cost much and hold for the whole graph (clusters) until the graph changes. Questions that arrive while
 * the same one is being answered share its answer; when all of them have given up, the work is aborted.
 */
interface Kept<T> {
  readonly answer: Promise<T>;
  readonly work: AbortController;
  waiting: number;
  isDone: boolean;
  /** 0 until it is done. */
  size: number;
}

export class VersionCache<T> {
  readonly #capacity: number;
  readonly #sizeOf: (answer: T) => number;
  #version: number | undefined;
  #answers = new Map<string, Kept<T>>();

  /**
   * @param capacity the size of all kept answers together; the one that was asked for least lately is dropped first
   * @param sizeOf an answer that is larger than the capacity is not kept
   */
  constructor(capacity: number, sizeOf: (answer: T) => number = () => 1) {
    this.#capacity = capacity;
    this.#sizeOf = sizeOf;
  }

  /**
   * @param make gets a signal that is aborted when nobody waits for the answer any more
   * @param signal ends this caller's wait; the answer then rejects with its reason
   */
  async get(
    version: number,
    key: string,
    make: (abandoned: AbortSignal) => Promise<T>,
    signal?: AbortSignal,
  ): Promise<T> {
    signal?.throwIfAborted();
    if (version !== this.#version) {
      this.#version = version;
      this.#answers = new Map();
    }
    const answers = this.#answers;
    const kept = answers.get(key) ?? this.#start(key, make);
    // Behind all others, so that the first is the one that was asked for least lately.
    answers.delete(key);
    answers.set(key, kept);
    kept.waiting++;
    try {
      return await untilAborted(kept.answer, signal);
    } finally {
      kept.waiting--;
      if (kept.waiting === 0 && !kept.isDone) {
        if (answers.get(key) === kept) answers.delete(key);
        kept.work.abort();
      }
    }
  }

  #start(key: string, make: (abandoned: AbortSignal) => Promise<T>): Kept<T> {
    const answers = this.#answers;
    const work = new AbortController();
    const kept: Kept<T> = { answer: make(work.signal), work, waiting: 0, isDone: false, size: 0 };
    kept.answer.then(
      (answer) => {
        kept.isDone = true;
        kept.size = this.#sizeOf(answer);
        if (kept.size > this.#capacity && answers.get(key) === kept) answers.delete(key);
        this.#makeRoom();
      },
      () => {
        kept.isDone = true;
        if (answers.get(key) === kept) answers.delete(key);
      },
    );
    return kept;
  }

  #makeRoom(): void {
    let size = 0;
    for (const kept of this.#answers.values()) size += kept.size;
    for (const [key, kept] of this.#answers) {
      if (size <= this.#capacity) return;
      if (kept.isDone) this.#answers.delete(key);
      size -= kept.size;
    }
  }
}

function untilAborted<T>(answer: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return answer;
  return new Promise((resolve, reject) => {
    const giveUp = () => reject(signal.reason);
    signal.addEventListener('abort', giveUp, { once: true });
    answer.then(resolve, reject).finally(() => signal.removeEventListener('abort', giveUp));
  });
}
