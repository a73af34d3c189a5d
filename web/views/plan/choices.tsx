/** Skip and Add: the reader's changes to a plan. The library keeps them for its subject. */
import { useSignal } from '@preact/signals';
import { Menu } from '../../panels/menu.tsx';
import { PaperName } from '../../panels/paper-button.tsx';
import { useLoaded } from '../../panels/use-loaded.ts';
import type { PlanAnswer } from '../../questions/plan.ts';
import { useExplorer } from '../../state/context.ts';
import { byline, calledName } from '../../state/paper-words.ts';

const maxHits = 6;

/** Returns the function that skips a paper, adds it, or with null takes either back. */
export function useChoice({ request: { of } }: PlanAnswer): (id: string, as: 'skip' | 'include' | null) => void {
  const { api, saved, actions } = useExplorer();
  return (id, as) =>
    saved.change(async () => {
      const stored = await api.planChoices(of);
      const idsFor = (part: 'skip' | 'include'): string[] => [
        ...stored[part].map((paper) => paper.id).filter((other) => other !== id),
        ...(as === part ? [id] : []),
      ];
      await api.keepPlanChoices(of, { skip: idsFor('skip'), include: idsFor('include') });
      actions.reloadAnswer();
    });
}

export function AddPaper({ plan }: { readonly plan: PlanAnswer }) {
  const { api } = useExplorer();
  const choose = useChoice(plan);
  const words = useSignal('');
  const [hits] = useLoaded(words.value.trim() || null, (abort) => api.search(words.peek(), maxHits, abort));
  const planned = new Set(plan.stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id)));
  return (
    <Menu label="Add a paper">
      <input
        class="field"
        type="search"
        aria-label="Title or author of the paper to add"
        placeholder="Title or author"
        maxLength={200}
        value={words.value}
        onInput={({ currentTarget }) => {
          words.value = currentTarget.value;
        }}
      />
      {hits.value.value?.map((paper) => (
        <label key={paper.id}>
          <input
            type="checkbox"
            checked={planned.has(paper.id)}
            onChange={({ currentTarget }) => choose(paper.id, currentTarget.checked ? 'include' : 'skip')}
          />
          <span>
            <PaperName paper={paper} /> <small class="muted">{byline(paper)}</small>
          </span>
        </label>
      ))}
      <p class="muted">{hits.value.error?.message ?? (hits.value.value?.length === 0 && 'No such paper is here.')}</p>
    </Menu>
  );
}

export function Choices({ plan }: { readonly plan: PlanAnswer }) {
  const choose = useChoice(plan);
  const rows = [
    ...plan.choices.skip.map((paper) => ['You skipped', paper] as const),
    ...plan.choices.include.map((paper) => ['You added', paper] as const),
  ];
  return rows.map(([did, paper]) => (
    <p key={paper.id} class="muted" dir="auto">
      {did} {calledName(paper)}.{' '}
      <button
        type="button"
        class="link-button"
        aria-label={`Undo: ${calledName(paper)}`}
        onClick={() => choose(paper.id, null)}
      >
        Undo
      </button>
    </p>
  ));
}
