/** The ways of cutting lines into the entries of a reference list: by numbers, by keys, by indentation, by gaps. */
import { isBelow, type Line, usualSize } from './lines.ts';

export interface Entry {
  /** The number or key by which the text cites it. */
  readonly label?: string;
  readonly lines: readonly Line[];
  /** The text of each line, without the label. */
  readonly texts: readonly string[];
}

export type Cut = readonly Entry[];

interface Label {
  readonly at: number;
  readonly label: string;
  /** Characters of the line that it takes. */
  readonly length: number;
}

/** OCR reads 1 as l or I, and ] as 1. */
const numberStyles = [
  /^⟦?\[\s?([\dlIO]{1,4})\s?(?:\]|[1lIJ](?=\s))⟧?\.?\s*/,
  /^(\d{1,4}|[\dlI] ?[\dlIO]?) ?\.(?!\d)\s*/,
  /^\(?(\d{1,4})\)\s*/,
  /^⟦?(\d{1,3})(?:\)?⟧\s*|\s+|$|(?=\p{Lu}))/u,
];
const key = /^\[([^\]]{2,60})\]\s*/;
const linkBadge = /^(?:crossref|pubmed|online|google scholar|internet|accessed|cited|doi|pmc|n\.\s?d|in \w+$)/i;
const nextSection =
  /^(?:[A-Z\d]{1,2}\.?\s+)?(?:appendi(?:x|ces)\b|acknowledge?ments?\b|supp(?:lementary|orting) (?:material|information)|author contributions|publisher.s note|(?:figure|table) (?:legends|captions)|received:? \w+ \w+|how to cite|cite this article|index$|affiliation:|authors?.? (?:address|biograph|note)|about the authors?)/i;
/** Pages of figures can separate two entries. */
const maxLinesBetween = 400;
const maxEntryLines = 16;

/** One cut for each label 1 in each style of numbering. */
export function numberedCuts(lines: readonly Line[]): Cut[] {
  return numberStyles.flatMap((style) => {
    const labels = labelsOf(lines, style).map((found) => ({
      ...found,
      label: found.label.replace(/[lI]/g, '1').replace(/O/g, '0').replace(' ', ''),
    }));
    return labels.flatMap(({ label }, from) =>
      label === '1' ? [cutAtLabels(lines, sequence(lines, labels, from))] : [],
    );
  });
}

function labelsOf(lines: readonly Line[], style: RegExp): Label[] {
  const labels: Label[] = [];
  for (const [at, { text }] of lines.entries()) {
    const found = style.exec(text);
    if (found !== null) labels.push({ at, label: found[1]!, length: found[0].length });
  }
  return labels;
}

/** Labels that count up from the one at `from`. Two in a row may be missing. */
function sequence(lines: readonly Line[], labels: readonly Label[], from: number): Label[] {
  const found = [labels[from]!];
  for (let index = from + 1; index < labels.length; index++) {
    const [last, next] = [found.at(-1)!, labels[index]!];
    const distance = next.at - last.at;
    if (distance > (found.length < 3 ? 2 * maxEntryLines : maxLinesBetween)) break;
    const step = Number(next.label) - Number(last.label);
    if (step < 1 || step > 3) continue;
    const following = labels.slice(index + 1, index + 3).filter(({ at }) => at - next.at < maxEntryLines);
    const comes = (number: number) => following.some(({ label }) => Number(label) === number);
    // A page or volume number can begin a line too.
    const isBare = lines[next.at]!.text.length === next.length;
    if ((step > 1 || isBare) && comes(Number(last.label) + 1)) continue;
    const isNear = distance <= maxEntryLines || (step === 1 && isSameSize(lines[next.at]!, lines[last.at]!.size, 0.02));
    if (isNear || comes(Number(next.label) + 1)) found.push(next);
  }
  return found;
}

/** Entries that begin with a key such as [Lam78], from the first lines on. */
export function keyedCut(lines: readonly Line[]): Cut {
  const labels = labelsOf(lines, key).filter(({ label }) => /\p{L}/u.test(label) && !linkBadge.test(label));
  const end = labels.findIndex(({ at }, index) => at - (labels[index - 1]?.at ?? -20) > 30);
  return cutAtLabels(lines, end < 0 ? labels : labels.slice(0, end));
}

