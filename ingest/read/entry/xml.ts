/** Reads XML one record at a time, so that a large file never becomes one tree. Entities of a DTD are not expanded. */
import { createRequire } from 'node:module';
import { StemmaError } from '../../../graph/model/errors.ts';
import { lineCounter } from './line-counter.ts';

export interface XmlElement {
  /** Without its namespace prefix. */
  readonly name: string;
  readonly attributes: Readonly<Record<string, string | undefined>>;
  readonly children: (XmlElement | string)[];
}

const maxDepth = 200;
const maxRecordElements = 500_000;

export function xmlParser(): typeof import('htmlparser2') {
  return createRequire(import.meta.url)('htmlparser2');
}

/**
 * Maps the outermost elements that have one of these names; with `*`, the children of the root.
 * @throws StemmaError `bad-input` for an element that is not closed, `too-large`
 */
export function mapElements<T>(
  { xml, file }: { readonly xml: string; readonly file: string },
  names: readonly string[],
  map: (element: XmlElement, line: number) => T,
): T[] {
  const results: T[] = [];
  const open: XmlElement[] = [];
  const lineAt = lineCounter(xml);
  let [depth, elements, line] = [0, 0, 1];
  const parser: import('htmlparser2').Parser = new (xmlParser().Parser)(
    {
      onopentag(tag, attributes) {
        if (++depth > maxDepth)
          throw new StemmaError('too-large', `${file} is nested more than ${maxDepth} levels deep.`);
        const element = { name: tag.slice(tag.indexOf(':') + 1), attributes, children: [] };
        const isWanted = names.includes(element.name) || (depth === 2 && names.includes('*'));
        if (open.length === 0 && !isWanted) return;
        if (open.length === 0) [elements, line] = [0, lineAt(parser.startIndex)];
        if (++elements > maxRecordElements)
          throw new StemmaError('too-large', `${file}: a record has more than ${maxRecordElements} XML elements.`);
        open.at(-1)?.children.push(element);
        open.push(element);
      },
      ontext: (text) => open.at(-1)?.children.push(text),
      onclosetag(tag, isImplied) {
        if (isImplied && !xml.startsWith('/>', parser.endIndex - 1))
          throw new StemmaError(
            'bad-input',
            `${file} is not well-formed XML, or is cut off: <${tag.slice(0, 40)}> is not closed.`,
          );
        depth--;
        const element = open.pop();
        if (element !== undefined && open.length === 0) results.push(map(element, line));
      },
    },
    { xmlMode: true },
  );
  parser.end(xml);
  return results;
}

/** The descendants at a path such as `titles/title`; `*` stands for any name. */
export function select(element: XmlElement, path: string): XmlElement[] {
  const step = (parents: XmlElement[], name: string) =>
    parents.flatMap(({ children }) =>
      children.filter(
        (child): child is XmlElement => typeof child !== 'string' && (name === '*' || child.name === name),
      ),
    );
  return path.split('/').reduce(step, [element]);
}

export function textOf(node: XmlElement | string = ''): string {
  return typeof node === 'string' ? node : node.children.map(textOf).join('');
}
