/** A study plan as Markdown with a check box for each paper. */

import { createRequire } from 'node:module';
import type { List, ListItem, Paragraph, PhrasingContent, Root, RootContent } from 'mdast';
import { describePaper, type Plan } from '../index.ts';
import { counted, plural } from '../model/phrasing.ts';
import { thinNotice } from '../model/topic.ts';
import { type PlanRow, planRows, totalHours, weekAndHours } from './plan-rows.ts';

/** Escapes whatever titles and addresses have that Markdown would read as its own. */
// The reader of lists requires these packages, which fails while an `import` of them is under way.
const load = createRequire(import.meta.url);
const { unified }: typeof import('unified') = load('unified');
const { default: remarkGfm }: typeof import('remark-gfm') = load('remark-gfm');
const { default: remarkStringify }: typeof import('remark-stringify') = load('remark-stringify');
/** Formulas on GitHub and in Obsidian, and Obsidian's comments. */
const unsafe = [{ character: '$' }, { character: '%', after: '%' }];
const printer = unified().use(remarkGfm).use(remarkStringify, { bullet: '-', listItemIndent: 'one', unsafe });

export function planMarkdown(plan: Plan): string {
  const { goal, stages, weeks, left } = plan;
  const hours = totalHours(plan);
  const children: RootContent[] = [
    { type: 'heading', depth: 1, children: [text(`${goal.text}: a reading plan`)] },
    ...thinNotice(goal).map(paragraph),
    paragraph(`About ${counted(hours, 'hour')}${weeks.length > 1 ? ` in ${weeks.length} weeks` : ''}.`),
  ];
  for (const stage of stages) {
    children.push({ type: 'heading', depth: 2, children: [text(stage.title)] });
    children.push(list(planRows(stage, weeks).map(toItem)));
  }
  if (left.length > 0) {
    children.push({ type: 'heading', depth: 2, children: [text('No time for')] });
    children.push(list(left.map(({ paper }) => item([linked(describePaper(paper), paper.read?.[0])]))));
  }
  const root: Root = { type: 'root', children };
  return printer.stringify(root);
}

function toItem(row: PlanRow): ListItem {
  const { name, url, hours, why, companions } = row;
  const first = item([linked(name, url), text(weekAndHours(row, plural(hours, 'hour')))]);
  const also = companions.map((each) => item([text('also: '), linked(each.text, each.url)]));
  const more = also.length === 0 ? [] : [list(also)];
  return { ...first, checked: false, children: [...first.children, paragraph(why), ...more] };
}

function linked(label: string, url: string | undefined): PhrasingContent {
  const isWeb = url !== undefined && /^https?:\/\//i.test(url);
  return isWeb ? { type: 'link', url, children: [text(label)] } : text(label);
}

function text(value: string): { type: 'text'; value: string } {
  return { type: 'text', value: value.replace(/[\s\p{Cc}]+/gu, ' ') };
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