function cutAtLabels(lines: readonly Line[], labels: readonly Label[]): Cut {
  return labels.map(({ at, label, length }, index) => {
    const end = labels[index + 1]?.at ?? Number.POSITIVE_INFINITY;
    const between = lines.slice(at, Math.min(end, at + 3 * maxEntryLines));
    const own = end - at <= 6 ? between : untilBreak(between);
    return { label, lines: own, texts: own.map(({ text }, line) => (line === 0 ? text.slice(length) : text)) };
  });
}

/** The lines of an entry that other text may follow. */
function untilBreak(lines: readonly Line[]): Line[] {
  const own = [lines[0]!];
  for (const line of lines.slice(1)) {
    const last = own.at(-1)!;
    if (nextSection.test(line.text)) break;
    const isAdjacent = isBelow(line, last) && line.baseline - last.baseline < 1.7 * last.maxSize;
    if (!isAdjacent && own.some(({ text }) => /\d{4}|http/.test(text)) && /[.)\]\d]$/.test(last.text)) break;
    if (isAdjacent || isSameSize(line, last.size)) own.push(line);
  }
  return own;
}

/** Small capitals count with either of their sizes. */
function isSameSize(line: Line, size: number, tolerance = 0.13): boolean {
  return line.size < size * (1 + tolerance) && line.maxSize > size * (1 - tolerance);
}

/** Cuts of a list without labels that begins with the first line. */
export function cutsByLayout(region: readonly Line[]): Cut[] {
  const size = usualSize(region.slice(0, 12));
  const end = region.findIndex(({ text }, at) => at > 0 && /^[A-Z\d]/.test(text) && nextSection.test(text));
  const lines = region.slice(0, end < 0 ? undefined : end).filter((line) => isSameSize(line, size));
  const leadings = lines.slice(0, 60).flatMap((_, at) => leadingAt(lines, at) ?? []);
  const leading = leadings.sort((a, b) => a - b)[leadings.length >> 2] ?? size;
  const byGap = lines.map((_, at) => (leadingAt(lines, at) ?? (followsEnd(lines, at) ? Infinity : 0)) > 1.15 * leading);
  const byText = lines.map((_, at) => followsEnd(lines, at));
  return [byIndent(lines, 1), byIndent(lines, -1), byGap, byText].map((isStart) => {
    const starts = lines.flatMap((_, at) => (at === 0 || isStart[at] ? [at] : []));
    return starts.map((at, index) => {
      const between = lines.slice(at, starts[index + 1]);
      const own = between.length > 8 ? untilBreak(between) : between;
      return { lines: own, texts: own.map(({ text }) => text) };
    });
  });
}

/** The distance from the line above; undefined at the top of a column. */
function leadingAt(lines: readonly Line[], at: number): number | undefined {
  return at > 0 && isBelow(lines[at]!, lines[at - 1]!) ? lines[at]!.baseline - lines[at - 1]!.baseline : undefined;
}

const firstAuthor =
  /^(?!In )(?:\p{Ll}{2,3} ){0,2}\p{Lu}[\p{L}'’-]+(?:,? \p{Lu}{1,3}[., ]|,? (?:\p{Lu}\. )?\p{Lu}[\p{L}-]+(?:[,.]| and ))/u;

/** Whether a name begins the line, and the line before it can end an entry. */
function followsEnd(lines: readonly Line[], at: number): boolean {
  return (
    firstAuthor.test(lines[at]!.text) &&
    /(?:(?<!\b[A-Z])\.|[\d)\]]|\/\S*|Full Text|Abstract)$/.test(lines[at - 1]?.text ?? '.')
  );
}

/**
 * Which lines begin an entry. Each line is compared with its neighbour, not with a margin, because scans are skewed.
 * @param direction 1 for a hanging indent, -1 for an indented first line
 */
function byIndent(lines: readonly Line[], direction: 1 | -1): boolean[] {
  const shifts = lines.map(({ left, size }, at) => {
    if (leadingAt(lines, at) === undefined) return null;
    const shift = (direction * (left - lines[at - 1]!.left)) / size;
    return Math.abs(shift) < 0.4 ? 0 : shift;
  });
  let isStart = true;
  return shifts.map((shift, at) => {
    if (shift === null) {
      if (Math.abs(lines[at]!.baseline - (lines[at - 1]?.baseline ?? 0)) < 1) return false;
      const next = shifts.slice(at + 1, at + maxEntryLines).find((later) => later !== 0) ?? null;
      isStart = next === null ? followsEnd(lines, at) : next > 0;
    } else if (shift !== 0) isStart = shift < 0;
    return isStart;
  });
}
