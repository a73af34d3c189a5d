/** Puts identifiers into entries of a bibliography that lack them, and leaves every other byte as it is. */
import type { Identifiers } from '../../graph/model/identifiers.ts';

type Found = Pick<Identifiers, 'doi' | 'arxiv'>;

/** Where a line's entry can take further fields, and how they are written there. */
interface Insertion {
  readonly at: number;
  readonly text: string;
}

/** @param found by entry, in the order of the text: the line on which it begins, and its own text */
export function completeBibliography(
  text: string,
  format: string,
  found: ReadonlyMap<{ readonly line: number; readonly raw: string }, Found>,
): string {
  const insert = { bibtex: intoBibtex, ris: intoRis, 'csl-json': intoJson }[format];
  if (insert === undefined || found.size === 0) return text;
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  const starts = lineStarts(text);
  let passed = 0;
  const insertions = [...found].flatMap(([{ line, raw }, identifiers]) => {
    const [head = '', second] = raw.split('\n', 2);
    const from = Math.max(passed, starts[line - 1] ?? text.length);
    // An entry of several lines is the last to begin on its first line.
    const start = second === undefined ? text.indexOf(head, from) : text.lastIndexOf(head, (starts[line] ?? 0) - 1);
    // An entry with an empty or unreadable field would have that field twice.
    if (start < from || /[,\s](?:doi|eprint)\s*=|"DOI"\s*:/i.test(raw)) return [];
    passed = start + 1;
    return insert(text, start, identifiers, lineEnd) ?? [];
  });
  let completed = '';
  let copied = 0;
  for (const { at, text: added } of insertions.sort((a, b) => a.at - b.at)) {
    completed += text.slice(copied, at) + added;
    copied = at;
  }
  return completed + text.slice(copied);
}

/** Behind the citation key, indented as the next field. */
function intoBibtex(text: string, start: number, { doi, arxiv }: Found, lineEnd: string): Insertion | null {
  const head = /@[ \t]*[a-z]+\s*[{(]\s*[^\s,={}"]*\s*,/iy;
  head.lastIndex = text.indexOf('@', start);
  if (head.lastIndex < 0 || !head.test(text)) return null;
  const at = head.lastIndex;
  const indent = /^[ \t]*\r?\n([ \t]*)\S/.exec(text.slice(at, at + 200))?.[1];
  const fields = [
    ...(doi === undefined ? [] : [`doi = {${doi}}`]),
    ...(arxiv === undefined ? [] : [`eprint = {${arxiv}}`, 'archiveprefix = {arXiv}']),
  ];
  const before = indent === undefined ? ' ' : `${lineEnd}${indent}`;
  return { at, text: fields.map((field) => `${before}${field},`).join('') };
}

function intoRis(text: string, start: number, { doi, arxiv }: Found, lineEnd: string): Insertion | null {
  const end = /^[ \t]{0,3}ER {1,3}-/m.exec(text.slice(start));
  if (end === null) return null;
  const tags = [
    ...(doi === undefined ? [] : [`DO  - ${doi}`]),
    ...(arxiv === undefined ? [] : [`AN  - arXiv:${arxiv}`]),
  ];
  return { at: start + end.index, text: tags.map((tag) => `${tag}${lineEnd}`).join('') };
}

function intoJson(text: string, start: number, { doi, arxiv }: Found): Insertion | null {
  const at = text.indexOf('{', start) + 1;
  if (at === 0) return null;
  const space = /^\s*/.exec(text.slice(at, at + 200))![0];
  const members = {
    ...(doi === undefined ? {} : { DOI: doi }),
    ...(arxiv === undefined ? {} : { number: `arXiv:${arxiv}` }),
  };
  const written = Object.entries(members).map(
    ([name, value]) => `${space}${JSON.stringify(name)}: ${JSON.stringify(value)},`,
  );
  return { at, text: written.join('') };
}

/** A line ends as in the text that was read: with `\n`, or with `\r` in a text that has none. */
function lineStarts(text: string): number[] {
  return [0, ...[...text.matchAll(text.includes('\n') ? /\n/g : /\r/g)].map(({ 0: end, index }) => index + end.length)];
}
