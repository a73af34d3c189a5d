/** What to read first of two papers, the two side by side, and the way to all papers of each group. */

import { pictureLabels } from '../../../graph/layout/picture-labels.ts';
import { summaryInList } from '../../../graph/model/summary.ts';
import type { Comparison } from '../../api/client.ts';
import { CopyBibtex } from '../../panels/copy-bibtex.tsx';
import { Heading } from '../../panels/heading.tsx';
import { Ask, Open } from '../../panels/links.tsx';
import { ModelNote } from '../../panels/model-note.tsx';
import { NameField } from '../../panels/name-field.tsx';
import { Opening } from '../../panels/opening.tsx';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import {
  type CompareAnswer,
  type CompareQuestion,
  compareOf,
  type HalfComparison,
  type Part,
  parts,
} from '../../questions/compare.ts';
import { pathOf } from '../../questions/path.ts';
import { planOf } from '../../questions/plan.ts';
import { useExplorer } from '../../state/context.ts';
import { calledName } from '../../state/paper-words.ts';
import type { Shown } from '../../state/question.ts';
import { inHours } from '../plan/plan-progress.ts';
import { partTitle, partTotal, systemsIn } from './groups.ts';
import { SideBySide } from './side-by-side.tsx';
import './compare.css';

export function ComparePanel({ question, answer }: Shown<CompareQuestion, CompareAnswer>) {
  if ('first' in answer) return <SecondName {...answer} />;
  const { part } = question;
  return (
    <>
      <Sentence question={question} answer={answer} />
      {part === null ? (
        <Overview question={question} answer={answer} />
      ) : (
        <WholePart question={question} answer={answer} part={part} />
      )}
    </>
  );
}

/** Asks for the second paper, and offers those that are alike. */
function SecondName({ first, likely }: HalfComparison) {
  const { actions } = useExplorer();
  const labels = pictureLabels(likely);
  return (
    <>
      <Heading>
        {calledName(first)} and{' '}
        <NameField label="The second paper or topic" value="" choose={(and) => actions.ask(compareOf(first.id, and))} />
      </Heading>
      <p class="muted">Name a second paper or topic, or choose a paper in the picture.</p>
      {likely.length > 0 && (
        <section class="compare-part">
          <h3>Alike</h3>
          <ul class="all-parts">
            {likely.map((paper) => (
              <li key={paper.id}>
                <Ask to={compareOf(first.id, paper.id)}>
                  {calledName(first)} and {labels.get(paper.id)}
                </Ask>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

interface ComparedProps {
  readonly question: CompareQuestion;
  readonly answer: Comparison;
}

function Sentence({ question, answer }: ComparedProps) {
  const { of, and, says } = answer;
  const { actions } = useExplorer();
  return (
    <>
      <Heading>
        <NameField label="The first" value={of.text} choose={(name) => actions.ask(compareOf(name, question.and))} />{' '}
        and{' '}
        <NameField label="The second" value={and.text} choose={(name) => actions.ask(compareOf(question.of, name))} />
      </Heading>
      {question.part === null && <Opening of={answer} />}
      <p>{says}</p>
      <ModelNote papers={question.part === null ? answer.toRead.map(({ paper }) => paper) : answer[question.part]} />
    </>
  );
}

function Overview({ question, answer }: ComparedProps) {
  const { of, and, toRead } = answer;
  const last = toRead.find(
    ({ paper }) => paper.id !== answer.readFirst && [...of.papers, ...and.papers].includes(paper.id),
  );
  return (
    <>
      <section class="compare-part">
        <h3>Which to read first</h3>
        <ol class="to-read">
          {toRead.map(({ paper, hours, why }, at) => (
            <li key={paper.id}>
              <span class="to-read-place">{at + 1}</span>
              <Open class="paper-button" id={paper.id}>
                <b>{calledName(paper)}</b>
              </Open>
              <span class="muted">{inHours(hours)}</span>
              <p class="muted" dir="auto">
                {why}
              </p>
            </li>
          ))}
        </ol>
        <p class="button-row">
          {last !== undefined && (
            <Ask class="button is-main" to={planOf(last.paper.id)}>
              Make it a plan
            </Ask>
          )}
          <CopyBibtex ids={toRead.map(({ paper }) => paper.id)} />
        </p>
      </section>
      <SideBySide answer={answer} />
      <section class="compare-part">
        <h3>All papers</h3>
        <ul class="all-parts">
          {parts
            .filter((part) => answer.totals[part] + systemsIn(answer, part).length > 0)
            .map((part) => (
              <li key={part}>
                <Ask to={{ ...question, part }}>{partTitle(answer, part)}</Ask>{' '}
                <span class="muted">{partTotal(answer, part)}</span>
              </li>
            ))}
        </ul>
        <Ask to={pathOf(question.of, question.and)}>How one led to the other</Ask>
      </section>
    </>
  );
}

function WholePart({ question, answer, part }: ComparedProps & { readonly part: Part }) {
  const systems = systemsIn(answer, part);
  const title = partTitle(answer, part);
  return (
    <>
      <Ask to={{ ...question, part: null }}>← Side by side</Ask>
      <h3 class="part-title">
        {title} <span class="muted">{partTotal(answer, part)}</span>
      </h3>
      {systems.length > 0 && (
        <ul class="systems-in-use">
          {systems.map(({ id, name, what }) => (
            <li key={id}>
              <b>{name}</b> <span class="muted">{what}</span>
            </li>
          ))}
        </ul>
      )}
      <PaperList papers={answer[part].map((paper) => ({ paper, says: summaryInList(paper) ?? null }))} label={title} />
    </>
  );
}

export function why(answer: CompareAnswer, id: string): string | null {
  if ('first' in answer) return null;
  const part = parts.find((each) => answer[each].some((paper) => paper.id === id));
  return answer.toRead.find(({ paper }) => paper.id === id)?.why ?? (part && partTitle(answer, part)) ?? null;
}
