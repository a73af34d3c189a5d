/** Training examples from the XML of AnyStyle and GROBID, with their labels mapped to the tagger's. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cleanCitation } from '../../../ingest/read/citation/clean-text.ts';
import { readOpening } from '../../../ingest/read/citation/opening.ts';
import { featuresOf, tokenize } from '../../../ingest/read/citation/tagger/features.ts';
import { type Field, fields } from '../../../ingest/read/citation/tagger/model.ts';
import { mapElements, textOf, type XmlElement } from '../../../ingest/read/entry/xml.ts';
import { ListLines } from './list-lines.ts';
import { restyled, type Segment } from './restyle.ts';

export interface Example {
  /** The number of its reference, which its restyled copies share. */
  readonly reference: number;
  readonly features: Int32Array;
  readonly labels: Uint8Array;
}

/** Elements by field. Of GROBID's, `level`, `unit` or `type` follows the name where it decides. */
const elements: Readonly<Record<Field, string>> = {
  author: 'author director orgname:collaboration',
  editor: 'editor translator producer',
  title: 'title title:a',
  container: 'journal container-title title:j title:m',
  date: 'date',
  volume: 'volume biblscope:vol biblscope:volume biblscope:issue',
  page: 'pages biblscope:pp biblscope:page',
  imprint: 'publisher location pubplace orgname',
  note: 'note genre edition medium source collection-title title:s idno isbn',
};
const fieldOf = new Map(fields.flatMap((field) => elements[field].split(' ').map((name) => [name, field] as const)));

/** @param heldOut names of GROBID's files that are kept for measuring */
export function readExamples(anystyle: string, grobid: string, heldOut: ReadonlySet<string>): Example[] {
  const read = (path: string, name: string, separator: string) =>
    mapElements({ xml: readFileSync(path, 'utf8'), file: path }, [name], (element) => segmentsOf(element, separator));
  const corpus = join(grobid, 'grobid-trainer/resources/dataset/citation/corpus');
  const files = readdirSync(corpus).filter((name) => name.endsWith('.xml') && !heldOut.has(name));
  const references = [
    ...['core', 'gold', 'good'].flatMap((name) => read(join(anystyle, `res/parser/${name}.xml`), 'sequence', ' ')),
    ...files.sort().flatMap((name) => read(join(corpus, name), 'bibl', '')),
  ];
  const distinct = new Map(references.map((segments) => [segments.map(([text]) => text).join(''), segments]));
  const lines = new ListLines([...distinct.values()]);
  return [...distinct.values()]
    .flatMap((segments, at) =>
      [segments, ...restyled(segments, at), ...lines.of(segments)].map((each) => toExample(each, at)),
    )
    .filter(({ labels }) => labels.length > 2);
}

function segmentsOf(reference: XmlElement, separator: string): Segment[] {
  const segments = reference.children.map((child): Segment => {
    const text = textOf(child).normalize('NFC').replace(/\s+/g, ' ');
    if (typeof child === 'string') return [text, undefined];
    const { level, unit, type } = child.attributes;
    const name = child.name.toLowerCase();
    return [text + separator, fieldOf.get(`${name}:${level ?? unit ?? type}`) ?? fieldOf.get(name), name];
  });
  // GROBID marks the title of a book like that of a collection.
  const book = reference.children.findIndex((child) => typeof child !== 'string' && child.attributes.level === 'm');
  const isBook = book >= 0 && !segments.some(([, field]) => field === 'title');
  return isBook ? segments.with(book, [segments[book]![0], 'title']) : segments;
}

/** A field goes from its first letter or digit to its last, without "In", "vol." and "pp.". */
function toExample(segments: readonly Segment[], reference: number): Example {
  const raw = segments.map(([text]) => text).join('');
  const labelAt = new Uint8Array(raw.length + 1);
  let offset = 0;
  for (const [text, field] of segments) {
    const lead =
      field === 'title' || field === 'author'
        ? /^[^\p{L}\d]*/u
        : /^[^\p{L}\d]*(?:(?:in|dans|vol|pp?|S|Jg)\b[.: ]+)?[^\p{L}\d]*/iu;
    const [start, end] = [lead.exec(text)![0].length, text.search(/[^\p{L}\p{M}\d]*$/u)];
    if (field !== undefined && start < end) {
      const label = 2 * fields.indexOf(field) + 1;
      labelAt.fill(label + 1, offset + start).fill(label, offset + start, offset + end);
    }
    offset += text.length;
  }
  // Cleaning deletes characters, so each token is looked for behind the one before it.
  const cleaned = cleanCitation(raw).text;
  const tokens = tokenize(cleaned);
  let [from, label] = [0, 0];
  const labels = Uint8Array.from(tokens, ({ text }) => {
    const found = raw.indexOf(text.slice(0, 2), from);
    const next = labelAt[found < 0 ? from : found]!;
    if (found >= 0) from = found + (raw.startsWith(text, found) ? text.length : 1);
    label = next % 2 === 1 ? next : label + (label % 2);
    return label;
  });
  return { reference, features: featuresOf(tokens, readOpening(cleaned)), labels };
}
