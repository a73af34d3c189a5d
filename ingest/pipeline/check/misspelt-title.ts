/** Titles with a typing error: a word that no title has, in place of one that the paper's own title has. */

import type { Finding } from '../../../graph/model/finding.ts';
import { fold } from '../../../graph/model/folding.ts';
import type { GraphStore } from '../../../graph/store/graph-store.ts';
import { type CheckedEntry, type CheckedList, titleOf } from './checked-list.ts';
import { type Slip, titleSlips } from './title-slips.ts';

export async function misspeltTitle(list: CheckedList, graph: GraphStore): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const checked of list.entries) {
    const wrong: Slip[] = [];
    for (const slip of slipsOf(list, checked)) if (!(await isWord(graph, slip.word))) wrong.push(slip);
    if (wrong.length === 0) continue;
    findings.push({
      kind: 'misspelt-title',
      line: checked.entry.line,
      subject: titleOf(checked),
      reason: `the line says ${wrong.map(({ word }) => `"${word}"`).join(' and ')}`,
      certainty: 'likely',
      proposal: `write ${wrong.map(({ right }) => `"${right}"`).join(' and ')}`,
      edits: wrong.flatMap(({ word, right }) => list.edit(checked, word, right)),
    });
  }
  return findings;
}

/** None in a title that is one of those that sources give. */
function slipsOf(list: CheckedList, { papers, item }: CheckedEntry): readonly Slip[] {
  const titles = papers.flatMap(({ id }) => list.recordsOf(id).map(({ title }) => title));
  return item.mentions.flatMap((mention) => {
    const compared = titles.map((title) => titleSlips(mention.title, title));
    return compared.some((slips) => slips?.length === 0) ? [] : (compared.find((slips) => slips !== null) ?? []);
  });
}

/** Whether any title of the graph has the word. */
async function isWord(graph: GraphStore, word: string): Promise<boolean> {
  const wanted = fold(word);
  const found = await graph.searchCandidates([wanted], { mode: 'all', limit: 50 });
  const papers = await graph.papers(found);
  return [...papers.values()].some(({ title }) => fold(title).split(' ').includes(wanted));
}
