/** A binary heap of papers, the smallest by `compare` first. */
export class PaperHeap {
  readonly #papers: Uint32Array;
  readonly #compare: (a: number, b: number) => number;
  #size = 0;

  constructor(capacity: number, compare: (a: number, b: number) => number) {
    this.#compare = compare;
    this.#papers = new Uint32Array(capacity);
  }

  get isEmpty(): boolean {
    return this.#size === 0;
  }

  get first(): number {
    return this.#papers[0]!;
  }

  push(paper: number): void {
    const papers = this.#papers;
    let place = this.#size++;
    while (place > 0) {
      const parent = (place - 1) >> 1;
      if (this.#compare(papers[parent]!, paper) <= 0) break;
      papers[place] = papers[parent]!;
      place = parent;
    }
    papers[place] = paper;
  }

  pop(): number {
    const papers = this.#papers;
    const smallest = papers[0]!;
    const paper = papers[--this.#size]!;
    const size = this.#size;
    let place = 0;
    for (let child = 1; child < size; child = 2 * place + 1) {
      if (child + 1 < size && this.#compare(papers[child + 1]!, papers[child]!) < 0) child++;
      if (this.#compare(papers[child]!, paper) >= 0) break;
      papers[place] = papers[child]!;
      place = child;
    }
    papers[place] = paper;
    return smallest;
  }
}
