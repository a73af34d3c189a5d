/** A story from top to bottom: years, the main path with its key routes, and beside each paper the reason for its step. */
import { pictureLabels, pictureTitle } from '../../../graph/layout/picture-labels.ts';
import type { Story } from '../../api/client.ts';
import { Drawing, type DrawingSize, Lines, PaperShape } from '../../drawing/drawing.tsx';

import { storyLanes, storyLayout } from '../../layouts/story-layout.ts';
import { cutText, wrapText } from '../../layouts/wrap-text.ts';
import { measureText } from '../../map/shapes.ts';
import { usePaperColor } from '../../panels/papers/cluster-dot.tsx';
import { type StoryQuestion, storyKind } from '../../questions/story.ts';
import type { Shown } from '../../state/question.ts';
import { evidenceOf, reasonsOf } from './reasons.ts';
import './story.css';

const lineHeight = 17;
const legend =
  'Oldest at the top. The thick line is the chain of citations that most later work passes through; thin lines are its strongest branches. Dots have the color of their cluster.';

export function StoryPicture({ question, answer }: Shown<StoryQuestion, Story>) {
  const colorOf = usePaperColor();
  return (
    <Drawing label={storyKind.title(question, answer)} legend={legend} draw={(size) => draw(answer, size, colorOf)} />
  );
}

function draw(story: Story, { width, height, isNarrow }: DrawingSize, colorOf: (id: string) => string) {
  const { papers, main, steps: links } = story;
  const [left, laneWidth] = isNarrow ? [54, 10] : [96, 22];
  const lanes = storyLanes(
    papers.map(({ id }) => id),
    { main, links },
  );
  // Papers that no step joins stand beside all lines.
  const alone = Math.max(-1, ...lanes.values()) + Number(lanes.size < papers.length);
  const textX = left + laneWidth * alone + 20;
  const room = width - textX - 18;
  const labels = pictureLabels(papers);
  const [measureName, measureNote] = [measureText(14.5, true), measureText(13)];
  const rows = papers.map((paper) => {
    const label = labels.get(paper.id)!;
    const name = cutText(label.includes('…') ? paper.title : label, room, measureName);
    const beside = room - measureName(name) - 10;
    const title = label.includes('…') || beside < 120 ? '' : cutText(pictureTitle(paper), beside, measureNote);
    const reasons = reasonsOf(story, paper.id).flatMap((reason) => wrapText(reason, room, measureNote, 3));
    return { id: paper.id, year: paper.year, name, title, reasons, height: lineHeight * (1 + reasons.length) };
  });
  const scene = storyLayout(
    { rows, main, links },
    (id) => left + laneWidth * (lanes.get(id) ?? alone),
    isNarrow ? 0 : height,
  );
  const shapes = (
    <>
      {[...scene.lines].reverse().map(({ path, isMain }) => (
        <path key={path} d={path} class={isMain ? 'story-line is-main' : 'story-line'} />
      ))}
      {rows.map(({ id, year, name, title, reasons }) => {
        const { x, y } = scene.marks.get(id)!;
        return (
          <PaperShape key={id} id={id}>
            <title>{evidenceOf(story, id)}</title>
            <text x={left - 46} y={y + 4} class="note">
              {year}
            </text>
            <circle cx={x} cy={y} r={main.includes(id) ? 9 : 6.5} fill={colorOf(id)} class="dot-mark" />
            <text x={textX} y={y + 5}>
              <tspan class="story-name strong">{name}</tspan>
              <tspan dx={10} class="note">
                {title}
              </tspan>
            </text>
            <Lines x={textX} y={y + 5 + lineHeight} lines={reasons} lineHeight={lineHeight} />
          </PaperShape>
        );
      })}
    </>
  );
  return { width: width - 16, height: scene.height, shapes };
}
