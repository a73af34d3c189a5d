/** Which systems were built on a subject, directly and through others (toward newer). */
import type { SystemsAnswer } from '../../answers/comparison.ts';
import type { Subject } from '../../answers/study.ts';
import { distinctBy } from '../../model/arrays.ts';
import { labelOf } from '../../model/paper-label.ts';
import type { System } from '../../model/system.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { completenessOf } from '../papers/completeness.ts';
import { toPaper } from '../papers/to-paper.ts';

/** Those with a stated link to the subject itself. */
export function systemsDirectlyOn(systems: readonly System[], of: Subject): System[] {
  const start = startOf(systems, of);
  return systems.filter(({ id, from }) => !start.has(id) && from.some(({ to }) => start.has(to)));
}

/** The system itself; or the papers of the subject, and the systems that they describe. */
function startOf(systems: readonly System[], { papers, system }: Subject): ReadonlySet<string> {
  if (system !== undefined) return new Set([system]);
  const described = systems.filter(({ paper }) => paper !== undefined && papers.includes(paper));
  return new Set([...papers, ...described.map(({ id }) => id)]);
}

/**
 * Half the world descends from ZooKeeper when "uses" is followed on: it counts for one step from the subject only.
 * @param systems with the ids that their papers have in the graph
 */
export async function systemsBuiltOn(
  store: GraphStore,
  systems: readonly System[],
  of: Subject,
): Promise<SystemsAnswer> {
  const through = new Map<string, string | null>();
  const start = startOf(systems, of);
  let reached = start;
  for (let isFirst = true; reached.size > 0; isFirst = false) {
    const next = new Set<string>();
    for (const { id, paper, from } of systems) {
      const link = from.find(({ to, how }) => reached.has(to) && (isFirst || how !== 'uses'));
      if (link === undefined || through.has(id) || start.has(id)) continue;
      through.set(id, isFirst ? null : link.to);
      if (link.how === 'uses') continue;
      next.add(id);
      if (paper !== undefined) next.add(paper);
    }
    reached = next;
  }
  const classified = systems.filter(
    ({ id, partition }) => partition !== undefined && of.papers.includes(partition.of) && !through.has(id),
  );
  for (const { id } of classified) through.set(id, null);
  const byId = new Map(systems.map((system) => [system.id, system]));
  const items = [...through].map(([id, via]) => ({ ...byId.get(id)!, through: via }));
  const itself = of.system === undefined ? undefined : byId.get(of.system);
  const origins = itself?.from.map(({ to }) => to) ?? [];
  const papers = await store.papers([...of.papers, ...origins, ...items.flatMap(({ paper }) => paper ?? [])]);
  const nameOf = (id: string): string => {
    const paper = papers.get(id);
    return byId.get(id)?.name ?? (paper === undefined ? id : labelOf(toPaper(paper, paper.counts)));
  };
  return {
    of,
    system:
      itself === undefined
        ? null
        : { ...itself, from: itself.from.map((link) => ({ ...link, name: nameOf(link.to) })) },
    items,
    completeness: completenessOf(distinctBy([...papers.values()], ({ id }) => id)),
  };
}
