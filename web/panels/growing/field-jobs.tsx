/** Buttons for the whole graph: checking for new citing papers, and adding or removing the demo. */
import { updateInWords } from '../../../graph/model/coverage.ts';
import { describePaper, labelOf } from '../../../graph/model/paper-label.ts';
import type { Paper } from '../../api/client.ts';
import { useExplorer } from '../../state/context.ts';
import { Open } from '../links.tsx';
import { JobButton } from './job-button.tsx';

type PaperName = Pick<Paper, 'id' | 'title' | 'authors' | 'year'>;

interface UpdateReport extends Omit<Parameters<typeof updateInWords>[0], 'newPapers'> {
  readonly newPapers: readonly (PaperName & { readonly cites: readonly PaperName[] })[];
}

const removalWarning =
  "This removes the demo's papers and what you fetched around them. Papers on your own lists stay.";

export function FieldJobs() {
  const { lists, demo } = useExplorer();
  const hasDemo = demo.value?.present ?? null;
  // A server without the library cannot change the graph.
  if (hasDemo === null) return null;
  return (
    <div class="field-jobs">
      {lists.value.length > 0 && (
        <JobButton
          label="Check for new citing papers"
          request={{ path: '/api/update' }}
          result={(report: UpdateReport) => <NewPapers report={report} />}
        />
      )}
      <JobButton
        label={hasDemo ? 'Remove the demo' : 'Add the demo'}
        warning={hasDemo ? removalWarning : undefined}
        request={{ path: `/api/demo/${hasDemo ? 'remove' : 'add'}` }}
      >
        {hasDemo ? 'Distributed systems is a demo.' : 'Distributed systems, to try things out:'}
      </JobButton>
    </div>
  );
}

function NewPapers({ report }: { readonly report: UpdateReport }) {
  return (
    <>
      <p>{updateInWords(report)}</p>
      <ul class="new-papers">
        {report.newPapers.map((paper) => (
          <li key={paper.id}>
            <Open id={paper.id}>{describePaper(paper)}</Open>
            <p class="muted" dir="auto">
              cites {paper.cites.map(labelOf).join(', ')}
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}
