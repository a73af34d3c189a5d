/** The papers of a network as a list, with its exports. */
import { useSignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { jsonBody, sender } from '../../api/request.ts';
import { Heading } from '../../panels/heading.tsx';
import { answerSize, provisional } from '../../panels/papers/answer-words.ts';
import { ordered } from '../../panels/papers/list-order.ts';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import { SelectAll } from '../../panels/papers/select-all.tsx';
import { saveFile } from '../../panels/tray/hand-over.ts';
import { WayBack } from '../../panels/way-back.tsx';
import type { NetworkAnswer, NetworkQuestion } from '../../questions/network.ts';
import { useExplorer } from '../../state/context.ts';
import { count } from '../../state/paper-words.ts';
import type { Shown } from '../../state/question.ts';

const formats = [
  ['graphml', 'GraphML'],
  ['gexf', 'GEXF'],
  ['csv', 'CSV'],
] as const;

export function NetworkPanel({ question, answer }: Shown<NetworkQuestion, NetworkAnswer>) {
  const { title, actions } = useExplorer();
  const papers = useMemo(
    () => ordered(answer.papers, 'most cited first').map(({ paper }) => ({ paper, says: null })),
    [answer],
  );
  return (
    <>
      <WayBack />
      <Heading>{title.value}</Heading>
      {papers.length === 0 ? (
        <p class="muted">This answer has no papers.</p>
      ) : (
        <div class="answer-size muted">
          <p>
            {answerSize(answer)}, {count(answer.citations.length, 'citation')} among them. <SelectAll />
          </p>
          <p>{provisional(answer)}</p>
          <p>Drag a paper to move it. Double-click it to add its neighbours. Shift-drag selects a box.</p>
          {question.expanded.length > 0 && (
            <button type="button" class="link-button" onClick={() => actions.ask({ ...question, expanded: [] })}>
              Remove the added papers
            </button>
          )}
        </div>
      )}
      {papers.length > 0 && <Exports ids={papers.map(({ paper }) => paper.id)} />}
      <PaperList papers={papers} label="Papers of the network" />
    </>
  );
}

function Exports({ ids }: { readonly ids: readonly string[] }) {
  const { actions } = useExplorer();
  const failure = useSignal<string | null>(null);
  const save = async (format: string, name: string) => {
    failure.value = null;
    try {
      const response = await sender((...request) => fetch(...request))('/api/export', jsonBody({ ids, format }));
      const file = await response.blob();
      saveFile(`network.${format}`, file, file.type);
      actions.announce(`${name} saved.`);
    } catch (error) {
      failure.value = error instanceof Error ? error.message : String(error);
    }
  };
  return (
    <>
      <p class="button-row list-actions">
        {formats.map(([format, name]) => (
          <button key={format} type="button" class="button" onClick={() => save(format, name)}>
            {name}
          </button>
        ))}
      </p>
      {failure.value !== null && (
        <p class="failure" role="alert">
          {failure.value}
        </p>
      )}
    </>
  );
}
