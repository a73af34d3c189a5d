/**
 * A study plan as a family tree: one paper a row, in reading order, years from left to right, each paper with a line from the one
 * it comes from. Stages are bands. Papers that the plan rests on and leaves out stand above their first heir.
 * A text begins right of the branches that would cross it, and lines of years pause behind texts.
 */

import { clamp } from '../../graph/model/clamp.ts';
import type { Box } from './free-places.ts';
import { planColumns } from './plan-columns.ts';
import { type Point, roundedPath } from './rounded-path.ts';
import type { StageSize } from './scene.ts';
import { cutText, type Measure, wrapText } from './wrap-text.ts';

export interface PlanPaper {
  readonly id: string;
  readonly year: number | null;
  /** The paper that it comes from. */
  readonly parent: string | null;
  readonly name: string;
  /** What stands under the name. */
  readonly note: string;
}

export interface PlanInput {
  /** Papers in reading order. */
  readonly stages: readonly { readonly title: string; readonly papers: readonly PlanPaper[] }[];
  /** What the plan rests on and leaves out. */
  readonly basis: readonly PlanPaper[];
}

export interface PlanSize extends StageSize {
  /** Short rows with names alone, for a phone. */
  readonly isNarrow: boolean;
  readonly measureName: Measure;
  readonly measureNote: Measure;
}

export interface PlacedPaper extends Point {
  readonly id: string;
  readonly radius: number;
  readonly name: string;
  readonly note: readonly string[];
  readonly textX: number;
  /** A dotted path to a text that stands away from its mark; empty for none. */
  readonly leader: string;
}

export interface PlanScene extends StageSize {
  readonly papers: readonly PlacedPaper[];
  readonly branches: readonly { readonly id: string; readonly path: string }[];
  readonly bands: readonly {
    readonly title: string;
    readonly textX: number;
    readonly top: number;
    readonly bottom: number;
  }[];
  readonly years: readonly { readonly year: number; readonly x: number; readonly path: string }[];
}

const noteLine = 16;
const textGap = 10;
const titleX = 52;

const wide = {
  axis: 26,
  title: 30,
  leastRow: 42,
  greatestRow: 84,
  radius: 11,
  basisRadius: 6.5,
  margin: 20,
  greatestStep: 180,
};
const narrow = {
  axis: 22,
  title: 0,
  leastRow: 23,
  greatestRow: 23,
  radius: 9,
  basisRadius: 5,
  margin: 8,
  greatestStep: 44,
};
/** Between the marks of two columns, the widest that fits. */
const steps = [56, 48, 40, 34, 28] as const;

