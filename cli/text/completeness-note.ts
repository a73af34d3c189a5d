/** Notes for standard error on what an answer may lack; each is null when nothing is missing. */
import type { Subject } from '../../graph/index.ts';

interface Completeness {
  readonly papersWithReferences: number;
  readonly papers: number;
}

export function completenessNote(answer: object): string | null {
  if (!('completeness' in answer)) return null;
  const { papersWithReferences, papers } = answer.completeness as Completeness;
  if (papersWithReferences >= papers) return null;
  return `References are known of ${papersWithReferences} of ${papers} papers here, so there may be more.`;
}

export function largeTopicNote({ text, papers, total }: Subject): string | null {
  if (total === undefined) return null;
  return `${total.toLocaleString('en')} papers are about ${text}; the ${papers.length.toLocaleString('en')} most cited stand for it here.`;
}
