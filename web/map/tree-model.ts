/** The picture of a family tree: dense, as an outline, or by themes. Titles fill the room that the layout leaves. */
import { paperWeights } from '../../graph/layout/stemma-rows.ts';
import { outlineLayout } from '../layouts/outline-layout.ts';
import type { Scene, StageSize } from '../layouts/scene.ts';
import { labelOffset, type StemmaInput, stemmaLayout } from '../layouts/stemma-layout.ts';
import { themeLayout } from '../layouts/theme-layout.ts';
import { minTitleRoom, roomInTree } from '../layouts/title-room.ts';
import { cutText } from '../layouts/wrap-text.ts';
import type { Answer } from '../state/answer.ts';
import { axisHeight } from './ground-layers.ts';
import { treeFontSize } from './labels-layer.ts';
import type { MapModel } from './map-model.ts';
import { measureOnCanvas } from './shapes.ts';

/** A system is drawn as a paper with so many citations at least: a smaller square looks like a dot. */
const leastOfSystem = 12;
const outlineRow = 34;

export function treePicture(
  kind: 'stemma' | 'outline',
  answer: Answer,
  looks: MapModel['looks'],
  size: StageSize,
): Pick<MapModel, 'scene' | 'looks'> {
  const labelWidth = (id: string): number => {
    const { label, suffix } = looks.get(id)!;
    return measureOnCanvas(suffix === '' ? label : `${label} ${suffix}`, treeFontSize, true) + 2;
  };
  // Themes give each paper a row and draw few of them, so only those are measured.
  const inputs = inputsOf(answer, looks, answer.themes === undefined ? labelWidth : () => 0);
  const scene = sceneOf(kind, answer, inputs, size);
  const taken = new Map(scene.nodes.map(({ id, radius }) => [id, radius + labelOffset + labelWidth(id)]));
  const measure = (text: string) => measureOnCanvas(text, treeFontSize);
  const isNamed = new Set(answer.papers.flatMap(({ paper }) => (paper.shortName === undefined ? [] : paper.id)));
  const titled = new Map(looks);
  for (const [id, room] of roomInTree(scene, (each) => taken.get(each)!)) {
    const look = looks.get(id)!;
    const left = room - taken.get(id)!;
    // Among many papers a short name says enough.
    if (left < minTitleRoom || (answer.themes === undefined && isNamed.has(id))) continue;
    const note = [look.note, look.title].filter((part) => part !== '').join(' · ');
    titled.set(id, { ...look, note: cutText(note, left, measure) });
  }
  return { scene, looks: titled };
}

function sceneOf(
  kind: 'stemma' | 'outline',
  { themes }: Answer,
  inputs: readonly StemmaInput[],
  size: StageSize,
): Scene {
  const isNarrow = kind === 'outline';
  const marginTop = isNarrow ? 6 : axisHeight + 6;
  if (themes !== undefined) return themeLayout(inputs, themes, { ...size, marginTop, isNarrow });
  if (isNarrow) return outlineLayout(inputs, { width: size.width, marginTop, rowHeight: outlineRow });
  return stemmaLayout(inputs, { ...size, marginTop, marginSide: 16, leastRow: 17, greatestRow: 27 });
}

function inputsOf(answer: Answer, looks: MapModel['looks'], labelWidth: (id: string) => number): StemmaInput[] {
  const rootYear = answer.papers.find(({ side }) => side === 'root')?.paper.year ?? null;
  const weights = paperWeights(answer.papers, answer.citations);
  return answer.papers.map(({ paper, side, parent, isSystem }): StemmaInput => {
    const { importance } = looks.get(paper.id)!;
    return {
      id: paper.id,
      // Some systems took an idea up years after they began.
      year: isSystem === true && isBefore(paper.year, rootYear) ? rootYear : paper.year,
      side: side === 'newer' || side === 'older' ? side : 'root',
      parent,
      weight: weights.get(paper.id)!,
      citations: isSystem === true ? Math.max(importance, leastOfSystem) : importance,
      labelWidth: labelWidth(paper.id),
    };
  });
}

function isBefore(year: number | null, other: number | null): boolean {
  return year !== null && other !== null && year < other;
}
