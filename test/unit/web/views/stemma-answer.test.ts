import { expect, it } from 'vitest';
import type { Paper, StemmaAnswer } from '../../../../web/api/client.ts';
import { stemmaAnswer } from '../../../../web/questions/stemma-answer.ts';

const paper: Paper = {
  ...{ id: 'root', title: 'root', year: 2000, authors: [], venue: null, type: 'article-journal', identifiers: {} },
  ...{ status: 'full', referencesStatus: 'known', counts: { references: 1, citations: 1 } },
};

it('tells that only a part of the graph was looked at, whichever of two answers says so', () => {
  const answer = (scope: StemmaAnswer['scope']): StemmaAnswer => ({
    query: { ids: ['root'], direction: 'descendants', depth: 1, limit: 90 },
    ...{ roots: [{ paper, hidden: 0 }], papers: [], citations: [], truncated: null, inPassing: 0, scope },
    completeness: { papers: 4, papersWithReferences: 3 },
  });
  expect(stemmaAnswer([answer(null)], 'key').scope).toBeNull();
  const scope = { papers: 9, citations: 9, truncated: true, reason: 'too large', approximate: ['the tree'] };
  const both = stemmaAnswer([answer(null), answer(scope)], 'key');
  expect(both.scope).toEqual({ reason: 'too large', truncated: true, approximate: ['the tree'] });
});
