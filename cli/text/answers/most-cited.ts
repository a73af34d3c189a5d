import type { MostCitedAnswer } from '../../../graph/answers/most-cited.ts';
import { describePaper, shorten } from '../../../graph/index.ts';
import { countedAmong } from '../../../graph/model/coverage.ts';

const maxLength = 110;

/** A table: citations, year, work. */
export function mostCitedInWords(answer: MostCitedAnswer): string {
  if (answer.items.length === 0) return 'No such work is cited here.';
  const rows = answer.items.map(({ paper, citedBy }) => {
    const work = describePaper({ ...paper, title: shorten(paper.title, maxLength) });
    const mark = paper.type === 'book' ? ' [book]' : '';
    return `${String(citedBy).padStart(8)}  ${paper.year ?? '    '}  ${work}${mark}`;
  });
  return ['cited by  year  work', ...rows, '', countedAmong(answer)].join('\n');
}
