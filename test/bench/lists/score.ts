/**
 * Scores the reading of real lists against `gold.jsonl`. Its rows come from the lists' own identifiers and from independent
 * catalogues; those `by` "model" are model-labelled. The gold is partial, so a paper that it lacks is no fault.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { scholarlyKinds } from '../../../graph/model/reading-list.ts';
import { readListText } from '../../../ingest/read/read-list-text.ts';
import { mean } from '../answers/figures.ts';
import { isLabel, titleForms } from './titles.ts';

interface Row {
  readonly line: number;
  readonly title?: string | null | undefined;
  readonly arxiv?: string | undefined;
  readonly doi?: string | undefined;
}

/** `entry` is the first and last line of a block that holds just this paper. */
export type GoldRow = Row & { readonly file: string; readonly entry?: readonly [number, number] };

export interface ListScore {
  /** Shares of the gold's titles and identifiers that were read; null if it has none. */
  readonly titles: number | null;
  readonly ids: number | null;
  /** Papers that are none: link labels, papers in a list without any, further papers within one entry. */
  readonly phantoms: number;
  readonly missed: readonly string[];
}

/** Lists of tools. Their gold names the few books that may be read as such. */
const controls = new Set(['alebcay.md', 'egeerardyn.md', 'rothgar.md']);

export function scoreLists(folder: string): Map<string, ListScore> {
  const gold = readFileSync('test/bench/lists/gold.jsonl', 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as GoldRow);
  const files = readdirSync(folder).filter((file) => file.endsWith('.md'));
  return new Map(
    files.map((file) => {
      const papers = readListText(readFileSync(join(folder, file), 'utf8'), { name: file })
        .items.filter(({ kind }) => scholarlyKinds.has(kind))
        .flatMap(({ line, mentions }) => mentions.map(({ title, identifiers }) => ({ line, title, ...identifiers })));
      return [
        file,
        scoreList(
          gold.filter((row) => row.file === file),
          papers,
          controls.has(file),
        ),
      ];
    }),
  );
}

export function scoreList(goldRows: readonly GoldRow[], read: readonly Row[], isControl = false): ListScore {
  const [gold, papers] = [goldRows.map(comparable), read.map(comparable)];
  if (isControl) {
    const phantoms = papers.filter(
      (paper) => !gold.some((row) => overlap(row.forms, paper.forms) || overlap(row.ids, paper.ids)),
    );
    return { titles: null, ids: null, phantoms: phantoms.length, missed: [] };
  }
  const phantoms = new Set(papers.filter(({ title }) => isLabel(title ?? '')));
  const titled = gold.filter(({ title }) => title);
  for (const { entry, forms } of titled) {
    const inside = papers.filter(
      (paper) => entry && entry[0] <= paper.line && paper.line <= entry[1] && !phantoms.has(paper),
    );
    const meant = inside.find((paper) => overlap(paper.forms, forms)) ?? inside[0];
    for (const paper of inside) if (paper !== meant) phantoms.add(paper);
  }
  const missedTitles = titled.filter(({ forms }) => !papers.some((paper) => overlap(paper.forms, forms)));
  const wantedIds = [...new Set(gold.flatMap(({ ids }) => ids))];
  const readIds = new Set(papers.flatMap(({ ids }) => ids));
  const missedIds = wantedIds.filter((id) => !readIds.has(id));
  return {
    titles: titled.length === 0 ? null : 1 - missedTitles.length / titled.length,
    ids: wantedIds.length === 0 ? null : 1 - missedIds.length / wantedIds.length,
    phantoms: phantoms.size,
    missed: [...missedTitles.map(({ line, title }) => `line ${line}: ${title}`), ...missedIds],
  };
}

/** Means are over the lists that have such gold. */
export function summarize(scores: readonly ListScore[]) {
  return {
    lists: scores.filter(({ titles, ids }) => titles !== null || ids !== null).length,
    titles: mean(scores.flatMap(({ titles }) => titles ?? [])),
    ids: mean(scores.flatMap(({ ids }) => ids ?? [])),
    under80: scores.filter(({ titles, ids }) => Math.min(titles ?? 1, ids ?? 1) < 0.8).length,
    phantomsPerList: mean(scores.map(({ phantoms }) => phantoms)),
  };
}

function comparable<R extends Row>(row: R): R & { forms: string[]; ids: string[] } {
  const ids = [row.arxiv, row.doi].flatMap((id) => id?.toLowerCase().replace(/^10\.48550\/arxiv\./, '') ?? []);
  return {
    ...row,
    forms: titleForms(row.title ?? ''),
    ids: ids.map((id) => (id.startsWith('10.') ? id : id.replace(/v\d+$/, ''))),
  };
}

const overlap = (a: readonly string[], b: readonly string[]): boolean => a.some((one) => b.includes(one));
