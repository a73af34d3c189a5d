/**
 * Owns guessing the year of a paper that has none, from its dated neighbours: no earlier than nearly all it cites, no
 * later than nearly all that cite it. Percentiles are by nearest rank; guesses never feed further guesses.
 */
import { unknownYear } from '../arrays/citation-graph.ts';
import { type CompressedRows, transpose } from '../arrays/compressed-rows.ts';

/** The year of each paper: as given, or else imputed. */
export function imputeYears(years: Int16Array, references: CompressedRows): Int16Array {
  if (!years.includes(unknownYear)) return years;
  const citations = transpose(references);
  const row = ({ offsets, targets }: CompressedRows, u: number) => targets.subarray(offsets[u]!, offsets[u + 1]!);
  return years.map((year, u) =>
    year === unknownYear ? imputedYear(years, row(references, u), row(citations, u)) : year,
  );
}

/**
 * The smaller of the 95th percentile of the years of a paper's references and the 5th of the years of its citers (one alone
 * where the other is missing), or `unknownYear` when no neighbour has one.
 */
function imputedYear(years: Int16Array, references: Uint32Array, citers: Uint32Array): number {
  const low = percentile(years, references, 0.95);
  const high = percentile(years, citers, 0.05);
  return low === unknownYear ? high : high === unknownYear ? low : Math.min(low, high);
}

function percentile(years: Int16Array, papers: Uint32Array, share: number): number {
  const known: number[] = [];
  for (let at = 0; at < papers.length; at++) if (years[papers[at]!] !== unknownYear) known.push(years[papers[at]!]!);
  if (known.length === 0) return unknownYear;
  const place = Math.ceil(share * known.length) - 1;
  // Most papers without a year have so few citers that the percentile is the earliest.
  return place === 0 ? Math.min(...known) : known.sort((a, b) => a - b)[place]!;
}
