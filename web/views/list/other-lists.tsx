/** The lists of the Papers tab, or of the Saved tab, as a row of buttons. */

import { Ask } from '../../panels/links.tsx';
import { isSavedList, listOf } from '../../questions/list.ts';
import { mostCitedOf } from '../../questions/most-cited.ts';
import { useExplorer } from '../../state/context.ts';
import type { Question } from '../../state/question.ts';

export function OtherLists({ question }: { readonly question: Question }) {
  const { saved, urlOf } = useExplorer();
  const lists: readonly (readonly [string, Question])[] = isSavedList(question)
    ? [
        ['All saved', listOf({ saved: '' })],
        ...saved.collections.value.map(({ name }) => [name, listOf({ saved: name })] as const),
        ['With a note', listOf('notes')],
        ['Read', listOf('read')],
      ]
    : [
        ['All papers', listOf('everything')],
        ['Most cited here', mostCitedOf()],
      ];
  const isOpen = (list: Question): boolean => urlOf(question).split('&')[0] === urlOf(list);
  if (!lists.some(([, list]) => isOpen(list)) && !isSavedList(question)) return null;
  return (
    <nav class="chips" aria-label="Lists">
      {lists.map(([name, list]) => (
        <Ask key={urlOf(list)} class="chip" aria-pressed={isOpen(list)} to={list}>
          {name}
        </Ask>
      ))}
    </nav>
  );
}
