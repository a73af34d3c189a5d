/** The software that was built on a paper, topic or system. */
import type { SystemsAnswer } from '../../../graph/index.ts';

const sides = {
  consistent: 'Consistent while the network is split',
  available: 'Available while the network is split',
  tunable: 'As configured',
} as const;

/** What a system is, and what it comes from; then what was built on it. */
export function systemInWords(answer: SystemsAnswer): string {
  const { system, items } = answer;
  if (system === null) return systemsInWords(answer);
  const { name, year, what, url, from, partition } = system;
  return [
    `${name}${year === null ? '' : ` ${year}`}: ${what}`,
    ...(url === null ? [] : [url]),
    ...(partition === undefined ? [] : [`${sides[partition.side]}: ${partition.why}`]),
    ...(from.length === 0
      ? []
      : ['', 'It comes from:', ...from.map((link) => `  ${link.name}\n    ${linkInWords(link)}`)]),
    ...(items.length === 0 ? [] : ['', 'Built on it:', systemsInWords(answer).replace(/^/gm, '  ')]),
  ].join('\n');
}

type Link = SystemsAnswer['items'][number]['from'][number];

function linkInWords({ how, what }: Pick<Link, 'how' | 'what'>, via = ''): string {
  return `${how.replace('-', ' ')}${via}: ${what}`;
}

export function systemsInWords({ of, items }: SystemsAnswer): string {
  if (items.length === 0) return `No system is known that was built on ${of.text}.`;
  const sorted = items.filter(({ partition }) => partition !== undefined && of.papers.includes(partition.of));
  const built = items.filter((item) => !sorted.includes(item));
  const bySide = Object.entries(sides).flatMap(([side, title]) => {
    const members = sorted.filter(({ partition }) => partition?.side === side);
    return members.length === 0
      ? []
      : [title, ...members.map(({ name, partition }) => `  ${name}: ${partition!.why}`), ''];
  });
  const names = new Map(items.map(({ id, name }) => [id, name]));
  const lines = built.map(({ name, year, what, from, through }) => {
    const isOn = (to: string) => (through === null ? to === of.system || of.papers.includes(to) : to === through);
    const link = from.find(({ to }) => isOn(to)) ?? from[0];
    const via = through === null ? '' : ` (through ${names.get(through) ?? 'a paper'})`;
    return `${name}${year === null ? '' : ` ${year}`}: ${what}${link === undefined ? '' : `\n    ${linkInWords(link, via)}`}`;
  });
  return [...bySide, ...lines].join('\n').trimEnd();
}
