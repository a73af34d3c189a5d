/** The papers of a network as a list, with its exports. */

import { useMemo } from 'preact/hooks';
import { counted } from '../../../graph/model/phrasing.ts';
import { Download } from '../../panels/copy-bibtex.tsx';
import { MissingTitles } from '../../panels/growing/gaps.tsx';
import { Heading } from '../../panels/heading.tsx';
import { Ask } from '../../panels/links.tsx';
import { answerSize, provisional } from '../../panels/papers/answer-words.ts';
import { ordered } from '../../panels/papers/list-order.ts';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import { SelectAll } from '../../panels/papers/select-all.tsx';
import type { NetworkAnswer, NetworkQuestion } from '../../questions/network.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';

const formats = ['graphml', 'gexf', 'csv'] as const;

export function NetworkPanel({ question, answer }: Shown<NetworkQuestion, NetworkAnswer>) {
  const { title } = useExplorer();
  const { of } = question;
  const papers = useMemo(
    () => ordered(answer.papers, 'most cited first').map(({ paper }) => ({ paper, says: null })),
    [answer],
  );
  return (
    <>
      {'ask' in of && <Ask to={of}>← {answer.name}</Ask>}
      <Heading>{title.value}</Heading>
      {papers.length === 0 ? (
        <p class="muted">This answer has no papers.</p>
      ) : (
        <div class="answer-size muted">
          <p>
            {answerSize(answer)}, {counted(answer.citations.length, 'citation')} among them. <SelectAll />
          </p>
          <p>{provisional(answer)}</p>
          <MissingTitles />
          <p>Drag a paper to move it. Double-click it to add its neighbours. Shift-drag selects a box.</p>
          {question.expanded.length > 0 && <Ask to={{ ...question, expanded: [] }}>Remove the added papers</Ask>}
        </div>
      )}
      {papers.length > 0 && (
        <p class="button-row list-actions">
          {formats.map((format) => (
            <Download key={format} ids={papers.map(({ paper }) => paper.id)} format={format} name="network" />
          ))}
        </p>
      )}
      <PaperList papers={papers} label="Papers of the network" />
    </>
  );
}
