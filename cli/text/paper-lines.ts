/** Papers as lines of a list on the terminal. */
import { describePaper, type Paper, shorten } from '../../graph/index.ts';
import { marksOf } from '../../graph/model/paper-label.ts';

/** Papers shown, unless the question says how many. */
export const usualPapers = 15;
const titleLength = 56;

function paperLine(paper: Paper): string {
  return `${paper.year ?? '    '}  ${shorten(nameOf(paper), titleLength)}${marksOf(paper)}`;
}

/** Writes papers with what speaks for each. */
export type PaperList = (rows: readonly (readonly [Paper, string])[]) => string;

/** For a terminal. */
export const inColumns: PaperList = (rows) => aligned(rows.map(([paper, reason]) => [paperLine(paper), reason]));

/** For readers who see nothing else of the papers. */
export const withWholeTitles: PaperList = (rows) =>
  rows.map(([paper, reason]) => `${describePaper({ ...paper, title: nameOf(paper) })}\n    ${reason}`).join('\n');

function nameOf({ shortName, title }: Paper): string {
  const isSaid = shortName === undefined || title.toLowerCase().startsWith(shortName.toLowerCase());
  return isSaid ? title : `${shortName}: ${title}`;
}

/** In two columns. */
export function aligned(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([left]) => left.length));
  return rows.map(([left, right]) => `${left.padEnd(width)}  ${right}`).join('\n');
}
