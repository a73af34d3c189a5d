/** Made-up literatures of any size, as BibTeX and as Web of Science exports them. The same arguments give the same text. */
import { chanceOf, numberOf, pickOf } from '../standin/seeded.ts';

export interface MadePaper {
  readonly title: string;
  readonly authors: readonly string[];
  readonly year: number;
  readonly venue: string;
  readonly doi: string;
}

const syllables = 'ba ko ri lu men sto da vi ner cha fe gor hi ja mol nu pe ras ti wen'.split(' ');

function madeWord(...seed: (string | number)[]): string {
  const word = [0, 1, 2].map((at) => pickOf(syllables, ...seed, at)).join('');
  return word[0]!.toUpperCase() + word.slice(1);
}

/** Paper number `n`, with a title of five to ten of these words. */
export function madePaper(n: number, year: number, words: readonly string[]): MadePaper {
  const title = Array.from({ length: 5 + (n % 6) }, (_, at) => pickOf(words, n, at)).join(' ');
  const authors = Array.from({ length: 1 + (n % 5) }, (_, at) => `${madeWord('family', n, at)}, ${madeWord(n, at)}`);
  return { title, authors, year, venue: `${madeWord(n % 97)} Letters`, doi: `10.4321/made.${n}` };
}

export function bibtexOf(papers: readonly MadePaper[]): string {
  const entry = ({ title, authors, year, venue, doi }: MadePaper, at: number) =>
    `@article{key${at},\n  title = {${title.replace(/[\\{}$%#&_^]/g, ' ')}},\n  author = {${authors.join(' and ')}},\n  journal = {${venue}},\n  year = {${year}},\n  doi = {${doi}}\n}\n`;
  return papers.map(entry).join('\n');
}

/**
 * Records take turns among the topics. A third of their references go to older records of their topic, the others to works
 * outside the export, of which a few are cited often. A third of the references have no DOI.
 * @param topics for each the words of its titles
 * @param spread the higher, the more works are cited only once: 66 % at 1, 85 % at 6
 */
export function wosExport(
  records: number,
  referencesEach: number,
  topics: readonly (readonly string[])[],
  spread = 1,
): string {
  const yearOf = (n: number) => (n < records ? 1995 + Math.floor((30 * n) / records) : 1960 + (n % 35));
  const placeOf = (n: number) => [1 + (n % 80), 1 + (numberOf('page', n) % 900)];
  const reference = (citing: number, at: number) => {
    const older = Math.floor(citing / topics.length);
    const [first, count] =
      at % 3 === 0 && older > 0 ? [0, older] : [records, (spread * records * referencesEach) / topics.length];
    const n = (first + Math.floor(chanceOf(citing, at) ** 3 * count)) * topics.length + (citing % topics.length);
    const { authors, year, venue, doi } = madePaper(n, yearOf(n), ['']);
    const [volume, page] = placeOf(n);
    const end = chanceOf('doi', n) < 1 / 3 ? '' : `, DOI ${doi}`;
    return `${authors[0]!.replace(/, (.).*/, ' $1')}, ${year}, ${venue.toUpperCase().slice(0, -3)}, V${volume}, P${page}${end}`;
  };
  const record = (_: unknown, n: number) => {
    const { title, authors, year, venue, doi } = madePaper(n, yearOf(n), topics[n % topics.length]!);
    const cited = Array.from({ length: referencesEach }, (__, at) => reference(n, at));
    const [volume, page] = placeOf(n);
    return `PT J\nAF ${authors.join('\n   ')}\nTI ${title}\nSO ${venue}\nDT Article\nCR ${cited.join('\n   ')}\nPY ${year}\nVL ${volume}\nBP ${page}\nDI ${doi}\nER\n\n`;
  };
  return `FN Clarivate Analytics Web of Science\nVR 1.0\n${Array.from({ length: records }, record).join('')}EF\n`;
}
