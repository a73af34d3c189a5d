/** GraphML: nodes with their attributes, edges from the citing to the cited paper. */
import { readFile, stat } from 'node:fs/promises';
import { StemmaError } from '../../../graph/model/errors.ts';
import { decodeBytes } from '../../read/entry/encoding.ts';
import { mapElements, select, type XmlElement } from '../../read/entry/xml.ts';
import { type ReadyItem, readyPaper, toAuthors, toYear } from './ready-graph.ts';

/** The whole document is held while it is read; larger graphs come as CSV. */
const largestDocument = 200_000_000;

export async function* readGraphml(path: string): AsyncGenerator<ReadyItem> {
  const { size } = await stat(path);
  if (size > largestDocument) {
    throw new StemmaError('too-large', `${path} has ${size} bytes; GraphML may have ${largestDocument}.`, {
      hint: 'Give the graph as papers.csv and citations.csv instead.',
    });
  }
  const xml = decodeBytes(await readFile(path));
  const names = new Map<string, string>();
  const counts = { node: 0, edge: 0 };
  const items = mapElements({ xml, file: path }, ['key', 'node', 'edge'], (element): ReadyItem | null => {
    const { id, source, target, 'attr.name': name } = element.attributes;
    if (element.name === 'key') {
      if (id !== undefined && name !== undefined) names.set(id, name);
      return null;
    }
    const kind = element.name === 'node' ? 'node' : 'edge';
    counts[kind]++;
    if (kind === 'node' && id !== undefined) return { paper: paperOf(id, attributesOf(element, names)) };
    if (kind === 'edge' && source !== undefined && target !== undefined)
      return { citation: { citing: source, cited: target } };
    const expected = kind === 'node' ? 'an id' : 'a source and a target';
    throw new StemmaError('bad-input', `${path}, ${kind} ${counts[kind]}: expected ${expected}.`);
  });
  if (!/[<:]graphml\b/.test(xml)) throw new StemmaError('bad-input', `${path}: expected a <graphml> with a <graph>.`);
  yield* items.filter((item) => item !== null);
}

/** By name in lower case. Elements inside a value, such as yEd's shapes, are no part of it. */
function attributesOf(node: XmlElement, names: ReadonlyMap<string, string>): Map<string, string> {
  return new Map(
    select(node, 'data').map(({ attributes: { key = '' }, children }) => [
      (names.get(key) ?? key).toLowerCase(),
      children
        .filter((child) => typeof child === 'string')
        .join('')
        .trim(),
    ]),
  );
}

function paperOf(id: string, attributes: ReadonlyMap<string, string>) {
  const first = (...names: string[]) =>
    names.map((name) => attributes.get(name)).find((text) => text !== undefined && text !== '');
  return readyPaper(id, {
    title: first('title', 'label', 'name') ?? null,
    year: toYear(first('year', 'date', 'published')),
    authors: toAuthors(first('authors', 'author')),
    venue: first('venue', 'journal') ?? null,
    doi: first('identifier', 'doi') ?? null,
  });
}
