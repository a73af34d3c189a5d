/** The family tree of some papers: what builds on them, what they build on, or both. */

import { opensWithThemes, pictureLabel } from '../../graph/layout/picture-labels.ts';
import { labelOf } from '../../graph/model/paper-label.ts';
import { counted } from '../../graph/model/phrasing.ts';
import type { Api, Paper, SaidQuestion, SystemsAnswer, TreeRequest } from '../api/client.ts';
import { idsIn, numberIn, unless } from '../state/address.ts';
import type { Answer, AnswerTheme } from '../state/answer.ts';
import type { Kind, Question } from '../state/question.ts';

/** Toward newer papers (what builds on the roots), toward older ones (what they build on), or both at once. */
export type Way = 'down' | 'up' | 'both';

export interface StemmaQuestion {
  readonly ask: 'stemma';
  /** Papers asked about. */
  readonly roots: readonly string[];
  readonly way: Way;
  /** Citations from the roots. */
  readonly depth: number | 'all';
  readonly from: number | null;
  readonly to: number | null;
  /** Papers at most. */
  readonly limit: number;
  /** Papers whose cut branches ("n more") are shown whole. */
  readonly opened: readonly string[];
  /** Also papers that cite, or are cited, only in passing. */
  readonly passing: boolean;
  /** Only papers about these words; empty for all. */
  readonly about: string;
  /** Null: by themes, unless the tree is small or most of its papers have short names. */
  readonly layout: 'themes' | 'dense' | null;
  /** First papers of the themes that show all their papers. */
  readonly openThemes: readonly string[];
}

const ordinary = {
  way: 'down',
  depth: 2,
  from: null,
  to: null,
  limit: 90,
  opened: [],
  passing: false,
  about: '',
  layout: null,
  openThemes: [],
} as const;
/** The fields that have the same name in the address. */
const sameNames = ['way', 'depth', 'from', 'to', 'limit', 'about', 'layout'] as const;

/** A band draws only its best papers, so a themed tree can hold as many as the server divides. */
const themedPapers = 400;
export const mostPapers = 500;
const mostSteps = 1000;
/** Of a topic: its most typical papers. */
export const mostRoots = 8;
const namedInPreview = 3;

export function stemmaOf(
  roots: readonly string[],
  more: Partial<Omit<StemmaQuestion, 'ask' | 'roots'>> = {},
): StemmaQuestion {
  return { ask: 'stemma', roots: [...new Set(roots)], ...ordinary, ...more };
}

/** The same tree with a cut branch shown whole; null when the question is another one. */
export function withOpened(question: Question, id: string): StemmaQuestion | null {
  return isStemma(question) ? { ...question, opened: [...new Set([...question.opened, id])] } : null;
}

/** The same tree with a theme opened or closed; null when the question is another one. */
export function withThemeToggled(question: Question, { papers, isOpen }: AnswerTheme): StemmaQuestion | null {
  if (!isStemma(question)) return null;
  const others = question.openThemes.filter((id) => id !== papers[0]);
  return { ...question, openThemes: isOpen ? others : [...others, papers[0]!] };
}

function isStemma(question: Question): question is StemmaQuestion {
  return question.ask === 'stemma';
}

export const stemmaKind: Kind<StemmaQuestion, Answer> = {
  ask: 'stemma',
  fromAddress(query) {
    const roots = idsIn(query, 'stemma');
    if (roots.length === 0) return null;
    const [way, layout] = [query.get('way'), query.get('layout')];
    return stemmaOf(roots, {
      way: way === 'up' || way === 'both' ? way : ordinary.way,
      depth: query.get('depth') === 'all' ? 'all' : (numberIn(query, 'depth', 1, mostSteps) ?? ordinary.depth),
      from: numberIn(query, 'from', 0, 9999),
      to: numberIn(query, 'to', 0, 9999),
      limit: numberIn(query, 'limit', 1, mostPapers) ?? ordinary.limit,
      opened: idsIn(query, 'open'),
      passing: query.get('passing') === 'shown',
      about: query.get('about')?.trim().slice(0, 200) ?? ordinary.about,
      layout: layout === 'themes' || layout === 'dense' ? layout : ordinary.layout,
      openThemes: idsIn(query, 'theme'),
    });
  },
  toAddress: (question) => ({
    stemma: question.roots,
    ...Object.fromEntries(sameNames.map((name) => [name, unless<unknown>(question[name], ordinary[name])])),
    passing: question.passing ? 'shown' : null,
    open: question.opened,
    theme: question.openThemes,
  }),
  load(api, question, abort) {
    const [root] = question.roots;
    const hasSystems = root !== undefined && question.roots.length === 1 && question.way !== 'up';
    return loadTree(api, question, hasSystems ? api.systems(root, abort) : [], abort);
  },
  title: ({ way }, answer) => titleOf(way, rootNames(answer)),
  papers: ({ papers }) => papers.map(({ paper }) => paper),
  about: ({ id, counts }: Paper) => [
    { question: stemmaOf([id]), says: 'What builds on …', key: 'b', preview: preview(id, counts, 'citations') },
    {
      question: stemmaOf([id], { way: 'up' }),
      says: 'What … builds on',
      key: 'u',
      preview: preview(id, counts, 'references'),
    },
  ],
  fromAsked,
  async example([paper]) {
    if (paper === undefined || paper.counts.citations === 0) return null;
    return { question: stemmaOf([paper.id]), says: `What builds on ${pictureLabel(paper)}` };
  },
};

