/** A study plan as notes for Obsidian and its like: one for the plan with a check box for each paper, one for each paper, with links both ways. */
import { labelOf, type Paper, type Plan } from '../index.ts';
import { withoutEmpty } from '../model/objects.ts';
import { thinNotice } from '../model/topic.ts';
import { plainLine } from './latex.ts';
import { escapeMarkdown, linkTarget } from './markdown.ts';
import { planRows, totalHours, weekAndHours } from './plan-rows.ts';

type PlannedPaper = Plan['stages'][number]['papers'][number];

/** Texts by file name. The one of the plan comes first. */
export function planNotes(plan: Plan): ReadonlyMap<string, string> {
  const planned = plan.stages.flatMap(({ papers }) => papers);
  const planName = noteName(`${plan.goal.text} reading plan`);
  const names = noteNames(
    planned.map(({ paper }) => paper),
    planName,
  );
  const neededFor = (id: string) => planned.filter(({ needs }) => needs.includes(id)).map(({ paper }) => paper);
  const link = (paper: Paper) => linkTo(names.get(paper.id)!, labelOf(paper));
  const notes = planned.map((one): [string, string] => {
    const needs = planned.filter(({ paper }) => one.needs.includes(paper.id)).map(({ paper }) => link(paper));
    const text = paperNote(one, { planName, needs, neededFor: neededFor(one.paper.id).map(link) });
    return [`${names.get(one.paper.id)}.md`, text];
  });
  return new Map([[`${planName}.md`, planNote(plan, link)], ...notes]);
}

function planNote({ goal, hours, stages, weeks, left }: Plan, link: (paper: Paper) => string): string {
  const tasks = stages.flatMap((stage) => [
    '',
    `## ${escapeMarkdown(stage.title)}`,
    '',
    ...planRows(stage, weeks).flatMap((row) => {
      const name = row.paper === undefined ? `[${escapeMarkdown(row.name)}](${linkTarget(row.url!)})` : link(row.paper);
      return [`- [ ] ${name}${weekAndHours(row)}`, `  ${escapeMarkdown(row.why)}`];
    }),
  ]);
  const unplanned = left.map(
    ({ paper }) => `- ${escapeMarkdown(paper.title)}${paper.year === null ? '' : `, ${paper.year}`}`,
  );
  return [
    ...frontMatter({ tags: ['reading-plan'] }),
    `# ${escapeMarkdown(goal.text)}: a reading plan`,
    '',
    ...thinNotice(goal).flatMap((notice) => [escapeMarkdown(notice), '']),
    `About ${totalHours({ hours, stages })} hours${weeks.length > 1 ? ` in ${weeks.length} weeks` : ''}.`,
    ...tasks,
    ...(unplanned.length === 0 ? [] : ['', '## No time for', '', ...unplanned]),
    '',
  ].join('\n');
}

interface Links {
  readonly planName: string;
  readonly needs: readonly string[];
  readonly neededFor: readonly string[];
}

function paperNote({ paper, why, companions }: PlannedPaper, { planName, needs, neededFor }: Links): string {
  const { title, shortName, authors, year, venue, identifiers, topics = [], adds, read = [] } = paper;
  const also = companions.map((each) => `- also: [${escapeMarkdown(each.text)}](${linkTarget(each.url)})`);
  return [
    ...frontMatter({
      title,
      aliases: shortName === undefined ? [] : [shortName],
      authors: authors.map(({ name }) => name),
      year,
      venue,
      doi: identifiers.doi,
      url: read[0],
      tags: ['paper', ...topics.map((topic) => topic.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-'))],
    }),
    `# ${escapeMarkdown(title)}`,
    '',
    ...(adds === undefined ? [] : [escapeMarkdown(adds), '']),
    escapeMarkdown(why),
    '',
    ...(read[0] === undefined ? [] : [`- [Read it](${linkTarget(read[0])})`]),
    ...also,
    ...(needs.length === 0 ? [] : [`- builds on ${needs.join(', ')}`]),
    ...(neededFor.length === 0 ? [] : [`- needed for ${neededFor.join(', ')}`]),
    `- part of ${linkTo(planName)}`,
    '',
    '## Notes',
    '',
  ].join('\n');
}

/** Properties as YAML, in which every JSON value is right; empty ones are left out. */
function frontMatter(properties: Readonly<Record<string, string | number | null | undefined | readonly string[]>>) {
  const lines = Object.entries(withoutEmpty(properties)).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  return ['---', ...lines, '---'];
}

function noteNames(papers: readonly Paper[], planName: string): ReadonlyMap<string, string> {
  const taken = new Set([planName.toLowerCase()]);
  const names = new Map<string, string>();
  for (const { id, title, year } of papers) {
    const plain = noteName(title);
    let name = plain;
    for (let copy = 2; taken.has(name.toLowerCase()); copy++)
      name = copy === 2 && year ? `${plain} ${year}` : `${plain} ${copy}`;
    taken.add(name.toLowerCase());
    names.set(id, name);
  }
  return names;
}

/** File systems take 255; the rest is for a year, the ending, and the name of the temporary file. */
const maxNameBytes = 220;
const reservedOnWindows = /^(?:con|prn|aux|nul|(?:com|lpt)[\d¹²³])(?= *(?:\.|$))/i;

/** A name that every file system takes and that can stand in a link. */
function noteName(title: string): string {
  const chars = [...plainLine(title.replace(/[\\/:*?"<>|#^[\]$`]+|%{2,}/g, ' '))].slice(0, 100);
  while (Buffer.byteLength(chars.join('')) > maxNameBytes) chars.pop();
  return (
    chars
      .join('')
      .replace(/^[. ]+|[. ]+$/g, '')
      .replace(reservedOnWindows, '$&_') || 'Untitled'
  );
}

/** Escapes do not work inside such a link. */
function linkTo(name: string, label = name): string {
  const shown = plainLine(label.replace(/[[\]|<>$`]+|%{2,}/g, ' '));
  return shown === name ? `[[${name}]]` : `[[${name}|${shown}]]`;
}
