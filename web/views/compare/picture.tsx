/** Two papers in the middle, what they rest on at the left, what was built on them at the right. */
import { Drawing, Lines, PaperShape } from '../../drawing/drawing.tsx';
import {
  type CompareScene,
  compareLayout,
  markRadius,
  type PlacedItem,
  partingLine,
  textOffset,
} from '../../layouts/compare-layout.ts';
import { measureText } from '../../map/shapes.ts';
import { Stage } from '../../map/stage.tsx';
import { usePaperColor } from '../../panels/papers/cluster-dot.tsx';
import { type CompareAnswer, type CompareQuestion, compareKind, type Part, parts } from '../../questions/compare.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';
import { partGroup, partingOf } from './groups.ts';

export function ComparePicture({ question, answer }: Shown<CompareQuestion, CompareAnswer>) {
  if ('first' in answer) return <Stage question={question} answer={answer} />;
  const { of, and, papers } = answer;
  const ids = [of, and].map(({ papers: own }) => papers.find(({ id }) => id === own[0])?.id ?? null);
  return (
    <Drawing
      label={compareKind.title(question, answer)}
      legend="The grey band belongs to both. Dots: papers, in the color of their cluster. Squares: systems in use. The best known of each group are shown; a title opens all of them."
      draw={(size) => {
        const group = (part: Part) => partGroup(answer, part);
        const input = {
          names: [of.text, and.text],
          restOn: [group('restsOnlyFirst'), group('common'), group('restsOnlySecond')],
          buildOn: [group('onlyFirst'), group('buildOnBoth'), group('onlySecond')],
          parting: partingOf(answer),
        } as const;
        const font = size.isNarrow ? 12 : 13;
        const scene = compareLayout(input, {
          ...size,
          measure: measureText(font),
          measureTitle: measureText(font, true),
        });
        return { ...scene, shapes: <Shapes question={question} scene={scene} ids={ids} /> };
      }}
    />
  );
}

interface ShapesProps {
  readonly question: CompareQuestion;
  readonly scene: CompareScene;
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
      {marks.map((mark, at) => (
        <Compared key={mark.name} id={ids[at] ?? null} {...mark} />
      ))}
      {parting !== null && <Parting {...parting} />}
      {groups.map(({ side, third, x, y, title, total, totalAt, bracket, items }) => {
        const part = parts[side === 'older' ? third : 3 + third]!;
        return (
          <g key={part}>
            {/* biome-ignore lint/a11y/noStaticElementInteractions: the list beside the picture has buttons for the keyboard */}
            <g class="group-title" onClick={() => actions.ask({ ...question, part })}>
              <Lines x={x} y={y} lines={[title]} class="strong" />
              <Lines {...totalAt} lines={[total]} class="note" />
            </g>
            {items.length > 0 && <path d={bracket} class={`compare-line is-bracket is-${side}`} />}
            {items.map((item) => (
              <Item key={item.id} {...item} />
            ))}
          </g>
        );
      })}
    </>
  );
}

function Compared({ id, x, y, name, nameY }: CompareScene['marks'][number] & { readonly id: string | null }) {
  const colorOf = usePaperColor();
  const shapes = (
    <>
      <circle cx={x} cy={y} r={markRadius} fill={id === null ? 'var(--accent)' : colorOf(id)} class="dot-mark" />
      <Lines x={x} y={nameY} lines={[name]} class="compared strong" />
    </>
  );
  return id === null ? shapes : <PaperShape id={id}>{shapes}</PaperShape>;
}

function Parting({ x, y, width, height, lines }: NonNullable<CompareScene['parting']>) {
  return (
    <g class="parting">
      <rect x={x} y={y} width={width} height={height} rx={5} />
      <Lines x={x + width / 2} y={y + partingLine + 3} lines={['Where they part']} class="strong" />
      <Lines x={x + width / 2} y={y + 2 * partingLine + 3} lines={lines} lineHeight={partingLine} />
    </g>
  );
}

function Item({ id, paper, isSystem, x, y, name, note, noteX }: PlacedItem) {
  const colorOf = usePaperColor();
  const shapes = (
    <>
      {isSystem ? (
        <rect x={x + 1} y={y - 4} width={8} height={8} class="system-mark" />
      ) : (
        <circle cx={x + 5} cy={y} r={5} fill={colorOf(id)} />
      )}
      <Lines x={x + textOffset} y={y + 4.5} lines={[name]} />
      {note !== '' && <Lines x={noteX} y={y + 4.5} lines={[note]} class="note" />}
    </>
  );
  return paper === null ? <g>{shapes}</g> : <PaperShape id={paper}>{shapes}</PaperShape>;
}
