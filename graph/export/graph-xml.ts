/** GraphML (networkx, igraph, yEd) and GEXF (Gephi). */

import { escapeXml } from '../model/escape-xml.ts';
import { withoutEmpty } from '../model/objects.ts';
import { asGraph, citationFields, type Exported, paperFields, type Values } from './exported.ts';
import { plainLine } from './latex.ts';

type Owner = 'node' | 'edge';

const fields: Readonly<Record<Owner, readonly string[]>> = {
  node: ['identifier', ...paperFields],
  edge: citationFields,
};
const wholeNumbers: ReadonlySet<string> = new Set(['year', 'mentions']);

export function toGraphml(exported: Exported): string {
  const { nodes, edges } = asGraph(exported);
  return lines(
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<graphml xmlns="http://graphml.graphdrawing.org/xmlns">',
    ...['label', ...fields.node].map((name) => graphmlKey('node', name)),
    ...fields.edge.map((name) => graphmlKey('edge', name)),
    '  <graph edgedefault="directed">',
    ...nodes.map(
      ({ key, label, values }) => `    <node id="${xml(key)}">${graphmlData('node', { label, ...values })}</node>`,
    ),
    ...edges.map(
      ({ source, target, values }) =>
        `    <edge source="${xml(source)}" target="${xml(target)}">${graphmlData('edge', values)}</edge>`,
    ),
    '  </graph>',
    '</graphml>',
  );
}

function graphmlKey(owner: Owner, name: string): string {
  const type = wholeNumbers.has(name) ? 'int' : 'string';
  return `  <key id="${owner}-${name}" for="${owner}" attr.name="${name}" attr.type="${type}"/>`;
}

function graphmlData(owner: Owner, values: Values): string {
  return known(values)
    .map(([name, value]) => `<data key="${owner}-${name}">${value}</data>`)
    .join('');
}

export function toGexf(exported: Exported): string {
  const { nodes, edges } = asGraph(exported);
  return lines(
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<gexf xmlns="http://gexf.net/1.3" version="1.3">',
    `  <meta><creator>Stemma</creator><description>${xml(exported.title)}</description></meta>`,
    '  <graph defaultedgetype="directed">',
    ...gexfAttributes('node'),
    ...gexfAttributes('edge'),
    '    <nodes>',
    ...nodes.map(
      ({ key, label, values }) => `      <node id="${xml(key)}" label="${xml(label)}">${gexfValues(values)}</node>`,
    ),
    '    </nodes>',
    '    <edges>',
    ...edges.map(
      ({ source, target, values }, at) =>
        `      <edge id="${at}" source="${xml(source)}" target="${xml(target)}">${gexfValues(values)}</edge>`,
    ),
    '    </edges>',
    '  </graph>',
    '</gexf>',
  );
}

function gexfAttributes(owner: Owner): string[] {
  const type = (name: string) => (wholeNumbers.has(name) ? 'integer' : 'string');
  return [
    `    <attributes class="${owner}">`,
    ...fields[owner].map((name) => `      <attribute id="${name}" title="${name}" type="${type(name)}"/>`),
    '    </attributes>',
  ];
}

function gexfValues(values: Values): string {
  const written = known(values).map(([name, value]) => `<attvalue for="${name}" value="${value}"/>`);
  return `<attvalues>${written.join('')}</attvalues>`;
}

function known(values: Values): [name: string, escaped: string][] {
  return Object.entries(withoutEmpty(values)).map(([name, value]) => [name, xml(String(value))]);
}

function xml(text: string): string {
  // U+FFFE and U+FFFF are no control characters, and no XML document may hold them.
  return escapeXml(plainLine(text).replace(/[\ufffe\uffff]/g, ''));
}

function lines(...text: readonly string[]): string {
  return `${text.join('\n')}\n`;
}
