/** The plan as a family tree: the numbers of the list, years from left to right, stages as bands. */
import { pictureTitle } from '../../../graph/layout/picture-labels.ts';
import type { Plan } from '../../api/client.ts';
import { Drawing, type DrawingSize, Lines, PaperShape } from '../../drawing/drawing.tsx';

import { type PlacedPaper, type PlanPaper, type PlanScene, planLayout } from '../../layouts/plan-layout.ts';
import { measureText } from '../../map/shapes.ts';
import type { PlanQuestion } from '../../questions/plan.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';
import { planLabels, planProgress, readingPlaces } from './plan-progress.ts';

export function PlanPicture({ answer }: Shown<PlanQuestion, Plan>) {
  const hasBasis = answer.basis.length > 0;
  const hasTakes = answer.stages.some(({ papers }) => papers.some((each) => takenBy(each) !== null));
  const hasLines = hasBasis || answer.stages.some(({ papers }) => papers.some(({ parent }) => parent !== null));
  const legend = [
    'Numbers: the order to read in.',
    hasBasis && 'Small rings: not in the plan, but it rests on them.',
    hasLines && 'A line comes from the paper that this one builds on most.',
    hasTakes && 'Under a short name: what the paper takes from there, or else its title.',
  ];
  return (
    <Drawing
      label={`Study plan for ${answer.goal.text}, as a family tree`}
      legend={legend.filter((part) => part !== false).join(' ')}
      draw={(size) => {
        const scene = sceneOf(answer, size);
        return { ...scene, shapes: <Shapes plan={answer} scene={scene} isNarrow={size.isNarrow} /> };
      }}
    />
  );
}

/** What a paper with a short name takes from its parent. Null if only counts of shared references or citers are known. */
function takenBy({ paper, takes, evidence }: Plan['basis'][number]): string | null {
  return paper.shortName === undefined || evidence !== undefined ? null : takes;
}

function sceneOf({ stages, basis }: Plan, size: DrawingSize): PlanScene {
  const labels = planLabels({ stages, basis });
  const planned = readingPlaces({ stages });
  const toPaper = (each: Plan['basis'][number]): PlanPaper => {
    const { paper, parent } = each;
    const note = takenBy(each) ?? pictureTitle(paper);
    return { id: paper.id, year: paper.year, parent, name: labels.get(paper.id)!, note };
  };
  const easier = (id: string | undefined) =>
    id === undefined ? null : `the harder original: number ${planned.get(id)} tells the same`;
  return planLayout(
    {
      stages: stages.map(({ title, papers }) => ({ title, papers: papers.map(toPaper) })),
      basis: basis.map((each) => ({ ...toPaper(each), note: easier(each.toldBy) ?? toPaper(each).note })),
    },
    { ...size, measureName: size.isNarrow ? measureText(12) : measureText(13.5, true), measureNote: measureText(12.5) },
  );
}

interface ShapesProps {
  readonly plan: Plan;
  readonly scene: PlanScene;
  readonly isNarrow: boolean;
}

function Shapes({ plan, scene, isNarrow }: ShapesProps) {
  const { papersRead } = useExplorer();
  const places = readingPlaces(plan);
  const { next } = planProgress(plan, new Set(papersRead.value.keys()));
  return (
    <>
      {scene.bands.map(({ title, top, bottom }, at) => (
        <rect key={title} y={top} width="100%" height={bottom - top} class={at % 2 === 0 ? 'band is-odd' : 'band'} />
      ))}
      <YearLines scene={scene} />
      {scene.branches.map(({ id, path }) => (
        <path key={id} d={path} class="branch" />
      ))}
      {!isNarrow &&
        scene.bands.map(({ title, textX, top }) => (
          <Lines key={title} x={textX} y={top + 19} lines={[title]} class="strong" />
        ))}
      {scene.papers.map((paper) => (
        <PaperShape key={paper.id} id={paper.id} class={places.has(paper.id) ? '' : 'is-basis'}>
          <Mark
            paper={paper}
            place={places.get(paper.id) ?? null}
            isRead={papersRead.value.has(paper.id)}
            isNext={paper.id === next}
          />
          <path d={paper.leader} class="leader" />
          <Lines x={paper.textX} y={paper.y + 4.5} lines={[paper.name]} class="name" />
          <Lines x={paper.textX} y={paper.y + 20.5} lines={paper.note} class="note" />
        </PaperShape>
      ))}
    </>
  );
}

function YearLines({ scene: { years } }: { readonly scene: PlanScene }) {
  let free = 0;
  return (
    <>
      {years.map(({ year, x, path }) => {
        const hasRoom = x - 16 >= free;
        if (hasRoom) free = x + 18;
        return (
          <g key={year}>
            <path d={path} class="year-line" />
            {hasRoom && (
              <text x={Math.max(x, 15)} y={15} class="year">
                {year}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}

interface MarkProps {
  readonly paper: PlacedPaper;
  /** null: not in the plan. */
  readonly place: number | null;
  readonly isRead: boolean;
  readonly isNext: boolean;
}

function Mark({ paper: { x, y, radius }, place, isRead, isNext }: MarkProps) {
  return (
    <>
      {isNext && <circle cx={x} cy={y} r={radius + 4} class="next-ring" />}
      <circle cx={x} cy={y} r={radius} class={isRead ? 'plan-mark is-read' : 'plan-mark'} />
      {isRead ? (
        <path
          d={`M${x - radius * 0.4} ${y}l${radius * 0.3} ${radius * 0.32}l${radius * 0.5} ${-radius * 0.6}`}
          class="tick"
        />
      ) : (
        place !== null && (
          <text x={x} y={y + radius * 0.38} class="plan-number">
            {place}
          </text>
        )
      )}
    </>
  );
}
