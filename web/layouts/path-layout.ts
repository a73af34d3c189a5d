/**
 * How one paper led to another, from left to right: the best chain straight on top, others below it, each step with a sentence
 * under its line, each paper with its name above its mark.
 */

import { clamp } from '../../graph/model/clamp.ts';
import { type Lane, pathLanes } from './path-lanes.ts';
import { type Point, roundedPath } from './rounded-path.ts';
import type { StageSize } from './scene.ts';
import { cutText, type Measure, wrapText } from './wrap-text.ts';

export interface PathPaper {
  readonly name: string;
  /** "1978 · Time, Clocks, and the Ordering of Events" */
  readonly note: string;
}

export interface PathStep {
  /** "Paxos builds on Lamport clocks" */
  readonly says: string;
  readonly takes: string;
}

export interface PathInput {
  /** From the older to the newer paper, best first. */
  readonly chains: readonly (readonly string[])[];
  readonly paperOf: (id: string) => PathPaper;
  readonly stepOf: (newer: string, older: string) => PathStep;
}

export interface PathSize extends StageSize {
  readonly measureName: Measure;
  readonly measureNote: Measure;
}

/** `y` is the baseline of the first line. */
export interface TextBlock extends Point {
  readonly lines: readonly string[];
}

export interface PathMark extends Point {
  readonly id: string;
  readonly radius: number;
  readonly name: TextBlock;
  readonly note: TextBlock;
}

export interface PathLine {
  readonly older: string;
  readonly newer: string;
  readonly path: string;
  readonly says: TextBlock;
  readonly takes: TextBlock;
}

export interface PathScene extends StageSize {
  readonly marks: readonly PathMark[];
  readonly lines: readonly PathLine[];
}

export const pathLineHeight = 17;
const margin = { left: 36, top: 20, bottom: 16 };
/** The room for the name and title of the last paper. The fewer the steps, the more it gets. */
const lastRoom = { min: 168, max: 380 };
const leastStep = 118;
const radius = { best: 10, other: 7 };
/** Between a mark and the text above it, and between a line and the text below it. */
const gap = 8;
const mostBetweenLanes = 90;
const mostNoteLines = 3;
const mostStepLines = 6;

interface MeasuredLane extends Lane {
  readonly names: readonly { readonly id: string; readonly name: string; readonly note: readonly string[] }[];
  readonly steps: readonly { readonly says: readonly string[]; readonly takes: readonly string[] }[];
  /** Room that the texts take above and below its line. */
  readonly above: number;
  readonly below: number;
}

export function pathLayout(input: PathInput, size: PathSize): PathScene {
  const { lanes, places, length } = pathLanes(input.chains);
  const right = clamp((size.width - margin.left) / (length + 1), lastRoom.min, lastRoom.max);
  const step = Math.max(leastStep, (size.width - margin.left - right) / Math.max(1, length));
  const xOf = (id: string) => margin.left + places.get(id)! * step;
  const measured = lanes.map((lane, at) => measureLane(lane, at === 0, input, xOf, right, size));
  const used = measured.reduce((sum, { above, below }) => sum + above + below, margin.top + margin.bottom);
  const spare = clamp((size.height - used) / (lanes.length + 1), 14, mostBetweenLanes);
  const marks: PathMark[] = [];
  const lines: PathLine[] = [];
  const placed = new Map<string, PathMark>();
  // Few lanes stand in the middle of the stage.
  let y = margin.top + Math.max(0, size.height - used - spare * (lanes.length + 1)) / 2;
  measured.forEach((lane, at) => {
    y += spare + lane.above;
    for (const mark of marksOf(lane, xOf, y, at === 0)) {
      marks.push(mark);
      placed.set(mark.id, mark);
    }
    lines.push(...linesOf(lane, placed, y));
    y += lane.below;
  });
  return {
    marks,
    lines,
    width: Math.max(size.width, margin.left + length * step + right),
    height: Math.max(size.height, y + margin.bottom),
  };
}

function measureLane(
  lane: Lane,
  isBest: boolean,
  { paperOf, stepOf }: PathInput,
  xOf: (id: string) => number,
  right: number,
  { measureName, measureNote }: PathSize,
): MeasuredLane {
  const { papers } = lane;
  const own = isBest ? papers : papers.slice(1, -1);
  const names = own.map((id) => {
    const next = papers[papers.indexOf(id) + 1];
    const room = next === undefined ? right : xOf(next) - xOf(id) - 14;
    const { name, note } = paperOf(id);
    return {
      id,
      name: cutText(name, room, measureName),
      note: wrapText(note, Math.min(room, lastRoom.max), measureNote, mostNoteLines),
    };
  });
  const steps = papers.slice(1).map((newer, at) => {
    const older = papers[at]!;
    const room = xOf(newer) - xOf(older) - 32;
    const { says, takes } = stepOf(newer, older);
    const first = wrapText(says, room, measureNote, 3);
    return { says: first, takes: wrapText(takes, room, measureNote, mostStepLines - first.length) };
  });
  const above = Math.max(0, ...names.map(({ note }) => (1 + note.length) * pathLineHeight + gap));
  const below = Math.max(0, ...steps.map(({ says, takes }) => (says.length + takes.length) * pathLineHeight + gap));
  return { ...lane, names, steps, above: above + radius.best, below: below + radius.best };
}

function marksOf({ names }: MeasuredLane, xOf: (id: string) => number, y: number, isBest: boolean): PathMark[] {
  const size = isBest ? radius.best : radius.other;
  return names.map(({ id, name, note }) => {
    const x = xOf(id);
    const lastLine = y - size - gap;
    const firstNote = lastLine - (note.length - 1) * pathLineHeight;
    const textX = x - size;
    const nameBlock = { x: textX, y: firstNote - pathLineHeight - 1, lines: [name] };
    return { id, x, y, radius: size, name: nameBlock, note: { x: textX, y: firstNote, lines: note } };
  });
}

function linesOf({ papers, steps }: MeasuredLane, placed: ReadonlyMap<string, PathMark>, y: number): PathLine[] {
  return steps.map(({ says, takes }, at) => {
    const [older, newer] = [placed.get(papers[at]!)!, placed.get(papers[at + 1]!)!];
    // From a mark of another lane down to this one, and up again at its end; between marks of this lane straight on.
    const start = older.y === y ? { x: older.x + older.radius, y } : { x: older.x, y: older.y + older.radius };
    const end = newer.y === y ? { x: newer.x - newer.radius, y } : { x: newer.x, y: newer.y + newer.radius };
    const corners = [older.y === y ? [] : [{ x: older.x, y }], newer.y === y ? [] : [{ x: newer.x, y }]].flat();
    const text = { x: older.x + 20, y: y + radius.best + gap + 8 };
    return {
      older: older.id,
      newer: newer.id,
      path: roundedPath([start, ...corners, end], 10),
      says: { ...text, lines: says },
      takes: { ...text, y: text.y + says.length * pathLineHeight, lines: takes },
    };
  });
}
