/** Questions to try, taken from the graph at hand: a newcomer learns from them what can be asked. */

import type { Api, ListSummary, Paper } from '../api/client.ts';
import { useExplorer } from '../state/context.ts';
import { Ask } from './links.tsx';
import { useLoaded } from './use-loaded.ts';

/** The field gives listed papers first; this many leave room beside the demo's. */
const candidates = 80;

/** Returns the most cited papers of the user's own lists. */
async function ownPapers(api: Api, lists: readonly ListSummary[], abort: AbortSignal): Promise<Paper[]> {
  const demo = await api.demoLists(abort);
  if (lists.every(({ id }) => demo.includes(id))) return [];
  const [field, ...demoLists] = await Promise.all([
    api.field(candidates, abort),
    ...demo.map((id) => api.list(id, abort)),
  ]);
  const ofDemo = new Set(
    demoLists.flatMap(({ items }) => items.flatMap(({ paper, papers = [paper] }) => papers.map((each) => each?.id))),
  );
  return field.papers.filter(({ paper, listed }) => listed && !ofDemo.has(paper.id)).map(({ paper }) => paper);
}

export function Examples() {
  const { api, clusters, lists, examples } = useExplorer();
  const known = clusters.value.flatMap(({ keyPapers }) => keyPapers);
  const key = known.length === 0 ? null : [...known, ...lists.value].map(({ id }) => id).join(' ');
  const [found] = useLoaded(key, async (abort) => {
    const own = await ownPapers(api, lists.value, abort);
    const papers = own.length > 0 ? own : known;
    return examples(
      papers.sort((a, b) => b.counts.citations - a.counts.citations || (a.id < b.id ? -1 : 1)),
      abort,
    );
  });
  // Its room is kept: nothing below moves when the questions come.
  if (!found.value.value?.length) return <div class="examples" />;
  return (
    <nav class="examples" aria-label="Questions to try">
      {found.value.value.map(({ says, question }) => (
        <Ask key={says} to={question}>
          {says}
        </Ask>
      ))}
    </nav>
  );
}
