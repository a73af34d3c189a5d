/** How many of a paper's citing papers and references the graph holds, each with the button that fetches more. */
import {
  citersHere,
  expansionInWords,
  lacksCiters,
  lacksReferences,
  referencesHere,
} from '../../../graph/model/coverage.ts';
import type { Paper } from '../../api/client.ts';
import { paperPath } from '../../api/request.ts';
import { jobOf } from '../../state/page-jobs.ts';
import { JobButton } from './job-button.tsx';

const citersAtOnce = 100;

export function FetchCiters({ paper }: { readonly paper: Paper }) {
  const request = { path: paperPath(paper.id, '/expand'), body: { citations: citersAtOnce } };
  return (
    <JobButton label="Fetch more" request={request} isOffered={lacksCiters(paper)} result={added}>
      {citersHere(paper)}
    </JobButton>
  );
}

/** Takes no room for a paper whose references were there from the start. */
export function FetchReferences({ paper, known }: { readonly paper: Paper; readonly known?: string }) {
  const request = { path: paperPath(paper.id, '/expand'), body: { references: true } };
  if (!lacksReferences(paper) && jobOf(request).job === null) return null;
  return (
    <JobButton label="Fetch references" request={request} isOffered={lacksReferences(paper)} result={added}>
      {known ?? referencesHere(paper)}
    </JobButton>
  );
}

function added({ expanded }: { readonly expanded: readonly Parameters<typeof expansionInWords>[0][] }): string {
  return expanded.map(expansionInWords).join(' ');
}
