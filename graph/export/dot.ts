/** DOT, which Graphviz draws: papers of one year in one column, older ones on the left. */

import { groupBy } from '../model/group-by.ts';
import { withoutEmpty } from '../model/objects.ts';
import { asGraph, type Exported, type ExportedGraph, type Values } from './exported.ts';
import { plainLine } from './latex.ts';

/** Without them Graphviz works for minutes on 300 papers; with them for seconds. */
const bounds = 'splines=line, nslimit=0.2, nslimit1=0.2, mclimit=0.1';

export function toDot(exported: Exported): string {
  const { nodes, edges } = asGraph(exported);
  return [
    'digraph stemma {',
    `  graph [rankdir=RL, ${bounds}, tooltip=${quoted(exported.title)}];`,
    '  node [shape=box, style=rounded];',
    ...nodes.map(({ key, label, values }) => {
      const { title, year, url, adds } = values;
      return `  ${quoted(key)} [${attributes({ label, tooltip: adds ?? title, URL: url, title, year })}];`;
    }),
    ...columns(nodes),
    ...edges.map(({ source, target, values: { how, takes } }) => {
      const shown = attributes({ how, takes, edgetooltip: takes });
      return `  ${quoted(source)} -> ${quoted(target)}${shown === '' ? '' : ` [${shown}]`};`;
    }),
    '}',
    '',
  ].join('\n');
}

function columns(nodes: ExportedGraph['nodes']): string[] {
  return [...groupBy(nodes, ({ values }) => values.year)]
    .filter(([year, together]) => year != null && together.length > 1)
    .map(([, together]) => `  { rank=same; ${together.map(({ key }) => `${quoted(key)};`).join(' ')} }`);
}

function attributes(values: Values): string {
  return Object.entries(withoutEmpty(values))
    .map(([name, value]) => `${name}=${quoted(String(value))}`)
    .join(', ');
}

/** A backslash begins an escape in labels, and `&` may begin an entity. */
function quoted(text: string): string {
  return `"${plainLine(text)
    .replaceAll('\\', '\\\\')
    .replaceAll('"', '\\"')
    .replace(/&(?=#?\w+;)/g, '&amp;')}"`;
}
