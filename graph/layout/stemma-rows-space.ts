/**
 * Which places of the rows of a stemma are taken: spans (labels and the lines to them) and trunks, the vertical lines from
 * a paper down to the rows of its children. Spans of a row never meet, and no trunk passes through a label;
 * no lines cross.
 */

interface Placed {
  readonly x: number;
  /** Of its label, which begins at x. */
  readonly end: number;
}

export class RowSpace {
  readonly #gap: number;
  readonly #rows: Row[] = [];

  constructor(gap: number) {
    this.#gap = gap;
  }

  /**
   * Takes the first row after `below` for a line of papers that hangs from x = `from` in row `below` (-1: from nothing).
   *
   * `trunks` are those of the line with children in other rows. Their rows are taken next, with nothing in between but
   * what lies further right; so a row that has no label below it at the trunks' x now lets them pass later.
   */
  take(below: number, from: number, line: readonly Placed[], trunks: readonly Placed[]): number {
    const span = { start: Math.min(from, line[0]!.x), x: line[0]!.x, end: line.at(-1)!.end };
    let row = Math.max(below, ...trunks.map(({ x }) => this.#lowestLabelAt(x))) + 1;
    row = Math.max(row, this.#rows.findLastIndex((other) => other.overlaps(span)) + 1);
    while (!this.#row(row).isFree(span, line, this.#gap)) row++;
    this.#row(row).take(span, line);
    if (below >= 0) for (let passed = below + 1; passed < row; passed++) this.#row(passed).trunks.add(from);
    return row;
  }

  #row(number: number): Row {
    while (this.#rows.length <= number) this.#rows.push(new Row());
    return this.#rows[number]!;
  }

  #lowestLabelAt(x: number): number {
    let row = this.#rows.length - 1;
    while (row >= 0 && !this.#rows[row]!.hasLabelAt(x)) row--;
    return row;
  }
}

/** What a line of papers takes of its row: from the trunk it hangs from, its first mark, to the end of its last label. */
interface Span {
  readonly start: number;
  readonly x: number;
  readonly end: number;
}

class Row {
  readonly #spans: Span[] = [];
  /** Disjoint labels from left to right. */
  readonly #labels: Placed[] = [];
  readonly trunks = new Set<number>();

  isFree(wanted: Span, line: readonly Placed[], gap: number): boolean {
    for (const span of this.#spans) {
      if (span.start < wanted.end + gap && wanted.start < span.end + gap) return false;
    }
    for (const trunk of this.trunks) {
      if (line.some((paper) => paper.x <= trunk && trunk <= paper.end)) return false;
    }
    return true;
  }

  overlaps({ start, end }: Span): boolean {
    return this.#spans.some((span) => span.start <= end && start <= span.end);
  }

  take(span: Span, line: readonly Placed[]): void {
    this.#spans.push(span);
    this.#labels.splice(
      upperBound(this.#labels, span.x, ({ x }) => x),
      0,
      ...line.map(({ x, end }) => ({ x, end })),
    );
  }

  hasLabelAt(x: number): boolean {
    const before = this.#labels[upperBound(this.#labels, x, (label) => label.x) - 1];
    return before !== undefined && x <= before.end;
  }
}

/** The first place whose value is greater. */
function upperBound<T>(sorted: readonly T[], value: number, key: (item: T) => number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (key(sorted[middle]!) <= value) low = middle + 1;
    else high = middle;
  }
  return low;
}
