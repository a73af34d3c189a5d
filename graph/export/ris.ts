/** RIS, which EndNote, Mendeley and most libraries' catalogues read: one tag a line, names with the family name first. */
import type { PaperType, StoredPaper } from '../index.ts';
import { keywordsIn, risFields } from '../model/further-fields.ts';
import { type CslName, parseName } from '../model/name-parts.ts';
import { type CslItem, furtherOf } from './csl.ts';
import { plainLine } from './latex.ts';

const types: Readonly<Record<PaperType, string>> = {
  'article-journal': 'JOUR',
  'paper-conference': 'CONF',
  article: 'UNPB',
  book: 'BOOK',
  chapter: 'CHAP',
  thesis: 'THES',
  report: 'RPRT',
  dataset: 'DATA',
  software: 'COMP',
  webpage: 'ELEC',
  document: 'GEN',
};

/** `papers` and `items` run in parallel. */
export function toRis(papers: readonly StoredPaper[], items: readonly CslItem[]): string {
  return papers.map((paper, at) => printRecord(paper, items[at]!)).join('');
}

function printRecord(paper: StoredPaper, item: CslItem): string {
  const further = furtherOf(paper);
  const date = item.issued?.['date-parts'][0] ?? [];
  const [first, last] = item.page?.split(/-(.*)/s) ?? [];
  const tags: readonly (readonly [string, string | undefined])[] = [
    ['TY', types[item.type]],
    ['ID', item.id],
    ...(item.author ?? []).map((name) => ['AU', invertedName(name)] as const),
    ['TI', item.title],
    ['T2', item['container-title']],
    ['T3', item['collection-title']],
    ...(item.editor ?? []).map((name) => ['A2', invertedName(name)] as const),
    ['PY', date[0] === undefined ? undefined : String(date[0])],
    ['DA', date.length < 2 ? undefined : `${date.map(twoDigits).join('/')}${date.length === 2 ? '/' : ''}`],
    ['VL', item.volume],
    ['IS', item.issue],
    ['SP', first],
    ['EP', last],
    ['ET', item.edition],
    ['PB', item.publisher],
    ['CY', item['publisher-place']],
    ['M3', item.genre],
    ['SN', item.ISBN ?? further.issn],
    ['DO', item.DOI],
    ['AN', item.number],
    ['UR', item.URL],
    ['AB', item.abstract],
    ...Object.entries(risFields).flatMap(([name, tag]) => {
      const text = plainLine(further[name] ?? '');
      const values = name === 'keywords' ? keywordsIn(text) : text === '' ? [] : [text];
      return values.map((value) => [tag, value] as const);
    }),
  ];
  const lines = tags.flatMap(([tag, value]) => (value === undefined ? [] : [`${tag}  - ${value}`]));
  return [...lines, 'ER  - ', ''].map((line) => `${line}\r\n`).join('');
}

/** "Renesse, Robbert van, Jr."; an organization that looks like a person ends in a comma, as EndNote expects. */
function invertedName({ family, given, suffix, literal, 'non-dropping-particle': particle }: CslName): string {
  if (literal !== undefined && parseName(literal)?.family !== undefined) return `${literal},`;
  const last = [particle, family ?? literal].filter((part) => part !== undefined).join(' ');
  return [last, given, suffix].filter((part) => part !== undefined).join(', ');
}

function twoDigits(part: number): string {
  return String(part).padStart(2, '0');
}
