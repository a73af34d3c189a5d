/** Systems that people run, in the tree of the papers that they were built on. Pure. */
import type { Paper, SystemsAnswer } from '../api/client.ts';
import type { AnswerPaper } from '../state/answer.ts';
import { systemId } from '../state/system-id.ts';

type System = SystemsAnswer['items'][number];

const links: Readonly<Record<System['from'][number]['how'], string>> = {
  implements: 'implements it',
  'built-on': 'is built on it',
  'inspired-by': 'takes from it',
  'successor-of': 'succeeds it',
  uses: 'uses it',
};

/**
 * A system whose paper is in the tree marks this paper; any other is shown under the system or paper by which it comes from
 * the root.
 * @param systems those that others come through stand before them
 */
export function withSystems(papers: readonly AnswerPaper[], root: string, systems: readonly System[]): AnswerPaper[] {
  const shown = new Map(papers.map((each) => [each.paper.id, each]));
  const placeOf = new Map<string, string>();
  const described = new Set<string>();
  const added: AnswerPaper[] = [];
  for (const system of systems) {
    if (system.paper !== undefined && shown.has(system.paper)) {
      placeOf.set(system.id, system.paper);
      described.add(system.paper);
      continue;
    }
    const source = system.from.find(({ to }) => shown.get(to)?.side === 'root')?.to ?? root;
    const through = system.through === null ? source : (placeOf.get(system.through) ?? system.through);
    const parent = olderThan(system.year, through, shown) ?? root;
    const paper = asPaper(system);
    placeOf.set(system.id, paper.id);
    const item: AnswerPaper = { paper, side: 'newer', parent, why: whyBuilt(system), hidden: 0, isSystem: true };
    shown.set(paper.id, item);
    added.push(item);
  }
  return [...papers.map((each) => (described.has(each.paper.id) ? { ...each, isSystem: true } : each)), ...added];
}

/** The first on the way up to the root that is not newer: years run one way in the tree. */
function olderThan(year: number | null, from: string, shown: ReadonlyMap<string, AnswerPaper>): string | null {
  for (let at = shown.get(from); at !== undefined; at = shown.get(at.parent ?? '')) {
    if (year === null || at.paper.year === null || at.paper.year <= year) return at.paper.id;
  }
  return null;
}

function whyBuilt({ from, through }: System): string | null {
  const link = from.find(({ to }) => to === through) ?? from[0];
  return link === undefined ? null : `${links[link.how]}: ${link.what}`;
}

function asPaper({ id, name, year, what, url }: System): Paper {
  return {
    id: systemId(id),
    title: name,
    shortName: name,
    year,
    authors: [],
    venue: null,
    type: 'system',
    identifiers: {},
    status: 'full',
    referencesStatus: 'unknown',
    counts: { references: 0, citations: 0 },
    adds: what,
    read: url === null ? [] : [url],
  };
}
