/** Citations by author and year: "(Smith et al., 2004a, 2006; Li & Wu 2010)", "Smith and Li [2004]". */
import { fold } from '../../../graph/model/folding.ts';
import { addTo } from '../../../graph/model/group-by.ts';
import type { Cited, Marker } from './marker.ts';

interface Candidate {
  readonly at: number;
  readonly surnames: readonly string[];
  /** The "a" of "2004a". */
  readonly letter: string;
}

const year = /(?<!\d)((?:1[6-9]|20)\d\d)([a-z](?:[,;]\s?[a-z])*\b)?(?!\d)/g;
const yearsInRow = new RegExp(`${year.source}(?:[,;]\\s*${year.source})*`, 'g');
const others = / (?:et ?al|and (?:colleagues|others|co ?workers)|u a|и др)$/;
const conjunctions = new Set(['and', 'und', 'et', 'y', 'e', 'и']);
/** Characters before a year in which its authors are looked for. */
const maxNamesLength = 90;

export function authorYearMarkers(text: string, entries: readonly Cited[]): Marker[] {
  const byYear = candidatesByYear(entries);
  return [...text.matchAll(yearsInRow)].flatMap(({ 0: years, index }) => {
    const before = text
      .slice(Math.max(0, index - maxNamesLength), index)
      .split(/\d{4}/)
      .at(-1)!;
    const names = fold(before.replace(/['’]s\b/g, ''));
    const cited = [...years.matchAll(year)].flatMap(([, digits, letters = '']) =>
      letters.split(/[,;]\s?/).flatMap((letter) => bestFit(names, letter, byYear.get(digits!) ?? [])),
    );
    return cited.length === 0 ? [] : { start: index, end: index + years.length, cited };
  });
}

function candidatesByYear(entries: readonly Cited[]): Map<string, Candidate[]> {
  const byYear = new Map<string, Candidate[]>();
  for (const [at, { raw, authors }] of entries.entries()) {
    const names = authors.length > 0 ? authors : [raw.split(/[.,(]/, 1)[0]!];
    const surnames = names.map(
      (name) =>
        fold(name)
          .replace(/ (?:jr|sr|ii|iii)$/, '')
          .split(' ')
          .at(-1)!,
    );
    for (const [, digits, letter = ''] of raw.matchAll(year)) addTo(byYear, digits!, { at, surnames, letter });
  }
  return byYear;
}

/** The entry whose authors the words before the year name best. */
function bestFit(names: string, letter: string, candidates: readonly Candidate[]): number[] {
  const hasOthers = others.test(names);
  const words = names
    .replace(others, '')
    .split(' ')
    .filter((word) => !conjunctions.has(word));
  let best = { score: 0, found: [] as number[] };
  for (const { at, surnames, letter: own } of candidates) {
    const named = namedAuthors(words, surnames);
    if (named === 0) continue;
    const isComplete = hasOthers ? surnames.length > 2 : named === surnames.length;
    const score = named + (isComplete ? 1 : 0) + (own === letter ? 2 : 0);
    if (score > best.score) best = { score, found: [at] };
  }
  return best.found;
}

/** How many of the first surnames the words end with. Particles and halves of double names may stand between them. */
function namedAuthors(words: readonly string[], surnames: readonly string[]): number {
  for (let count = Math.min(surnames.length, 6); count > 0; count--) {
    if (surnames[count - 1] !== words.at(-1)) continue;
    if (count === 1 || words.slice(-2 * count, -1).includes(surnames[0]!)) return count;
  }
  return 0;
}
