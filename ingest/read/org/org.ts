/** Reads an Org file by rewriting its headings, links and tables as Markdown, line for line. */
import type { TextFormat } from '../entry/format.ts';
import { checkListText, longestList } from '../entry/list-text.ts';
import { readMarkdownList } from '../markdown/markdown.ts';
import { markupParsers } from '../markdown/markup-parsers.ts';

export const org: TextFormat = {
  endings: ['org'],
  mediaTypes: ['text/org'],
  detect: (head) => /^#\+title:|^ *\|-+\+-[-+]*\|? *$/im.test(head),
  load: markupParsers,
  read: (text, { name }) =>
    readMarkdownList(checkListText(text, name, longestList).split('\n').map(toMarkdown).join('\n'), { name }),
};

const isRow = (line = '') => /^\s*\|/.test(line);
const isRule = (line = '') => /^\s*\|-/.test(line);

function toMarkdown(line: string, at: number, lines: readonly string[]): string {
  if (isRow(line)) return tableLine(at, lines);
  const [, stars, heading] = /^(\*+) +(?:(?:TODO|DONE|NEXT) +)?(?:\[#\w\] +)?(.*)/.exec(line) ?? [];
  if (stars !== undefined)
    return `${'#'.repeat(Math.min(stars.length + 1, 6))} ${inline(heading!.replace(/\s:[\w@:]+:$/, ''))}`;
  if (/^#\+title:/i.test(line)) return line.replace(/^[^:]*:/, '# ');
  if (/^\s*#\+(?:begin|end)_(?:src|example)/i.test(line)) return '```';
  // Settings, comments, dates and drawers, except properties that identify a paper.
  if (/^\s*(?:#[+ ]|(?:SCHEDULED|DEADLINE|CLOSED):|:(?!doi:|url:|arxiv:)\w+:)/i.test(line)) return '';
  return inline(line.replace(/^\s*:(\w+):\s+/, '$1: '));
}

/** Markdown's tables have exactly one rule, below their first row. Rows of a table without it become list items. */
function tableLine(at: number, lines: readonly string[]): string {
  let first = at;
  while (isRow(lines[first - 1])) first--;
  if (isRule(lines[first])) first++;
  const line = lines[at]!.trim();
  const hasHeader = isRule(lines[first + 1]) && isRow(lines[first + 2]);
  if (!isRule(line)) return inline(hasHeader ? line : line.replace(/^\| */, '- ').replace(/\|$/, ''));
  if (!hasHeader || at < first || !isRow(lines[at + 1])) return '';
  return at === first + 1 ? lines[first]!.trim().replace(/[^|]+/g, '---') : '| |';
}

function inline(text: string): string {
  const url = (target: string) => target.replace(/^doi:/, 'https://doi.org/').replace(/^file:/, '');
  return text
    .replace(/(?<=^|[\s(|])([*/])(?=\w)([^*/|]*[^\s*/|])\1(?=$|[\s.,:;)|])/g, (_, mark, words) =>
      mark === '*' ? `**${words}**` : `*${words}*`,
    )
    .replace(
      /\[\[([^[\]]+)\](?:\[([^[\]]+)\])?\]/g,
      (_, target, label) => `[${label ?? url(target)}](<${url(target)}>)`,
    );
}
