/** The plan as a sentence whose parts can be changed, how far the reader is, its papers in order, and ways to take it along. */
import { starsTell } from '../../../graph/layout/picture-labels.ts';
import { missingTitlesNote } from '../../../graph/model/coverage.ts';
import type { Plan } from '../../api/client.ts';
import { Choice } from '../../panels/choice.tsx';
import { Heading } from '../../panels/heading.tsx';
import { NameField } from '../../panels/name-field.tsx';
import { Opening } from '../../panels/opening.tsx';
import { WayBack } from '../../panels/way-back.tsx';
import type { PlanQuestion } from '../../questions/plan.ts';
import { useExplorer } from '../../state/context.ts';
import { calledName } from '../../state/paper-words.ts';
import type { Shown } from '../../state/question.ts';
import { planLabels, planProgress, readingPlaces, weeksOf } from './plan-progress.ts';
import { MaterialStep, PlanStep } from './plan-step.tsx';
import './plan.css';

export function PlanPanel({ question, answer }: Shown<PlanQuestion, Plan>) {
  const { papersRead } = useExplorer();
  const progress = planProgress(answer, new Set(papersRead.value.keys()));
  const places = readingPlaces(answer);
  const labels = planLabels(answer);
  const hasStars = starsTell(answer.stages.flatMap(({ papers }) => papers));
  const titles = missingTitlesNote(answer.stages);
  return (
    <>
      <WayBack />
      <Sentence question={question} plan={answer} />
      <Opening of={answer} />
      <progress class="plan-progress" max={progress.papers} value={progress.read} aria-label="Papers read" />
      <p class="plan-size muted">
        <span>
          {progress.read} of {progress.papers} papers read
        </span>
        <span>
          {progress.hoursLeft} of {progress.hours} hours to go
        </span>
      </p>
      {answer.stages.map(({ title, papers, materials = [] }) => (
        <section key={title} class="plan-stage">
          <h3>
            <span dir="auto">{title}</span>
            <span class="muted">{weeksOf(papers, answer.weeks, materials)}</span>
          </h3>
          <ol>
            {materials.map((material) => (
              <MaterialStep key={material.url} material={material} />
            ))}
            {papers.map((each) => (
              <PlanStep
                key={each.paper.id}
                planned={each}
                label={labels.get(each.paper.id)!}
                place={places.get(each.paper.id)!}
                isNext={each.paper.id === progress.next}
                hasStars={hasStars}
              />
            ))}
          </ol>
        </section>
      ))}
      {titles !== null && <p class="muted">{titles}</p>}
      <Left plan={answer} />
      <More question={question} plan={answer} />
      <TakeAlong question={question} />
    </>
  );
}

const weekChoices = [1, 2, 3, 4, 6, 8, 12] as const;
const hourChoices = [2, 3, 4, 5, 6, 8, 10, 15, 20] as const;

function Sentence({ question, plan }: { readonly question: PlanQuestion; readonly plan: Plan }) {
  const { actions } = useExplorer();
  const { weeks, hours } = question;
  const needed = plan.weeks.length;
  return (
    <Heading>
      Study plan for{' '}
      <NameField
        label="Paper or topic"
        value={plan.goal.text}
        choose={(of) => actions.ask({ ...question, of, more: 0, include: [] })}
      />{' '}
      in{' '}
      <span class="unbroken">
        <Choice
          label="Weeks"
          value={String(weeks ?? '')}
          options={[
            ['', weeks === null ? inWeeks(needed) : 'as many weeks as it takes'],
            ...withOwn(weekChoices, weeks).map((each) => [String(each), inWeeks(each)] as const),
          ]}
          choose={(next) => actions.ask({ ...question, weeks: next === '' ? null : Number(next) })}
        />
        ,
      </span>{' '}
      <Choice
        label="Hours a week"
        value={String(hours)}
        options={withOwn(hourChoices, hours).map((each) => [String(each), `${each} hours`] as const)}
        choose={(next) => actions.ask({ ...question, hours: Number(next) })}
      />{' '}
      a week
    </Heading>
  );
}

function withOwn(usual: readonly number[], own: number | null): number[] {
  return [...new Set([...usual, ...(own === null ? [] : [own])])].sort((a, b) => a - b);
}

function inWeeks(weeks: number): string {
  return weeks === 1 ? '1 week' : `${weeks} weeks`;
}

/** Nothing is left out in silence. */
function Left({ plan: { left } }: { readonly plan: Plan }) {
  const { actions } = useExplorer();
  if (left.length === 0) return null;
  return (
    <p class="plan-left muted">
      <span>No time for</span>
      {left.map(({ paper, why }) => (
        <button
          key={paper.id}
          type="button"
          class="link-button"
          title={why}
          onClick={() => actions.openPaper(paper.id)}
        >
          {calledName(paper)}
        </button>
      ))}
    </p>
  );
}

const morePapers = 4;

function More({ question, plan }: { readonly question: PlanQuestion; readonly plan: Plan }) {
  const { actions, papersRead } = useExplorer();
  const { more } = question;
  const isWithoutRead = question.isWithoutRead || question.known.length > 0;
  const hasRead = plan.stages.some(({ papers }) => papers.some(({ paper }) => papersRead.value.has(paper.id)));
  return (
    <p class="plan-more">
      <button type="button" class="link-button" onClick={() => actions.ask({ ...question, more: more + morePapers })}>
        {morePapers} more papers
      </button>
      {more > 0 && (
        <button type="button" class="link-button" onClick={() => actions.ask({ ...question, more: 0 })}>
          Only the most important
        </button>
      )}
      {(hasRead || isWithoutRead) && (
        <button
          type="button"
          class="link-button"
          onClick={() => actions.ask({ ...question, known: [], isWithoutRead: !isWithoutRead })}
        >
          {isWithoutRead ? 'Show what I know too' : 'Leave out what I know'}
        </button>
      )}
    </p>
  );
}

const formats = [
  ['ics', 'Calendar'],
  ['md', 'Markdown'],
  ['bibtex', 'BibTeX'],
] as const;

function TakeAlong({ question }: { readonly question: PlanQuestion }) {
  const { api, papersRead } = useExplorer();
  const known = [...question.known, ...(question.isWithoutRead ? papersRead.value.keys() : [])];
  return (
    <p class="plan-take">
      <span class="take-title muted">Take it along</span>
      {formats.map(([format, name]) => (
        <a key={format} class="button" download href={api.planFile({ ...question, known }, format)}>
          {name}
        </a>
      ))}
    </p>
  );
}
