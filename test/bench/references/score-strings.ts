/** Scores the reading of printed references against labelled strings. They are read as the lines of one text file. */
import { readFileSync } from 'node:fs';
import { readPlainTextList } from '../../../ingest/read/text/plain-text.ts';

/** A field is null if it is unknown. The title is empty if none is printed. */
interface Labelled {
  readonly raw: string;
  readonly corpus: string;
  readonly title: string | null;
  readonly year: number | null;
  readonly container: string | null;
}

const minStrings = 25;

export type StringScore = Record<'strings' | 'title' | 'year' | 'container', number>;

export function readJsonLines<T>(path: string): T[] {
  return readFileSync(path, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as T);
}

/** Lower-case letters and digits without accents. */
export function folded(text: string | null | undefined): string {
  return (text ?? '')
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');
}

/**
 * The share of exactly right fields, by corpus and for `all`; NaN where few strings have the field.
 * @param step takes every so many strings
 */
export function scoreStrings(path: string, step = 1): Record<string, StringScore> {
  const gold = readJsonLines<Labelled>(path).filter((_, at) => at % step === 0);
  const { items } = readPlainTextList(gold.map(({ raw }) => `- ${raw}\n`).join(''), { name: 'strings.txt' });
  const readings = new Map(items.map(({ line, mentions }) => [line, mentions[0]]));
  const judged = gold.map(({ corpus, title, year, container }, at) => {
    const read = readings.get(at + 1);
    return {
      group: title === '' ? `${corpus}, untitled` : corpus,
      title: title === null ? null : folded(title) === folded(read?.title),
      year: year ? year === read?.year : null,
      container: container ? folded(container) === folded(read?.venue) : null,
    };
  });
  const groups = [...new Set(judged.map(({ group }) => group))].sort();
  return Object.fromEntries(
    [...groups, 'all'].map((name) => {
      const rows = judged.filter(({ group }) => name === 'all' || group === name);
      const share = (field: 'title' | 'year' | 'container') => {
        const known = rows.filter((row) => row[field] !== null);
        return known.length < minStrings ? Number.NaN : known.filter((row) => row[field]).length / known.length;
      };
      return [
        name,
        { strings: rows.length, title: share('title'), year: share('year'), container: share('container') },
      ];
    }),
  );
}
