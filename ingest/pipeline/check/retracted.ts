/** Papers that were retracted or withdrawn, unless the line says so itself. */

import type { Finding } from '../../../graph/model/finding.ts';
import { type CheckedList, titleOf } from './checked-list.ts';

const said = { markdown: 'retracted', html: 'retracted', text: 'retracted' };

/** @param withdrawn ids of papers of which a source said so just now, with its name */
export function retracted(list: CheckedList, withdrawn: ReadonlyMap<string, string>): Finding[] {
  return list.entries.flatMap((checked) => {
    if (/retract|withdr[ae]w/i.test(checked.entry.text)) return [];
    return checked.papers.flatMap((paper): Finding[] => {
      const records = list.recordsOf(paper.id).filter((record) => record.retracted === true);
      const sources = new Set([...records.map(({ source }) => source), ...(withdrawn.get(paper.id)?.split(' ') ?? [])]);
      if (sources.size === 0) return [];
      return [
        {
          kind: 'retracted',
          line: checked.entry.line,
          subject: titleOf({ ...checked, papers: [paper] }),
          reason: `it was retracted or withdrawn (${[...sources].sort().join(', ')})`,
          certainty: 'certain',
          proposal: 'remove it, or say so on the line',
          edits:
            checked.papers.length === 1
              ? [...list.editAfterTitle(checked, said), ...list.editField(checked, 'note', 'Retracted')]
              : [],
        },
      ];
    });
  });
}