type Systems = SystemsAnswer['items'];

/** Fetches the tree and puts these systems into it. */
export async function loadTree(
  api: Api,
  question: StemmaQuestion,
  built: Systems | Promise<Systems>,
  abort: AbortSignal,
): Promise<Answer> {
  const [{ answers, isThemed }, systems, { stemmaAnswer }, { withSystems }, { bandsOf }] = await Promise.all([
    fetchTrees(api, question, abort),
    built,
    import('./stemma-answer.ts'),
    import('./with-systems.ts'),
    import('./tree-themes.ts'),
  ]);
  const answer = stemmaAnswer(answers, pictureKey(question, isThemed));
  const most = Math.min(answer.truncated?.total ?? 0, mostPapers);
  const more = most > question.limit && !isThemed ? { question: { ...question, limit: most }, papers: most } : null;
  const fitting = new Set(answers.flatMap((tree) => tree.systems ?? []).map(({ id }) => id));
  const inYears = systems.filter(
    ({ id, year }) => isWithin(year, question) && (question.about === '' || fitting.has(id)),
  );
  const rootId = answer.papers[0]?.paper.id ?? '';
  const papers = withSystems(answer.papers, rootId, inYears);
  const hasThemes = answers.some(({ themes }) => themes.length > 0);
  return {
    ...answer,
    papers,
    more,
    hasThemes,
    ...(isThemed && { themes: bandsOf(answers, papers, question.openThemes) }),
  };
}

/** Fetches one tree for each direction. A themed tree holds more papers: `themedLimit` lets the server decide that in one request. */
async function fetchTrees(api: Api, question: StemmaQuestion, abort: AbortSignal) {
  const { layout, limit } = question;
  const larger = treesOf({ ...question, limit: themedPapers })[0]!.limit;
  const mayGrow = limit === ordinary.limit && layout !== 'dense';
  const fetchWith = (more: Partial<TreeRequest>) =>
    Promise.all(treesOf(question).map((tree) => api.stemma({ ...tree, ...more }, abort)));
  const answers = await fetchWith(mayGrow ? { themedLimit: larger } : {});
  const papers = answers.flatMap((answer) => answer.papers.map(({ paper }) => paper));
  const themes = answers.flatMap((answer) => answer.themes);
  const isThemed = layout === null ? opensWithThemes(papers, themes) : layout === 'themes' && themes.length > 0;
  // Where papers have short names, only the reader's choice makes a tree themed.
  const isCut = mayGrow && answers.some(({ truncated, query }) => truncated !== null && query.limit < larger);
  return { isThemed, answers: isThemed && isCut ? await fetchWith({ limit: larger }) : answers };
}

/** Answers that are narrowed by an author or a list are no family trees. */
function fromAsked({ question }: SaidQuestion): StemmaQuestion | null {
  if (question.ask !== 'descendants' && question.ask !== 'ancestors') return null;
  if (question.by !== undefined || question.list !== undefined || 'notIn' in question) return null;
  const { of, depth = ordinary.depth, from = null, to = null, limit = ordinary.limit, about = '' } = question;
  const way = question.ask === 'ancestors' ? 'up' : 'down';
  return stemmaOf(of.papers.slice(0, mostRoots), { way, depth, from, to, about, limit: Math.min(limit, mostPapers) });
}

/** "28 papers: CockroachDB, TiDB, Flexible Paxos …" */
function preview(id: string, counts: Paper['counts'], side: 'references' | 'citations') {
  return async (api: Api, abort: AbortSignal): Promise<string> => {
    const count = counts[side];
    if (count === 0) return 'none fetched so far';
    const names = (await api.leans(id, namedInPreview, abort))[side].map(labelOf);
    return `${counted(count, 'paper')}: ${names.join(', ')}${names.length < count ? ' …' : ''}`;
  };
}

function isWithin(year: number | null, { from, to }: StemmaQuestion): boolean {
  if (from === null && to === null) return true;
  return year !== null && year >= (from ?? year) && year <= (to ?? year);
}

/** Both ways are two trees, each with half of the papers. */
function treesOf({ roots, way, depth, from, to, limit, opened, passing, about }: StemmaQuestion): TreeRequest[] {
  const directions = { down: ['descendants'], up: ['ancestors'], both: ['ancestors', 'descendants'] } as const;
  const each = way === 'both' ? Math.ceil(limit / 2) : limit;
  return directions[way].map((direction) => ({
    id: roots,
    direction,
    depth,
    from,
    to,
    limit: each,
    open: opened,
    passing,
    about: about || null,
  }));
}

/** Opening a cut branch or asking for more papers adds to the picture; all else makes another one. */
function pictureKey({ roots, way, depth, from, to, about }: StemmaQuestion, isThemed: boolean): string {
  return JSON.stringify(['stemma', roots, way, depth, from, to, about, isThemed]);
}

function titleOf(way: Way, names: string): string {
  if (way === 'both') return `Family tree of ${names}`;
  return way === 'down' ? `What builds on ${names}` : `What ${names} builds on`;
}

/** Names of the roots: "Paxos", "Paxos and Raft", "Paxos, Raft and 3 others". */
function rootNames({ papers }: Answer): string {
  const roots = papers.filter(({ side }) => side === 'root').map(({ paper }) => paper);
  const names = roots.map(pictureLabel);
  if (names.length === 0) return 'this paper';
  if (names.length <= 2) return names.join(' and ');
  return `${names[0]}, ${names[1]} and ${counted(names.length - 2, 'other')}`;
}
