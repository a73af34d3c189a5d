/**
 * Numbers the papers after a change exactly as `topological-order.ts` would, but reads only the citations of papers that may move.
 * These *float*: each waits for the papers before it, then takes its turn by rank. All others keep their former order.
 */
import type { ChangedCycles } from './changed-cycles.ts';
import type { ChangedTopology, IsFollowed } from './changed-topology.ts';
import { PaperHeap } from './paper-heap.ts';

const gone = 1;
const floating = 2;
/** Comes after a floating paper that had no number at its former turn. */
const mayWait = 4;
const awaited = 8;

export interface ChangedOrder {
  /** The place of each number. */
  readonly order: Uint32Array;
  /** The number of each place; -1: the paper went. */
  readonly numberOf: Int32Array;
}

export function changedOrder(topology: ChangedTopology, { isFollowed, turned }: ChangedCycles): ChangedOrder {
  const replay = new Replay(topology, isFollowed);
  for (let paper = topology.former.paperCount; paper < topology.count; paper++) replay.float(paper);
  for (const paper of [...topology.reimputed, ...turned]) replay.float(paper);
  for (const [citing, cited] of topology.added) replay.float(isFollowed(citing, cited) ? citing : cited);
  for (const [citing, cited] of topology.removed) replay.float(Math.max(citing, cited));
  replay.run();
  return { order: replay.order, numberOf: replay.numberOf };
}

class Replay {
  readonly order: Uint32Array;
  readonly numberOf: Int32Array;
  readonly #topology: ChangedTopology;
  readonly #isFollowed: IsFollowed;
  readonly #marks: Uint8Array;
  readonly #ready: PaperHeap;
  readonly #waitingFor = new Map<number, number[]>();
  #numbered = 0;

  constructor(topology: ChangedTopology, isFollowed: IsFollowed) {
    this.#topology = topology;
    this.#isFollowed = isFollowed;
    this.order = new Uint32Array(topology.count - topology.gone.size);
    this.numberOf = new Int32Array(topology.count).fill(-1);
    this.#marks = new Uint8Array(topology.count);
    this.#ready = new PaperHeap(topology.count, topology.compare);
    for (const paper of topology.gone) this.#marks[paper] = gone;
  }

  readonly float = (paper: number): void => {
    if (this.#marks[paper]! & (gone | floating)) return;
    this.#marks[paper]! |= floating;
    this.#schedule(paper);
  };

  run(): void {
    const [topology, marks, ready] = [this.#topology, this.#marks, this.#ready];
    const { paperCount } = topology.former;
    const markWaiting = (paper: number) => {
      marks[paper]! |= mayWait;
    };
    /** Floating papers that have no number yet, although their former turn is over. */
    let late = 0;
    for (let next = this.#numberUnmarked(0); next < paperCount; next = this.#numberUnmarked(next)) {
      if (marks[next]! & (gone | floating)) {
        if (marks[next]! & floating && this.numberOf[next]! < 0) {
          late++;
          topology.eachNeighbour(next, 'after', this.#isFollowed, markWaiting);
        }
        next++;
      } else if (marks[next]! & mayWait && late > 0 && this.#missingBefore(next) >= 0) this.float(next);
      else if (ready.isEmpty || topology.compare(next, ready.first) < 0) this.#number(next++);
      else {
        const paper = ready.pop();
        this.#number(paper);
        if (paper < next) late--;
        // It comes earlier than before, so the papers that waited for it may too.
        else if (paper < paperCount) topology.eachNeighbour(paper, 'after', this.#isFollowed, this.float);
      }
    }
    while (!ready.isEmpty) this.#number(ready.pop());
  }

  /** The usual case in a loop of its own: papers that nothing concerns, older than all that are ready. @returns the first other */
  #numberUnmarked(start: number): number {
    const { order, numberOf } = this;
    const { times, former } = this.#topology;
    const marks = this.#marks;
    const until = this.#ready.isEmpty ? Number.POSITIVE_INFINITY : times[this.#ready.first]!;
    let number = this.#numbered;
    let paper = start;
    for (; paper < former.paperCount && marks[paper] === 0 && times[paper]! < until; paper++) {
      numberOf[paper] = number;
      order[number++] = paper;
    }
    this.#numbered = number;
    return paper;
  }

  #number(paper: number): void {
    this.numberOf[paper] = this.#numbered;
    this.order[this.#numbered++] = paper;
    if (this.#marks[paper]! & awaited) for (const waiting of this.#waitingFor.get(paper)!) this.#schedule(waiting);
  }

  #schedule(paper: number): void {
    const missing = this.#missingBefore(paper);
    if (missing < 0) this.#ready.push(paper);
    else if (this.#marks[missing]! & awaited) this.#waitingFor.get(missing)!.push(paper);
    else {
      this.#marks[missing]! |= awaited;
      this.#waitingFor.set(missing, [paper]);
    }
  }

  /** Of the papers that must come first and have no number yet, the one of the highest rank; -1: none. */
  #missingBefore(paper: number): number {
    let last = -1;
    this.#topology.eachNeighbour(paper, 'before', this.#isFollowed, (other) => {
      if (this.numberOf[other]! < 0 && (last < 0 || this.#topology.compare(other, last) > 0)) last = other;
    });
    return last;
  }
}
