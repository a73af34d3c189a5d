/** Finds the work that a Web of Science reference names: "Efford M, 2004, OIKOS, V106, P598". */
import { readWosReference } from '../../read/cited/wos-reference.ts';
import { FormReader } from '../../works/forms/forms.ts';
import type { Library } from '../library.ts';

/** Works of one surname and year that are searched for a volume and page. */
const maxCandidates = 500;
/** Words of the longest name before the year, as in "van den Berg J. A.". */
const maxNameWords = 6;

/** The text with the work's id in place of a reference at its end, if the library has that work. */
export function withReferenceAsId(library: Library, text: string): string {
  const [, before, rest] = /^(.{1,300}?)(, \d{4}, .{1,400}?)[?.]?$/.exec(text.trim()) ?? [];
  const words = before?.split(' ') ?? [];
  for (let start = Math.max(0, words.length - maxNameWords); start < words.length; start++) {
    const id = citedAs(library, words.slice(start).join(' ') + rest);
    if (id !== undefined) return [...words.slice(0, start), id].join(' ');
  }
  return text;
}

function citedAs({ papers, search }: Library, text: string): string | undefined {
  const reference = readWosReference(text);
  const { titleId } = new FormReader().ofReference({ ...reference, record: '', order: 0 });
  const [printed] = papers.find([titleId]).values();
  if (printed !== undefined || reference.print?.pages === undefined) return printed?.id;
  // The DOI that the export prints behind it may be left off.
  return search
    .papersWith(search.citationKeys(text.split(/(?<=, \d{4}),/)[0]!), maxCandidates)
    .find(({ id }) => papers.referencesTo(id, { limit: 50 }).some(({ raw }) => raw.startsWith(`${text}, DOI `)))?.id;
}
