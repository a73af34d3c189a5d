/** Removes what belongs to the page and not to the text: running heads, page numbers and line numbers. */
import type { Line, Page } from './lines.ts';
import { isListHeading } from './reference-list.ts';

/** The share of a page's height, from its first and last line, in which running heads are looked for. */
const edgeShare = 0.035;

export function withoutMargins(pages: readonly Page[]): Page[] {
  const edges = pages.map(edgeLines);
  const places = new Map<string, Line[]>();
  for (const line of edges.flat()) {
    const key = line.text.replace(/[\P{L}]+/gu, '');
    if (!places.has(key)) places.set(key, []);
    places.get(key)!.push(line);
  }
  const minPages = pages.length > 6 ? 3 : 2;
  const dropped = new Set<Line>();
  for (const [key, lines] of places) {
    // The first "References" opens the list, even if the following pages repeat it.
    for (const line of isListHeading(lines[0]!.text) ? lines.slice(1) : lines) {
      const level = key === '' ? [] : lines.filter(({ baseline }) => Math.abs(baseline - line.baseline) < 12);
      const isPageNumber = /^[-–—\s]*\d{1,5}[-–—\s]*$/.test(line.text);
      if (isPageNumber || new Set(level.map(({ page }) => page)).size >= minPages) dropped.add(line);
    }
  }
  return pages.map((page) => ({ ...page, lines: withoutLineNumbers(page.lines.filter((line) => !dropped.has(line))) }));
}

function edgeLines({ lines, height }: Page): Line[] {
  const upright = lines.filter(({ turns }) => turns === 0);
  const top = upright.reduce((min, { baseline }) => Math.min(min, baseline), height) + edgeShare * height;
  const bottom = upright.reduce((max, { baseline }) => Math.max(max, baseline), 0) - edgeShare * height;
  return lines.filter(({ baseline, turns }) => turns !== 0 || baseline < top || baseline > bottom);
}

/** Manuscripts under review number every line. */
function withoutLineNumbers(lines: readonly Line[]): readonly Line[] {
  for (const pattern of [/^\d{1,4}$/, /^⟦?\d{1,4}⟧?(?:\s+|$)/, /(?:^|\s)\d{1,4}$/]) {
    const numbers = lines.map(({ text }) => Number(pattern.exec(text)?.[0].replace(/\D/g, '')));
    const counted = numbers.filter((number, at) => number === numbers[at - 1]! + 1).length;
    if (counted < Math.max(5, 0.4 * lines.length)) continue;
    return lines.map((line) => ({ ...line, text: line.text.replace(pattern, '') })).filter(({ text }) => text !== '');
  }
  return lines;
}

/** The left column from top to bottom, then the right one: for files whose content stream is not in reading order. */
export function inColumns({ lines, width }: Page): Line[] {
  const column = ({ left }: Line) => (left > width * 0.47 ? 1 : 0);
  const row = ({ baseline }: Line) => Math.round(baseline / 3);
  return lines.toSorted((a, b) => column(a) - column(b) || row(a) - row(b) || a.left - b.left);
}

/** Figures can carry a whole page of cropped text. Files that wrap every page as a graphic keep theirs. */
export function withoutFigures(lines: readonly Line[], pages: number): readonly Line[] {
  const own = lines.filter(({ isEmbedded }) => !isEmbedded);
  return own.reduce((sum, { text }) => sum + text.length, 0) > 1000 * pages ? own : lines;
}
