/** The ways from one paper to another, time from left to right; on a phone from top to bottom. */
import { pictureLabels, withPictureLabels } from '../../../graph/layout/picture-labels.ts';
import type { PathsAnswer } from '../../api/client.ts';
import { Drawing, Lines, PaperShape } from '../../drawing/drawing.tsx';

import { type PathScene, pathLayout, pathLineHeight } from '../../layouts/path-layout.ts';
import { outlineLineHeight, type PathOutline, pathOutline } from '../../layouts/path-outline.ts';
import type { StageSize } from '../../layouts/scene.ts';
import { measureText } from '../../map/shapes.ts';
import { usePaperColor } from '../../panels/papers/cluster-dot.tsx';
import { inTime, type PathQuestion, papersOnWays, pathKind, waysOf } from '../../questions/path.ts';
import { noteBeside } from '../../state/paper-words.ts';
import type { Shown } from '../../state/question.ts';
import { chosenWay } from './chosen-way.ts';

export function PathPicture({ question, answer }: Shown<PathQuestion, PathsAnswer>) {
  const ways = waysOf(answer);
  const hasWay = ways.length > 0;
  const near = hasWay ? [] : nearBoth(answer);
  // With nothing between them the two stand apart: their line is not drawn.
  const chains = hasWay ? ways : near.length > 0 ? near : [inTime(answer).map(({ id }) => id)];
  const isApart = !hasWay && near.length === 0;
  return (
    <Drawing
      label={pathKind.title(question, answer)}
      legend={hasWay ? waysLegend : `No chain of citations leads from one to the other.${isApart ? '' : nearLegend}`}
      draw={(size) => {
        if (size.isNarrow) {
          const scene = outlineOf(answer, chains, size);
          return { ...scene, shapes: <Outline scene={isApart ? { ...scene, lines: [] } : scene} /> };
        }
        const scene = sceneOf(answer, chains, size);
        const chosen = hasWay ? (chains[chosenWay.value] ?? []) : [];
        return { ...scene, shapes: <Ways scene={isApart ? { ...scene, lines: [] } : scene} chosen={chosen} /> };
      }}
    />
  );
}

const waysLegend = 'Older on the left. Under each line: how the newer paper follows from the older one.';
const nearLegend = ' Between them: papers that cite both, or that both cite.';

/** Chains with one paper in the middle that both have to do with. */
function nearBoth({ connectors }: PathsAnswer): readonly (readonly string[])[] {
  return connectors.map(({ path }) => path).filter(({ length }) => length === 3);
}

function sceneOf(answer: PathsAnswer, chains: readonly (readonly string[])[], size: StageSize): PathScene {
  const papers = new Map(answer.papers.map((paper) => [paper.id, paper]));
  const labels = pictureLabels(papersOnWays(answer));
  const steps = new Map(answer.steps.map((step) => [`${step.citing} ${step.cited}`, step]));
  return pathLayout(
    {
      chains,
      paperOf: (id) => ({ name: labels.get(id)!, note: noteBeside(papers.get(id)!, labels.get(id)!) }),
      stepOf: (newer, older) => {
        const { says = '', takes = null } = steps.get(`${newer} ${older}`) ?? {};
        return { says: `${withPictureLabels(says, answer.papers)}${takes === null ? '' : ':'}`, takes: takes ?? '' };
      },
    },
    { ...size, measureName: measureText(15, true), measureNote: measureText(13) },
  );
}

function Ways({ scene: { marks, lines }, chosen }: { readonly scene: PathScene; readonly chosen: readonly string[] }) {
  const colorOf = usePaperColor();
  const isChosen = (older: string, newer: string) =>
    chosen[chosen.indexOf(older) + 1] === newer && chosen.includes(older);
  const ordered = [...lines].sort((a, b) => Number(isChosen(a.older, a.newer)) - Number(isChosen(b.older, b.newer)));
  return (
    <>
      {ordered.map(({ older, newer, path }) => (
        <path key={`${older} ${newer}`} d={path} class={isChosen(older, newer) ? 'way-line is-chosen' : 'way-line'} />
      ))}
      {lines.map(({ older, newer, says, takes }) => (
        <g key={`${older} ${newer}`}>
          <Lines {...says} lineHeight={pathLineHeight} class="note" />
          <Lines {...takes} lineHeight={pathLineHeight} />
        </g>
      ))}
      {marks.map(({ id, x, y, radius, name, note }) => (
        <PaperShape key={id} id={id}>
          <circle cx={x} cy={y} r={radius} fill={colorOf(id)} class="dot-mark" />
          <Lines {...name} class="way-paper strong" />
          <Lines {...note} lineHeight={pathLineHeight} class="note" />
        </PaperShape>
      ))}
    </>
  );
}

function outlineOf(answer: PathsAnswer, chains: readonly (readonly string[])[], { width }: StageSize): PathOutline {
  const labels = pictureLabels(papersOnWays(answer));
  return pathOutline(chains, (id) => labels.get(id)!, { width, measure: measureText(12.5, true) });
}

function Outline({ scene: { marks, lines } }: { readonly scene: PathOutline }) {
  const colorOf = usePaperColor();
  return (
    <>
      {lines.map(({ path, isBest }) => (
        <path key={path} d={path} class={isBest ? 'way-line is-chosen' : 'way-line'} />
      ))}
      {marks.map(({ id, x, y, radius, lines: name }) => (
        <PaperShape key={id} id={id}>
          <circle cx={x} cy={y} r={radius} fill={colorOf(id)} class="dot-mark" />
          <Lines
            x={x + radius + 6}
            y={y + 4 - ((name.length - 1) * outlineLineHeight) / 2}
            lines={name}
            lineHeight={outlineLineHeight}
            class="strong"
          />
        </PaperShape>
      ))}
    </>
  );
}
