/** The bands of a themed tree: the server's themes, and what is in none of them. Pure. */
import { otherPapers } from '../../graph/layout/theme-bands.ts';
import type { StemmaAnswer } from '../api/client.ts';
import type { AnswerPaper, AnswerTheme } from '../state/answer.ts';
import { isSystemId } from '../state/system-id.ts';

/** @param opened first papers of the bands that show all their papers */
export function bandsOf(
  answers: readonly StemmaAnswer[],
  papers: readonly AnswerPaper[],
  opened: readonly string[],
): AnswerTheme[] {
  const sideOf = new Map(papers.map(({ paper, side }) => [paper.id, side]));
  const bands = answers.flatMap(({ query, themes }) => {
    const side = query.direction === 'ancestors' ? 'older' : 'newer';
    const prefix = answers.length === 1 ? '' : side === 'older' ? 'Before: ' : 'After: ';
    const named = themes.map(({ name, papers: ids }) => ({
      name,
      papers: ids.filter((id) => sideOf.get(id) === side),
    }));
    const themed = new Set(named.flatMap((theme) => theme.papers));
    const rest = [...sideOf.keys()].filter((id) => sideOf.get(id) === side && !themed.has(id));
    return [
      ...named.map((theme) => ({ ...theme, isMinor: false })),
      { name: 'Systems that people run', papers: rest.filter(isSystemId), isMinor: false },
      {
        name: themes.length > 0 ? otherPapers : 'All papers',
        papers: rest.filter((id) => !isSystemId(id)),
        isMinor: themes.length > 0,
      },
    ].map((band) => ({ ...band, name: prefix + band.name }));
  });
  return bands
    .filter((band) => band.papers.length > 0)
    .map((band) => ({ ...band, isOpen: opened.includes(band.papers[0]!) }));
}
