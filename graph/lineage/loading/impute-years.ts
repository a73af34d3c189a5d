/**
 * Owns guessing the year of a paper that has none, from its dated neighbours: no earlier than nearly all it cites, no
 * later than nearly all that cite it. Percentiles are by nearest rank; guesses never feed further guesses.
 */
import { unknownYear } from '../arrays/citation-graph.ts';
import { type CompressedRows, transpose } from '../arrays/compressed-rows.ts';

/**
 * The year of each paper: as given, or the smaller of the 95th percentile of the years of its references and the 5th of
 * the years of its citers (one alone where the other is missing), or `unknownYear` when no neighbour has one.
 */
export function imputeYears(years: Int16Array, references: CompressedRows): Int16Array {
  if (!years.includes(unknownYear)) return years;
  const citations = transpose(references);
  const imputed = years.slice();
  const known: number[] = [];
  const percentile = ({ offsets, targets }: CompressedRows, u: number, share: number): number => {
    known.length = 0;
    for (let e = offsets[u]!; e < offsets[u + 1]!; e++) {
      if (years[targets[e]!] !== unknownYear) known.push(years[targets[e]!]!);
    }
    if (known.length === 0) return unknownYear;
    const place = Math.ceil(share * known.length) - 1;
    // Most papers without a year have so few citers that the percentile is the earliest.
    return place === 0 ? Math.min(...known) : known.sort((a, b) => a - b)[place]!;
  };
  for (let u = 0; u < years.length; u++) {
    if (years[u] !== unknownYear) continue;
    const low = percentile(references, u, 0.95);
    const high = percentile(citations, u, 0.05);
    imputed[u] = low === unknownYear ? high : high === unknownYear ? low : Math.min(low, high);
  }
  return imputed;
}
