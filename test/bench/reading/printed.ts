/** Citations printed in many styles, read as lines of `resolve` or as items of a Markdown list. */
import { readMarkdownList } from '../../../ingest/read/markdown/markdown.ts';
import { readReferenceLines } from '../../../ingest/read/text/reference-lines.ts';
import { compare, count, newTally, type Tally } from './score.ts';
import { type PrintedWork, type Style, styles } from './styles.ts';
import { damaged, printedWorks, seeded, withNoise } from './works.ts';

const most = 300;

export type PrintedAs = 'line' | 'item' | 'noisy line' | 'damaged line';

/** @param seed draws the records: another one gives others than those that the reader was built with */
export function readStyles(corpus: string, as: PrintedAs, only: string, seed: number): Map<string, Tally> {
  const works = printedWorks(corpus, most, seed);
  const wanted = styles.filter(({ name, isMarkdown }) => name.includes(only) && (as === 'item' || !isMarkdown));
  return new Map(wanted.map((style) => [style.name, readStyle(style, works, as)]));
}

function readStyle(style: Style, works: readonly PrintedWork[], as: PrintedAs): Tally {
  const tally = newTally();
  const random = seeded(5);
  const lines = works.map((work) => {
    const line = style.print(work).replace(/\s+/g, ' ');
    if (as === 'damaged line') return damaged(line, random);
    return as === 'noisy line' ? withNoise(line, random) : line;
  });
  const items =
    as === 'item'
      ? readMarkdownList(lines.map((line) => `- ${escaped(line, style)}`).join('\n'), { name: 'list.md' }).items
      : readReferenceLines(lines.join('\n'), 'lines.txt');
  const byLine = new Map(items.map((item) => [item.line, item]));
  works.forEach((work, at) => {
    const line = lines[at]!;
    const item = byLine.get(at + 1);
    compare(tally, truthOf(work, style, line), item?.mentions[0], line);
    count(
      tally,
      'kind',
      item?.kind === 'paper' || item?.kind === 'survey',
      `${item?.kind} (${item?.kindReason}): ${line}`,
    );
  });
  return tally;
}

function truthOf(work: PrintedWork, { shown, hasTitle }: Style, line: string) {
  const { title, authors, year, doi } = work;
  const surnames = shown(authors).map(({ family }) => family);
  return {
    title: hasTitle ? title : '',
    ...(surnames.length === 0 ? {} : { authors: surnames }),
    ...(line.includes(String(year)) ? { year } : {}),
    ...(doi !== undefined && line.includes(doi) ? { identifiers: { doi } } : {}),
  };
}

/** What stands in a title without meaning anything to Markdown. */
function escaped(line: string, { isMarkdown }: Style): string {
  return isMarkdown ? line : line.replace(/[*_<`]/g, '\\$&');
}
