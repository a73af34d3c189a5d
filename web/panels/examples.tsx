/** Questions to try, taken from the graph at hand: a newcomer learns from them what can be asked. */

import type { Api, Paper } from '../api/client.ts';
import { useExplorer } from '../state/context.ts';
import { papersIn } from '../state/paper-words.ts';
import { Ask } from './links.tsx';
import { useLoaded } from './use-loaded.ts';

/** Listed papers that are fetched: enough that some are the user's own when the demo's are left out. */
const candidates = 80;

/** Returns the most cited papers of the user's own lists. */
async function ownPapers(api: Api, demo: readonly string[], abort: AbortSignal): Promise<Paper[]> {
  const [field, ...demoLists] = await Promise.all([
    api.field(candidates, abort),
    ...demo.map((id) => api.list(id, abort)),
  ]);
  const ofDemo = new Set(papersIn(demoLists).map(({ id }) => id));
  return field.papers.filter(({ paper, listed }) => listed && !ofDemo.has(paper.id)).map(({ paper }) => paper);
}

export function Examples() {
  const { api, clusters, lists, demo, isOnlyDemo, examples } = useExplorer();
  const known = clusters.value.flatMap(({ keyPapers }) => keyPapers);
  const key = known.length === 0 ? null : [...known, ...lists.value].map(({ id }) => id).join(' ');
  const [found] = useLoaded(key, async (abort) => {
    const own = lists.value.length === 0 || isOnlyDemo.value ? [] : await ownPapers(api, demo.value!.lists, abort);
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
