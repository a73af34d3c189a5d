/** The plan as a sentence whose parts can be changed, how far the reader is, its papers in order, and ways to take it along. */

import { useEffect } from 'preact/hooks';
import { starsTell } from '../../../graph/layout/picture-labels.ts';
import { materialInWords } from '../../../graph/model/reasons-in-words.ts';
import type { Plan } from '../../api/client.ts';
import { Choice } from '../../panels/choice.tsx';
import { ThinTopic } from '../../panels/growing/gaps.tsx';
import { Heading } from '../../panels/heading.tsx';
import { Ask, Open, Outside } from '../../panels/links.tsx';
import { NameField } from '../../panels/name-field.tsx';
import { Opening } from '../../panels/opening.tsx';
import type { ListedPaper } from '../../panels/papers/paper-list.tsx';
import { WideList } from '../../panels/papers/wide-list.tsx';
import type { PlanAnswer, PlanQuestion } from '../../questions/plan.ts';
import { useExplorer } from '../../state/context.ts';
import { rememberPlan } from '../../state/last-visit.ts';
import { calledName } from '../../state/paper-words.ts';
import type { Shown } from '../../state/question.ts';
import { AddPaper, Choices, useChoice } from './choices.tsx';
import { inHours, type Material, type PlannedPaper, planProgress, readingPlaces, weeksOf } from './plan-progress.ts';
import './plan.css';
import { counted } from '../../../graph/model/phrasing.ts';

export function why({ stages, left }: Plan, id: string): string | null {
  return [...stages.flatMap(({ papers }) => papers), ...left].find(({ paper }) => paper.id === id)?.why ?? null;
}

export function PlanPanel({ question, answer }: Shown<PlanQuestion, PlanAnswer>) {
  const { api, shown, papersRead, urlOf } = useExplorer();
  const choose = useChoice(answer);
  useEffect(() => rememberPlan(urlOf(shown.peek()!.question)), [answer]);
  const progress = planProgress(answer, new Set(papersRead.value.keys()));
  const places = readingPlaces(answer);
  const isEstimate = answer.stages.some(({ papers }) => papers.some(({ lengthUnknown }) => lengthUnknown));
  const total = (hours: number): number => (isEstimate ? Math.round(hours) : hours);
  const rowOf = ({ paper, why: says, hours, lengthUnknown, listed, companions }: PlannedPaper): ListedPaper => ({
    paper,
    says,
    place: places.get(paper.id)!,
    isListed: listed && starsTell(answer.stages.flatMap(({ papers }) => papers)),
    end: (tabIndex) => (
      <>
        <span class="plan-hours muted">{!lengthUnknown && inHours(hours)}</span>
        <button
          type="button"
          class="link-button plan-skip"
          disabled={answer.goal.kind === 'paper' && answer.goal.papers.includes(paper.id)}
          tabIndex={tabIndex}
          aria-label={`Skip ${calledName(paper)}`}
          onClick={() => choose(paper.id, 'skip')}
        >
          Skip
        </button>
        {companions.slice(0, 2).map(({ url, text, kind }) => (
          <Outside key={url} class="quote-link" url={url} tabIndex={tabIndex}>
            Easier: {text}, {kind}
          </Outside>
        ))}
      </>
    ),
  });
  const groups = answer.stages.map(({ title, papers, materials = [] }) => ({
    title,
    note: weeksOf(papers, answer.weeks, materials),
    before: materials.map((material) => <MaterialRow key={material.url} material={material} />),
    papers: papers.map(rowOf),
  }));
  return (
    <>
      <ThinTopic subject={answer.goal} />
      <Sentence question={question} plan={answer} />
      <Opening of={answer} />
      <p class="plan-size muted">
        {progress.read} of {progress.papers} papers read
        <progress class="plan-progress" max={progress.papers} value={progress.read} aria-label="Papers read" />
        {isEstimate && 'about '}
        {total(progress.hoursLeft)} of {total(progress.hours)} hours to go
      </p>
      <WideList groups={groups} label={`Study plan for ${answer.goal.text}`} order="in reading order" />
      <Left plan={answer} />
      <Choices plan={answer} />
      <More question={question} plan={answer} />
      <p class="button-row more">
        <a class="button" download href={api.planFile(answer.request, 'ics')}>
          Download calendar
        </a>
        <a class="button" download href={api.planFile(answer.request, 'md')}>
          Download Markdown
        </a>
      </p>
    </>
  );
}

function MaterialRow({ material: { text, url, kind, hours } }: { readonly material: Material }) {
  return (
    <p class="plan-material">
      <span>
        <Outside url={url}>{text}</Outside> <span class="muted">{materialInWords(kind)}</span>
      </span>
      <span class="plan-hours muted">{inHours(hours)}</span>
    </p>
  );
}

const weekChoices = [1, 2, 3, 4, 6, 8, 12] as const;
const hourChoices = [2, 3, 4, 5, 6, 8, 10, 15, 20] as const;

function Sentence({ question, plan }: { readonly question: PlanQuestion; readonly plan: PlanAnswer }) {
  const { actions } = useExplorer();
  const { weeks, hours } = question;
  const needed = plan.weeks.length;
  return (
    <Heading tools={<AddPaper plan={plan} />}>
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
            ['', weeks === null ? counted(needed, 'week') : 'as many weeks as it takes'],
            ...withOwn(weekChoices, weeks).map((each) => [String(each), counted(each, 'week')] as const),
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

/** Names the papers that the plan has no time for. */
function Left({ plan: { left } }: { readonly plan: Plan }) {
  if (left.length === 0) return null;
  return (
    <p class="plan-left muted">
      <span>No time for</span>
      {left.map(({ paper, why }) => (
        <Open key={paper.id} id={paper.id} title={why}>
          {calledName(paper)}
        </Open>
      ))}
    </p>
  );
}

const morePapers = 4;

function More({ question, plan }: { readonly question: PlanQuestion; readonly plan: Plan }) {
  const { papersRead } = useExplorer();
  const { more } = question;
  const isWithoutRead = question.isWithoutRead || question.known.length > 0;
  const hasRead = plan.stages.some(({ papers }) => papers.some(({ paper }) => papersRead.value.has(paper.id)));
  return (
    <p class="plan-more">
      <Ask to={{ ...question, more: more + morePapers }}>{morePapers} more papers</Ask>
      {more > 0 && <Ask to={{ ...question, more: 0 }}>Only the most important</Ask>}
      {(hasRead || isWithoutRead) && (
        <Ask to={{ ...question, known: [], isWithoutRead: !isWithoutRead }}>
          {isWithoutRead ? 'Show what I know too' : 'Leave out what I know'}
        </Ask>
      )}
    </p>
  );
}
