/** Faults planted in a real list, each in a line of its own, and the papers and pages that make them faults. */

import type { FindingKind } from '../../graph/model/finding.ts';
import { fold } from '../../graph/model/folding.ts';
import type { Entry } from '../standin/corpus/corpus.ts';
import { pickOf } from '../standin/seeded.ts';
import type { Page } from '../standin/web.ts';

export interface Faulty {
  readonly text: string;
  /** "LINE KIND", sorted. */
  readonly planted: readonly string[];
  readonly papers: readonly Entry[];
  readonly pages: ReadonlyMap<string, Page>;
}

interface Named {
  /** From 0. */
  readonly at: number;
  readonly title: string;
  readonly paper: Entry;
  readonly url: string;
}

interface Fault {
  readonly kind: FindingKind;
  readonly line?: string;
  readonly paper?: Partial<Entry>;
  readonly page?: Page;
}

type Plant = (line: string, named: Named) => Fault | null;

const plants: readonly Plant[] = [
  (line, { title }) => {
    const word = /[a-z]{6,}/.exec(title.slice(8))?.[0];
    return word === undefined ? null : { kind: 'misspelt-title', line: line.replace(word, slip(word)) };
  },
  (_line, { paper }) => (hasKey(paper) ? { kind: 'retracted', paper: { retracted: true } } : null),
  (_line, { url }) => (isPage(url) ? { kind: 'dead-link', page: pickOf([404, 410], url) } : null),
  (line, { paper: { year } }) => {
    const isPrinted = typeof year === 'number' && line.includes(`${year})`);
    return isPrinted ? { kind: 'wrong-year', line: line.replace(`${year})`, `${year - 10})`) } : null;
  },
  (_line, { url }) => (isPage(url) ? { kind: 'moved-link', page: { to: `${url}/new.html`, forGood: true } } : null),
  (_line, { url }) => {
    return isPage(url) ? { kind: 'dead-link', page: { to: new URL('/', url).href, forGood: false } } : null;
  },
  (line, { paper, at }) => {
    const isPreprint = /arxiv \d{4}\)/i.test(line) && paper.arxiv !== undefined;
    const published = { doi: `10.1145/777.${at}`, venue: 'ICML', type: 'paper-conference' } as const;
    return isPreprint ? { kind: 'published', paper: published } : null;
  },
];

/** Each line that names a known paper by its whole title gets the next fault that fits it; every fourth one stays as it is. */
export function plantFaults(text: string, papers: readonly Entry[]): Faulty {
  const lines = text.split('\n');
  const changed = new Map<Entry, Entry>();
  const pages = new Map<string, Page>();
  const planted: string[] = [];
  let next = 0;
  for (const [count, named] of linesNaming(lines, papers).entries()) {
    if (count % 4 === 3) continue;
    const turns = plants.map((_, turn) => plants[(next + turn) % plants.length]!);
    const place = turns.findIndex((plant) => plant(lines[named.at]!, named) !== null);
    if (place < 0) continue;
    const { kind, line, paper, page } = turns[place]!(lines[named.at]!, named)!;
    next += place + 1;
    if (line !== undefined) lines[named.at] = line;
    if (paper !== undefined) changed.set(named.paper, { ...named.paper, ...paper });
    if (page !== undefined) pages.set(named.url, page);
    planted.push(`${named.at + 1} ${kind}`);
  }
  return { text: lines.join('\n'), planted, papers: papers.map((paper) => changed.get(paper) ?? paper), pages };
}

/** "- [Title](address)" and "- **Title (Venue 2019)**", each paper once. */
function linesNaming(lines: readonly string[], papers: readonly Entry[]): Named[] {
  const byTitle = new Map(papers.map((paper) => [fold(paper.title), paper]));
  return lines.flatMap((line, at): Named[] => {
    const [, linked, url = '', bold] = /^[-*] (?:\[(.+?)\]\((http[^)]*)\)|\*\*(.+?) \([^()]+\)\*\*)/.exec(line) ?? [];
    const title = linked ?? bold ?? '';
    const paper = byTitle.get(fold(title));
    return paper !== undefined && byTitle.delete(fold(title)) ? [{ at, title, paper, url }] : [];
  });
}

/** Two letters change places. */
function slip(word: string): string {
  const at = [...word].findIndex((letter, place) => place > 1 && letter !== word[place + 1]);
  return word.slice(0, at) + word[at + 1] + word[at] + word.slice(at + 2);
}

/** Only papers with one are asked for by name. */
function hasKey({ doi, arxiv }: Entry): boolean {
  return doi !== undefined || arxiv !== undefined;
}

function isPage(url: string): boolean {
  return url !== '' && !/arxiv\.org|doi\.org/.test(url);
}
