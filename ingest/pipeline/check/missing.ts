/** Papers that hold a list together and are not on it: many of its papers cite them. */

import type { Finding } from '../../../graph/model/finding.ts';
import { fold } from '../../../graph/model/folding.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { describePaper } from '../../../graph/model/paper-label.ts';
import type { CheckedList } from './checked-list.ts';

/** So many papers of the list cite it at least, and so large a share of those whose references are known. */
const leastCiting = 3;
const leastShare = 0.2;
const mostShown = 10;

/**
 * The most cited first; in a folder of PDFs, mentions add weight.
 * @param misspelt papers that entries mean, even if they did not match
 */
export function missing(
  { list, entries, library }: CheckedList,
  misspelt: readonly { readonly title: string }[] = [],
): Finding[] {
  const named = new Set(misspelt.map(({ title }) => fold(title)));
  const listed = new Set(entries.flatMap(({ papers }) => papers.map(({ id }) => id)));
  // What an open line may mean is perhaps on the list already.
  const near = entries.flatMap(({ entry }) => (entry.papers.length === 0 ? entry.evidence.candidates : []));
  const perhapsListed = new Set(near.map(({ id }) => id));
  const { citations } = library.papers.connected([...listed]);
  const withReferences = new Set(citations.map(({ citing }) => citing)).size;
  const citing = new Map<string, { count: number; mentions: number }>();
  for (const { cited, mentions = 1 } of citations) {
    if (listed.has(cited) || perhapsListed.has(cited)) continue;
    const sum = citing.get(cited) ?? { count: 0, mentions: 0 };
    citing.set(cited, { count: sum.count + 1, mentions: sum.mentions + (list.format === 'pdfs' ? mentions : 1) });
  }
  // A folder is no curated list: it often spans several topics, so no share is asked of it.
  const threshold = Math.max(leastCiting, list.format === 'pdfs' ? 0 : leastShare * withReferences);
  const weight = ({ count, mentions }: { count: number; mentions: number }) => Math.sqrt(count * mentions);
  const most = [...citing]
    .filter(([, sum]) => sum.count > 1 && weight(sum) >= threshold)
    .sort((a, b) => weight(b[1]) - weight(a[1]) || (a[0] < b[0] ? -1 : 1));
  const papers = library.papers.find(most.map(([id]) => id));
  return most
    .flatMap(([id, { count, mentions }]): Finding[] => {
      const paper = papers.get(id);
      if (paper === undefined || paper.retracted === true || paper.type === 'webpage') return [];
      if (isMentioned(list.text, paper) || named.has(fold(paper.title))) return [];
      const address =
        paper.notes?.read?.[0] ?? paper.url ?? (paper.identifiers.doi && `https://doi.org/${paper.identifiers.doi}`);
      return [
        {
          kind: 'missing',
          line: null,
          subject: describePaper(paper),
          reason: `${count} of the ${withReferences} papers of the list whose references are known cite it${mentions > count ? `, with ${mentions} mentions` : ''}`,
          certainty: 'open',
          proposal: address ? `add it: ${address}` : 'add it',
          edits: [],
        },
      ];
    })
    .slice(0, mostShown);
}

/** In a sentence, by its title or as a link under its short name. */
function isMentioned(text: string, { title, shortNames }: StoredPaper): boolean {
  const words = ` ${fold(text)} `;
  return words.includes(` ${fold(title)} `) || shortNames.some((name) => text.includes(`[${name}](`));
}
