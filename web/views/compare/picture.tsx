/** Two papers in the middle, what they rest on at the left, what was built on them at the right. */
import { Drawing, Lines, narrowBelow, PaperShape } from '../../drawing/drawing.tsx';
import { measureText } from '../../drawing/measure.ts';
import { usePaperColor } from '../../drawing/paper-color.ts';
import { type CompareScene, compareLayout, markRadius, partingLine } from '../../layouts/compare-layout.ts';
import { Stage } from '../../map/stage.tsx';
import { type CompareAnswer, type CompareQuestion, compareKind, type Part, parts } from '../../questions/compare.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';
import { type ComparedItem, partGroup, partingOf } from './groups.ts';

export function ComparePicture({ question, answer }: Shown<CompareQuestion, CompareAnswer>) {
  if ('first' in answer) return <Stage question={question} answer={answer} />;
  const { of, and, papers } = answer;
  const [first, second] = [of, and].map(({ papers: own }) => papers.find(({ id }) => id === own[0])?.id ?? null);
  return (
    <Drawing
      label={compareKind.title(question, answer)}
      legend="The grey band belongs to both. Dots: papers, in the color of their cluster. Squares: systems in use. The best known of each group are shown; a title opens all of them."
      draw={(size) => {
        const group = (part: Part) => partGroup(answer, part);
        const scene = compareLayout(
          {
            names: [of.text, and.text],
            restOn: [group('restsOnlyFirst'), group('common'), group('restsOnlySecond')],
            buildOn: [group('onlyFirst'), group('buildOnBoth'), group('onlySecond')],
            parting: partingOf(answer),
          },
          {
            ...size,
            isNarrow: size.width < narrowBelow,
            measure: measureText(size.width < narrowBelow ? 12 : 13),
            measureTitle: measureText(size.width < narrowBelow ? 12 : 13, 600),
          },
        );
        return { ...scene, shapes: <Shapes question={question} scene={scene} ids={[first ?? null, second ?? null]} /> };
      }}
    />
  );
}

interface ShapesProps {
  readonly question: CompareQuestion;
  readonly scene: CompareScene<ComparedItem>;
  /** Of the two in the middle; null for topics. */
  readonly ids: readonly (string | null)[];
}

function Shapes({ question, scene, ids }: ShapesProps) {
  const { actions } = useExplorer();
  const { groups, curves, marks, band, parting } = scene;
  const [first, second] = marks;
  return (
    <>
      <rect y={band.top} width="100%" height={band.bottom - band.top} class="both-band" />
      {curves.map(({ path, side }) => (
        <path key={path} d={path} class={`compare-line is-${side}`} />
      ))}
      {parting !== null && <line x1={first!.x} x2={second!.x} y1={first!.y} y2={second!.y} class="parting-line" />}
      {marks.map(({ x, y, name, nameY }, at) => (
        <Compared key={name} id={ids[at] ?? null} x={x} y={y} name={name} nameY={nameY} />
      ))}
      {parting !== null && <Parting {...parting} />}
      {groups.map((group, at) => (
        <g key={parts[at]}>
          {/* biome-ignore lint/a11y/noStaticElementInteractions: the list beside the picture has buttons for the keyboard */}
          <g class="group-title" onClick={() => actions.ask({ ...question, part: parts[at]! })}>
            <Lines x={group.x} y={group.y} lines={[group.group.title]} class="strong" />
            <Lines {...group.total} lines={[group.group.total]} class="note" />
          </g>
          {group.items.length > 0 && (
            <path d={group.bracket} class={`compare-line ${at < 3 ? 'is-older' : 'is-bracket'}`} />
          )}
          {group.items.map((placed) => (
            <Item key={placed.item.id} {...placed} />
          ))}
        </g>
      ))}
    </>
  );
}

interface ComparedProps {
  readonly id: string | null;
  readonly x: number;
  readonly y: number;
  readonly name: string;
  readonly nameY: number;
}

function Compared({ id, x, y, name, nameY }: ComparedProps) {
  const colorOf = usePaperColor();
  const shapes = (
    <>
      <circle cx={x} cy={y} r={markRadius} fill={id === null ? 'var(--accent)' : colorOf(id)} class="dot-mark" />
      <Lines x={x} y={nameY} lines={[name]} class="compared strong" />
    </>
  );
  return id === null ? shapes : <PaperShape id={id}>{shapes}</PaperShape>;
}

function Parting({ x, y, width, height, lines }: NonNullable<CompareScene<ComparedItem>['parting']>) {
  return (
    <g class="parting">
      <rect x={x} y={y} width={width} height={height} rx={5} />
      <Lines x={x + width / 2} y={y + partingLine + 3} lines={['Where they part']} class="strong" />
      <Lines x={x + width / 2} y={y + 2 * partingLine + 3} lines={lines} lineHeight={partingLine} />
    </g>
  );
}

function Item({ item, x, y, name, yearX }: CompareScene<ComparedItem>['groups'][number]['items'][number]) {
  const colorOf = usePaperColor();
  const shapes = (
    <>
      {item.isSystem ? (
        <rect x={x + 1} y={y - 4} width={8} height={8} class="system-mark" />
      ) : (
        <circle cx={x + 5} cy={y} r={5} fill={colorOf(item.id)} />
      )}
      <Lines x={x + 17} y={y + 4.5} lines={[name]} />
      {yearX !== null && <Lines x={yearX} y={y + 4.5} lines={[String(item.year)]} class="note" />}
    </>
  );
  return item.paper === null ? <g>{shapes}</g> : <PaperShape id={item.paper}>{shapes}</PaperShape>;
}
