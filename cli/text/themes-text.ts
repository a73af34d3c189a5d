/** A family tree by its themes: each with its name and best papers, one a line. */

import { type Paper, type StemmaAnswer, shorten } from '../../graph/index.ts';
import { pictureLabel, pictureTitle } from '../../graph/layout/picture-labels.ts';
import { bandParents, otherPapers, themeExtent } from '../../graph/layout/theme-bands.ts';
import { marksOf } from '../../graph/model/paper-label.ts';

/** Papers shown of each theme, unless all are asked for. */
const bestPapers = 5;
/** So much of a title is shown even in a narrow terminal. */
const minTitle = 40;

/** @param columns 0: titles are not cut */
export function drawThemes({ roots, papers, themes }: StemmaAnswer, columns: number, showsAll: boolean): string {
  const byId = new Map(papers.map(({ paper }) => [paper.id, paper]));
  const parentOf = new Map(papers.map(({ paper, parent }) => [paper.id, parent]));
  const line = (indent: string, paper: Paper): string => {
    const label = pictureLabel(paper);
    const year = paper.year === null || label.endsWith(String(paper.year)) ? '' : ` (${paper.year})`;
    const start = `${indent}${label}${year}${marksOf(paper)}`;
    const room = columns === 0 ? Number.POSITIVE_INFINITY : Math.max(minTitle, columns - start.length - 2);
    return `${start}  ${shorten(pictureTitle(paper), room)}`.trimEnd();
  };
  const band = (heading: string, ids: readonly string[], size: number): string => {
    const shown = showsAll ? ids : ids.slice(0, bestPapers);
    const parents = bandParents(shown, parentOf);
    const below = (parent: string | null, indent: string): string[] =>
      shown
        .filter((id) => parents.get(id) === parent)
        .flatMap((id, at, { length }) => [
          line(`${indent}${at === length - 1 ? '└─ ' : '├─ '}`, byId.get(id)!),
          ...below(id, `${indent}${at === length - 1 ? '   ' : '│  '}`),
        ]);
    return [heading, ...below(null, ''), ...(size > shown.length ? [`   ${size - shown.length} more`] : [])].join('\n');
  };
  const themed = new Set(themes.flatMap((theme) => theme.papers));
  const others = [...byId.keys()].filter((id) => !themed.has(id));
  return [
    roots.map(({ paper }) => line('', paper)).join('\n'),
    ...themes.map(({ name, papers: ids, first, size, years }) =>
      band(`${name}: ${themeExtent(size, years)}. Start with ${pictureLabel(byId.get(first)!)}.`, ids, size),
    ),
    ...(others.length === 0 ? [] : [band(`${otherPapers}: ${others.length}`, others, others.length)]),
  ].join('\n\n');
}
