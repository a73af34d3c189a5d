/** Compares the PDFs of a list with those that it had: a folder may have moved, and a file that is away is not deleted. */
import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { writeWhole } from '../../../graph/files/write-whole.ts';
import { someOf } from '../../../graph/model/phrasing.ts';
import type { ReadingList } from '../../../graph/model/reading-list.ts';
import type { Evidence, SourceRecord } from '../../evidence.ts';
import { findDecisions } from '../../library/decisions/decisions-file.ts';
import type { Library } from '../../library/library.ts';
import type { ListHead } from '../../library/lists/list-rows.ts';
import type { ListText } from '../list-input.ts';
import { pdfKeyPrefix } from './pdf-evidence.ts';

/** The request with `movedFrom` and `kept` set on the PDFs of its lists, and with warnings about both. */
export async function withFormerPdfs<Request extends { readonly lists: readonly ListText[]; readonly home?: string }>(
  library: Library,
  request: Request,
): Promise<Request> {
  const lists: ListText[] = [];
  for (const list of request.lists) {
    if (list.pdfs === undefined || !isAbsolute(list.origin)) lists.push(list);
    else {
      const known = library.lists.all().filter(({ origin }) => lists.every(({ pdfs }) => pdfs?.movedFrom !== origin));
      const former = known.find(({ origin }) => origin === list.origin) ?? movedFolder(library, list, known);
      if (former !== undefined && request.home !== undefined) await moveDecisions(library, former, list, request.home);
      lists.push(former === undefined ? list : compared(library, list, former));
    }
  }
  return { ...request, lists };
}

/** The library's lists, each folder that has moved under its new origin: it keeps its id and its title. */
export function atNewOrigins(known: readonly ListHead[], given: readonly ListText[]): ListHead[] {
  return known.map((list) => {
    const moved = given.find(({ pdfs }) => pdfs?.movedFrom === list.origin);
    return moved === undefined || known.some(({ origin }) => origin === moved.origin)
      ? list
      : { ...list, origin: moved.origin };
  });
}

function recordsOf(library: Library, list: ReadingList): SourceRecord[] {
  return [...library.evidence.records(library.evidence.keysFrom(pdfKeyPrefix(list))).values()];
}

/** Whether a stored PDF is among those that were read now, with the same bytes or the same content. */
function isReadAgain(list: ListText): (record: SourceRecord) => boolean {
  const marks = new Set(list.pdfs!.read.flatMap(({ key, file }) => [contentOf(key), file.sha256]));
  return ({ key, file }) => marks.has(contentOf(key)) || marks.has(file?.sha256 ?? '');
}

const contentOf = (key: string): string => key.slice(key.lastIndexOf(':') + 1);

/**
 * The list of a folder that is gone, if its PDFs are in this one. Half of them suffice unless the folder may be another one on
 * an absent disk: it has another name, and its parent is gone too.
 */
function movedFolder(library: Library, list: ListText, known: readonly ReadingList[]): ReadingList | undefined {
  if (list.format !== 'pdfs') return undefined;
  const isHere = isReadAgain(list);
  const candidates = known
    .filter(({ format, origin }) => format === 'pdfs' && isAbsolute(origin) && !existsSync(origin))
    .map((former) => {
      const records = recordsOf(library, former);
      const common = records.filter(isHere).length;
      const isNear = basename(former.origin) === basename(list.origin) || existsSync(dirname(former.origin));
      return { former, common, isMoved: common > 0 && common >= records.length * (isNear ? 0.5 : 1) };
    });
  return candidates.filter(({ isMoved }) => isMoved).sort((a, b) => b.common - a.common)[0]?.former;
}

/** The decisions file is beside the folder, so a move may have left it behind. */
async function moveDecisions(library: Library, former: ReadingList, { origin }: ListText, home: string): Promise<void> {
  if (former.origin === origin) return;
  const now = await findDecisions({ id: former.id, origin }, home);
  const json = (await findDecisions(former, home)).json ?? library.lists.decisions().get(former.id);
  if (now.json === null && json !== undefined) await writeWhole(now.path, json);
}

function compared(library: Library, list: ListText, former: ReadingList): ListText {
  const pdfs = list.pdfs!;
  const isFolder = list.format === 'pdfs';
  const isMoved = former.origin !== list.origin;
  const pathOf = ({ file }: SourceRecord) =>
    isMoved ? join(list.origin, relative(former.origin, file!.path)) : file!.path;
  // A bibliography may look for an attachment in several folders.
  const isAway = (path: string) =>
    pdfs.unread.some((away) => (isFolder ? `${path}${sep}`.startsWith(away + sep) : basename(path) === basename(away)));
  const isHere = isReadAgain(list);
  const absent = recordsOf(library, former).filter((record) => record.file !== undefined && !isHere(record));
  const away = absent.filter((record) => isAway(pathOf(record)));
  const present = new Set(list.files?.flatMap((file) => ('path' in file ? file.path : [])));
  const deleted = isFolder ? absent.filter((record) => !away.includes(record) && !present.has(pathOf(record))) : [];
  const keys = new Map(away.map(({ key }) => [key, pdfKeyPrefix(list) + contentOf(key)]));
  const kept: Evidence = {
    records: away.map((record) => ({
      ...record,
      key: keys.get(record.key)!,
      file: { ...record.file!, path: pathOf(record) },
    })),
    references: [...keys].flatMap(([key, now]) =>
      library.papers.printedBy(key).map((one) => ({ ...one, record: now })),
    ),
  };
  const named = (records: readonly SourceRecord[], what: string) => {
    const names = records.map((record) =>
      isFolder ? relative(list.origin, pathOf(record)) : basename(pathOf(record)),
    );
    return names.length === 0 ? [] : [`${what}: ${someOf(names.sort())}.`];
  };
  const warnings = [
    ...(isMoved ? [`The folder was ${former.origin} before; it stays the list ${former.id}.`] : []),
    ...named(away, 'Kept as they were last read, because they cannot be read now'),
    ...named(deleted, 'Removed from the list, because they are no longer in the folder'),
    ...pdfs.warnings,
  ];
  return {
    ...list,
    text: list.text + (isFolder ? linesOf(former, keys) : ''),
    pdfs: { ...pdfs, warnings, kept, ...(isMoved && { movedFrom: former.origin }) },
  };
}

/** The former lines of some records. @param keys their present keys, by their former ones */
function linesOf({ text }: ReadingList, keys: ReadonlyMap<string, string>): string {
  const lines = text.split('\n').flatMap((line) => (line === '' ? [] : (JSON.parse(line) as { record: string })));
  return lines
    .filter(({ record }) => keys.has(record))
    .map((line) => `${JSON.stringify({ ...line, record: keys.get(line.record) })}\n`)
    .join('');
}
