/** How one paper led to another. */
import { labelOf } from '../../graph/model/paper-label.ts';
import type { Api, Paper, PathsAnswer, SaidQuestion } from '../api/client.ts';
import type { Kind } from '../state/question.ts';

export interface PathQuestion {
  readonly ask: 'path';
  /** Names or ids; which of the two is older follows from the graph. */
  readonly of: string;
  readonly and: string;
}

/** More ways than these tell nothing new, and do not fit beside each other. */
const mostWays = 3;
/** Papers from which an example is taken. */
const famous = 15;

export function pathOf(of: string, and: string): PathQuestion {
  return { ask: 'path', of, and };
}

export const pathKind: Kind<PathQuestion, PathsAnswer> = {
  ask: 'path',
  fromAddress(query) {
    const [of, and] = [query.get('path')?.trim() ?? '', query.get('to')?.trim() ?? ''];
    return of === '' || and === '' ? null : pathOf(of, and);
  },
  toAddress: ({ of, and }) => ({ path: of, to: and }),
  load: (api: Api, { of, and }, abort) => api.paths(of, and, mostWays, abort),
  title: (_, answer) => {
    const [older, newer] = inTime(answer);
    return `How ${labelOf(older)} led to ${labelOf(newer)}`;
  },
  papers: papersOnWays,
  fromAsked: ({ question }: SaidQuestion) => {
    if (question.ask !== 'path') return null;
    const [older, newer] = [question.of.papers[0], question.and.papers[0]];
    return older === undefined || newer === undefined ? null : pathOf(older, newer);
  },
  // From one of the oldest papers to one of the newest, if the one led to the other.
  async example(papers: readonly Paper[], api: Api, abort: AbortSignal) {
    const inTime = papers.slice(0, famous).sort((a, b) => (a.year ?? 9999) - (b.year ?? 9999));
    for (const [first, last] of [0, 1, 2].map((at) => [inTime[at], inTime.at(-1 - at)] as const)) {
      if (first === undefined || last === undefined || (first.year ?? 0) >= (last.year ?? 0)) return null;
      const { paths } = await api.paths(first.id, last.id, 1, abort);
      const says = `How ${labelOf(first)} led to ${labelOf(last)}`;
      if (paths.length > 0) return { question: pathOf(first.id, last.id), says };
    }
    return null;
  },
};

/** The papers of the chains, or else those near both, and the two asked about. */
export function papersOnWays({ papers, paths, connectors, from, to }: PathsAnswer): readonly Paper[] {
  const shown = paths.length > 0 ? paths : connectors.map(({ path }) => path);
  const onWays = new Set([from.id, to.id, ...shown.flat()]);
  return papers.filter(({ id }) => onWays.has(id));
}

/** The two papers asked about, the older first. */
export function inTime({ from, to, direction }: PathsAnswer): readonly [older: Paper, newer: Paper] {
  return direction === 'older' ? [to, from] : [from, to];
}

/** The chains from the older paper to the newer one. */
export function waysOf({ paths, direction }: PathsAnswer): readonly (readonly string[])[] {
  return direction === 'older' ? paths.map((path) => [...path].reverse()) : paths;
}
