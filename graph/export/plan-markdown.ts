/** A study plan as Markdown with a check box for each paper. */

import { createRequire } from 'node:module';
import type { List, ListItem, Paragraph, PhrasingContent, Root, RootContent } from 'mdast';
import { describePaper, type Plan } from '../index.ts';

type PlannedPaper = Plan['stages'][number]['papers'][number];

/** Escapes whatever titles and addresses have that Markdown would read as its own. */
// The reader of lists requires these packages, which fails while an `import` of them is under way.
const load = createRequire(import.meta.url);
const { unified }: typeof import('unified') = load('unified');
const { default: remarkGfm }: typeof import('remark-gfm') = load('remark-gfm');
const { default: remarkStringify }: typeof import('remark-stringify') = load('remark-stringify');
const printer = unified().use(remarkGfm).use(remarkStringify, { bullet: '-', listItemIndent: 'one' });

export function planMarkdown({ goal, hours, stages, weeks, left }: Plan): string {
  const weekOf = new Map(weeks.flatMap(({ papers }, at) => papers.map((id) => [id, at + 1] as const)));
  const children: RootContent[] = [
    { type: 'heading', depth: 1, children: [text(`${goal.text}: a reading plan`)] },
    paragraph(`About ${inHours(hours)}${weeks.length > 1 ? ` in ${weeks.length} weeks` : ''}.`),
  ];
  for (const { title, papers } of stages) {
    children.push({ type: 'heading', depth: 2, children: [text(title)] });
    children.push(list(papers.map((planned) => toItem(planned, weekOf.get(planned.paper.id)))));
  }
  if (left.length > 0) {
    children.push({ type: 'heading', depth: 2, children: [text('No time for')] });
    children.push(list(left.map(({ paper }) => item([linked(describePaper(paper), paper.read?.[0])]))));
  }
  const root: Root = { type: 'root', children };
  return printer.stringify(root);
}

function toItem({ paper, hours, why, companions }: PlannedPaper, week: number | undefined): ListItem {
  const when = `${week === undefined ? '' : `week ${week}, `}${inHours(hours)}`;
  const first = item([linked(describePaper(paper), paper.read?.[0]), text(`, ${when}`)]);
  const also = companions.map((each) => item([text('also: '), linked(each.text, each.url)]));
  const more = also.length === 0 ? [] : [list(also)];
  return { ...first, checked: false, children: [...first.children, paragraph(why), ...more] };
}

function linked(label: string, url: string | undefined): PhrasingContent {
  const isWeb = url !== undefined && /^https?:\/\//i.test(url);
  return isWeb ? { type: 'link', url, children: [text(label)] } : text(label);
}

function text(value: string): { type: 'text'; value: string } {
  return { type: 'text', value: value.replace(/\s+/g, ' ') };
}

function paragraph(value: string): Paragraph {
  return { type: 'paragraph', children: [text(value)] };
}

function item(children: PhrasingContent[]): ListItem {
  return { type: 'listItem', spread: false, children: [{ type: 'paragraph', children }] };
}

function list(children: ListItem[]): List {
  return { type: 'list', ordered: false, spread: false, children };
}

function inHours(hours: number): string {
  const rounded = Math.round(hours * 10) / 10;
  return `${rounded} ${rounded === 1 ? 'hour' : 'hours'}`;
}
