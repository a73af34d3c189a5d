/** Samples of real lists: a language model labelled what each line names. Only those facts are kept, never the list's text. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Identifiers } from '../../../graph/model/identifiers.ts';
import { decodeText } from '../../../ingest/read/entry/decode-text.ts';
import type { ReadItem } from '../../../ingest/read/entry/read-item.ts';
import { readListText } from '../../../ingest/read/read-list-text.ts';
import { compare, count, newTally, type Tally } from './score.ts';

interface JudgedLine {
  readonly list: string;
  readonly line: number;
  /** Several where each is acceptable, with `|` between them. */
  readonly kind: string;
  /** Empty when the line names none. */
  readonly papers: readonly {
    readonly title: string;
    readonly authors: readonly string[];
    readonly year: number | null;
    readonly identifiers?: Identifiers;
  }[];
}

/** @param judgements the samples, a line of JSON each */
export function readJudged(folder: string, judgements: string, only: string): Map<string, Tally> {
  const tallies = new Map<string, Tally>();
  const lists = new Map<string, ReadonlyMap<number, ReadItem>>();
  for (const written of judgements.trim().split('\n')) {
    const judged = JSON.parse(written) as JudgedLine;
    if (!judged.list.includes(only)) continue;
    const items = lists.get(judged.list) ?? itemsOf(folder, judged.list);
    const tally = tallies.get(judged.list) ?? newTally();
    lists.set(judged.list, items);
    tallies.set(judged.list, tally);
    judge(tally, judged, items.get(judged.line));
  }
  return tallies;
}

function itemsOf(folder: string, name: string): ReadonlyMap<number, ReadItem> {
  const { text } = decodeText(readFileSync(join(folder, name)), name);
  return new Map(readListText(text, { name }).items.map((item) => [item.line, item]));
}

function judge(tally: Tally, { line, kind, papers }: JudgedLine, item: ReadItem | undefined): void {
  const isKind = item !== undefined && kind.split('|').includes(item.kind);
  count(tally, 'kind', isKind, `${item?.kind} (${item?.kindReason}) for ${kind}, line ${line}`);
  papers.forEach(({ title, authors, year, identifiers }, at) => {
    const truth = {
      title,
      ...(authors.length === 0 ? {} : { authors }),
      ...(year === null ? {} : { year }),
      ...(identifiers === undefined ? {} : { identifiers }),
    };
    compare(tally, truth, item?.mentions[at], `line ${line}`);
  });
}