export function planLayout({ stages, basis }: PlanInput, size: PlanSize): PlanScene {
  const sizes = size.isNarrow ? narrow : wide;
  const rows = withBasis(stages, basis);
  const isBasis = new Set(basis.map(({ id }) => id));
  const room = size.height - sizes.axis - stages.length * sizes.title;
  const rowHeight = clamp(room / Math.max(1, rows.length), sizes.leastRow, sizes.greatestRow);
  const noteLines = size.isNarrow ? 0 : rowHeight >= 54 ? 2 : 1;
  const columns = planColumns(rows);
  const byId = new Map(rows.map((row) => [row.id, row]));
  const textWidth = ({ name, note }: PlanPaper): number =>
    Math.max(size.measureName(name), noteLines === 0 ? 0 : size.measureNote(note) / noteLines + (noteLines - 1) * 24);
  const widest = columns.map(({ ids }) => Math.max(...ids.map((id) => textWidth(byId.get(id)!))));
  const columnOf = new Map(columns.flatMap(({ ids }, at) => ids.map((id) => [id, at] as const)));
  const spans = rows.flatMap(({ parent }, heir) => {
    const origin = rows.findIndex(({ id }) => id === parent);
    return origin < 0
      ? []
      : { column: columnOf.get(parent!)!, from: Math.min(origin, heir), to: Math.max(origin, heir) };
  });
  /** The columns in which a branch passes a row, or the gap before it at `row - 0.5`. */
  const passing = (row: number) => spans.filter(({ from, to }) => from < row && row < to).map(({ column }) => column);
  const isCrossed = rows.some(({ id }, at) => passing(at).some((column) => column > columnOf.get(id)!));
  // A text that a branch would cross moves right of that branch. Close columns keep it near its mark.
  const greatestStep = isCrossed ? Math.min(steps[2], size.width / 2 / columns.length) : sizes.greatestStep;
  const columnX = spread(widest, size.width, { ...sizes, greatestStep });
  const clearOfBranches = (row: number, x: number, width: number): number =>
    passing(row)
      .map((column) => columnX[column]!)
      .sort((a, b) => a - b)
      .reduce((left, line) => (line > left - textGap && line < left + width + textGap ? line + textGap : left), x);
  const texts: Box[] = [];
  const papers: PlacedPaper[] = [];
  const bands: PlanScene['bands'][number][] = [];
  let y = sizes.axis;
  stages.forEach(({ title }, stage) => {
    const top = y;
    const titleWidth = size.measureName(title);
    const left = clearOfBranches(rows.findIndex((row) => row.stage === stage) - 0.5, titleX, titleWidth);
    y += sizes.title;
    texts.push({ left, right: left + titleWidth, top, bottom: y });
    for (const row of rows.filter((each) => each.stage === stage)) {
      const radius = isBasis.has(row.id) ? sizes.basisRadius : sizes.radius;
      const x = columnX[columnOf.get(row.id)!]!;
      const beside = x + sizes.radius + textGap;
      const textX = clearOfBranches(
        rows.indexOf(row),
        beside,
        Math.max(size.measureName(row.name), size.measureNote(row.note)),
      );
      const textRoom = Math.max(24, size.width - 6 - textX);
      const note = noteLines === 0 ? [] : wrapText(row.note, textRoom, size.measureNote, noteLines);
      const middle = y + (rowHeight - note.length * noteLine) / 2;
      papers.push({
        id: row.id,
        x,
        y: middle,
        radius,
        textX,
        note,
        name: cutText(row.name, textRoom, size.measureName),
        leader: textX - beside > textGap ? `M${x + radius + 4} ${middle}H${textX - 4}` : '',
      });
      const right = textX + Math.max(size.measureName(row.name), ...note.map(size.measureNote));
      texts.push({ left: textX, right, top: y, bottom: y + rowHeight });
      y += rowHeight;
    }
    bands.push({ title, textX: left, top, bottom: y });
  });
  const yearLine = (x: number): string => {
    const behind = texts.filter(({ left, right }) => left - 4 < x && x < right + 4);
    return `M${x} ${sizes.axis - 4}${behind.map(({ top, bottom }) => `V${top}M${x} ${bottom}`).join('')}V${y}`;
  };
  return {
    papers,
    branches: branchesOf(rows, papers),
    bands,
    years: columns.flatMap(({ year }, at) =>
      year === null ? [] : [{ year, x: columnX[at]!, path: yearLine(columnX[at]!) }],
    ),
    width: size.width,
    height: y,
  };
}

interface Row extends PlanPaper {
  readonly stage: number;
}

/** Each paper of the basis above the first that comes from it; the youngest is put in first, for older ones may be its origin. */
function withBasis(stages: PlanInput['stages'], basis: readonly PlanPaper[]): Row[] {
  const rows = stages.flatMap(({ papers }, stage) => papers.map((paper): Row => ({ ...paper, stage })));
  for (const paper of [...basis].reverse()) {
    const heir = Math.max(
      0,
      rows.findIndex(({ parent }) => parent === paper.id),
    );
    rows.splice(heir, 0, { ...paper, stage: rows[heir]?.stage ?? 0 });
  }
  return rows;
}

/** The x of each column: as far apart as fits, so that the text right of each has the room that it needs. */
function spread(widest: readonly number[], width: number, { margin, radius, greatestStep }: typeof wide): number[] {
  const first = margin + radius;
  for (const step of steps) {
    const latest = latestPlaces(widest, width - radius - textGap - 8, step);
    if (latest[0]! < first && step !== steps.at(-1)) continue;
    const places: number[] = [];
    latest.forEach((most) => {
      const before = places.at(-1);
      if (before === undefined) places.push(first);
      else places.push(Math.min(before + greatestStep, Math.max(before + step, most)));
    });
    // Where text cannot have its room, the marks still stay on the stage.
    const excess = Math.max(1, places.at(-1)! / (width - 90));
    return places.map((x) => first + (x - first) / excess);
  }
  return [];
}

function latestPlaces(widest: readonly number[], width: number, step: number): number[] {
  const latest: number[] = [];
  for (let at = widest.length - 1; at >= 0; at--) {
    latest.unshift(Math.min(width - widest[at]!, (latest[0] ?? Number.POSITIVE_INFINITY) - step));
  }
  return latest;
}

function branchesOf(rows: readonly Row[], papers: readonly PlacedPaper[]): PlanScene['branches'] {
  const placed = new Map(papers.map((paper) => [paper.id, paper]));
  return rows.flatMap(({ id, parent }) => {
    const [heir, origin] = [placed.get(id)!, parent === null ? undefined : placed.get(parent)];
    if (origin === undefined) return [];
    const start = origin.y + Math.sign(heir.y - origin.y) * origin.radius;
    const points = [
      { x: origin.x, y: start },
      { x: origin.x, y: heir.y },
      { x: heir.x - heir.radius, y: heir.y },
    ];
    return [{ id, path: roundedPath(points, 6) }];
  });
}
