/** Turns a published file into the form that the benchmarks read. */
import { gzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import { strFromU8, unzipSync } from 'fflate';

const conversions: Readonly<Record<string, (bytes: Buffer) => Buffer | string>> = {
  '': (bytes) => bytes,
  'hepth-edges': (zip) => {
    const arcs = pajekSection(zip, 'hep-th-new.net', 'arcs');
    return gzipSync(lines(arcs.map(([citing, cited]) => `${Number(citing) - 1} ${Number(cited) - 1}`)));
  },
  'hepth-nodes': (zip) => {
    const [papers, days, years] = ['hep-th-new.net', 'date-new.vec', 'year-new.vec'].map((name) =>
      pajekSection(zip, name, 'vertices'),
    );
    return gzipSync(
      lines(papers!.map(([, arxiv], at) => [at, arxiv!.replaceAll('"', ''), days![at], years![at]].join('\t'))),
    );
  },
  vispubdata: (csv) => {
    const split = (text = '') => text.split(';').filter((part) => part !== '');
    const papers = parse<Record<string, string>>(csv, { columns: true }).map((row) => ({
      doi: row['Paper DOI'],
      title: row['Paper Title'],
      year: Number(row.Year),
      venue: `IEEE ${row.Conference}`,
      authors: split(row['Author Names']),
      references: split(row.References),
    }));
    return lines(papers.map((paper) => JSON.stringify(paper)));
  },
};

/** @param conversion one of the names above, or `lines FIRST-LAST` */
export function convert(conversion: string, bytes: Buffer): Buffer | string {
  const [, first, last] = /^lines (\d+)-(\d+)$/.exec(conversion) ?? [];
  if (first !== undefined)
    return bytes
      .toString()
      .split(/(?<=\n)/)
      .slice(Number(first) - 1, Number(last))
      .join('');
  if (!Object.hasOwn(conversions, conversion)) throw new Error(`There is no conversion "${conversion}".`);
  return conversions[conversion]!(bytes);
}

const lines = (rows: readonly string[]): string => `${rows.join('\n')}\n`;

/** The rows of one section, split into their words. */
function pajekSection(zip: Buffer, file: string, name: string): string[][] {
  const text = strFromU8(unzipSync(zip, { filter: (entry) => entry.name === file })[file]!);
  const section = text.split(/^\*/m).find((part) => part.startsWith(name))!;
  return section
    .trim()
    .split('\n')
    .slice(1)
    .map((row) => row.trim().split(/\s+/));
}
