/**
 * A reading list for reference managers. A bibliography comes back as its owner wrote it, with the identifiers that it lacked; in
 * another format its own fields, keys, tags and notes are written. Sections and collections become groups.
 */

import { idsIn } from '../answers/list.ts';
import type { Bibliography, Engine, ListAnswer, OwnReference, StoredPaper } from '../index.ts';
import { groupBy, groupPairs } from '../model/group-by.ts';
import { isUsableKey } from '../names/citation-keys.ts';
import { citedVersions } from './entries.ts';

/** An entry, and the lines of the list that name it. */
export interface Listed {
  readonly paper: StoredPaper;
  readonly own: OwnReference | undefined;
  readonly items: ListAnswer['items'];
}

/** The entries of a bibliography in their order, then the papers that other lines name. */
export async function listedEntries(engine: Engine, list: ListAnswer, own: Bibliography | null): Promise<Listed[]> {
  const stored = new Map((await engine.storedPapers(idsIn(list))).map((paper) => [paper.id, paper]));
  const byKey = new Map(list.items.map((item) => [item.key, item]));
  const byLine = groupBy(list.items, ({ line }) => line);
  const written = (own?.references ?? []).map((reference) => {
    const [sameKey, sameLine = []] = [
      reference.entries.flatMap((key) => byKey.get(key) ?? []),
      byLine.get(reference.line),
    ];
    // An earlier version of the reader may have stored the entry under another key.
    const items = sameKey.length === 0 && sameLine.length === reference.entries.length ? sameLine : sameKey;
    const [id = '', second] = new Set(idsIn({ items: items.filter(({ status }) => status === 'matched') }));
    return { paper: (second === undefined && stored.get(id)) || unmatched(reference), own: reference, items };
  });
  const done = new Set(written.flatMap(({ items }) => items));
  const others = list.items.filter((item) => !done.has(item));
  const listed = [...written, ...namedBy(others, stored)];
  const [papers, entries] = [listed.map(({ paper }) => paper), written.map((one) => one.own.record)];
  const versions = await citedVersions(engine, papers, undefined, entries);
  return listed.flatMap((one, at) => {
    if (one.own !== undefined) return { ...one, paper: asWritten(versions[at]!, one.own, at) };
    const paper = annotated(versions[at]!, one.items[0]!.prose);
    const keys = new Set(one.items.flatMap(({ key }) => own?.untitledKeys.get(key) ?? []).filter(isUsableKey));
    if (keys.size === 0) return { ...one, paper };
    return [...keys].map((citationKey, nth) => ({
      ...one,
      paper: { ...paper, citationKey, id: nth === 0 ? paper.id : `${paper.id} ${citationKey}` },
    }));
  });
}

function namedBy(items: ListAnswer['items'], stored: ReadonlyMap<string, StoredPaper>): Listed[] {
  const names = items.flatMap((item) => idsIn({ items: [item] }).map((id) => [id, item] as const));
  return [...groupPairs(names)].map(([id, lines]) => ({ paper: stored.get(id)!, own: undefined, items: lines }));
}

/** The text of a bibliography, with a DOI or else an arXiv id put into each entry that has neither. */
export async function completedText(engine: Engine, list: ListAnswer, bibliography: Bibliography): Promise<string> {
  const references = bibliography.references.filter(
    ({ record }) => (record.identifiers.doi ?? record.identifiers.arxiv) === undefined,
  );
  const lines = new Set(references.map(({ line }) => line));
  const keys = new Set(references.flatMap(({ entries }) => entries));
  const items = list.items.filter(({ line, key }) => lines.has(line) || keys.has(key));
  const listed = await listedEntries(engine, { ...list, items }, { ...bibliography, references });
  const found = listed.flatMap(({ own, paper }) => {
    if (own === undefined) return [];
    const { doi, arxiv } = paper.identifiers;
    const identifiers = doi !== undefined ? { doi } : arxiv !== undefined ? { arxiv } : null;
    return identifiers === null ? [] : [[own, identifiers] as const];
  });
  return bibliography.completed(new Map(found));
}

function unmatched({ record }: OwnReference): StoredPaper {
  return {
    ...record,
    id: '',
    shortNames: [],
    status: 'full',
    referencesStatus: 'unknown',
    reportedReferenceCount: null,
  };
}

/** Its id is its place, because exports are sorted by id and a bibliography may have one work twice. */
function asWritten(
  { notes: _, ...version }: StoredPaper,
  { record, citationKey }: OwnReference,
  place: number,
): StoredPaper {
  const key = citationKey !== null && isUsableKey(citationKey) ? { citationKey } : {};
  return { ...version, ...key, abstract: record.abstract, id: String(place).padStart(9, '0') };
}

/** With what the list's curator says about it. */
function annotated(paper: StoredPaper, prose: string | null): StoredPaper {
  if (prose === null) return paper;
  return { ...paper, print: { ...paper.print, more: { ...paper.print?.more, annotation: prose } } };
}
