/** The top of the first screen: for a newcomer what Stemma does, for a returning reader their plan. */

import { pictureLabel } from '../../graph/layout/picture-labels.ts';
import { Ask } from '../panels/links.tsx';
import { useLoaded } from '../panels/use-loaded.ts';
import { type PlanQuestion, planKind } from '../questions/plan.ts';
import { useExplorer } from '../state/context.ts';
import { lastPlan } from '../state/last-visit.ts';

export function Welcome() {
  const { state, isOnlyDemo, stats, adding } = useExplorer();
  if (state.value.question.ask !== 'field' || adding.value !== null) return null;
  const isDemo = isOnlyDemo.value;
  return (
    <>
      {(isDemo || stats.value?.papers === 0) && (
        <p class="welcome">
          <b>Stemma shows which papers build on which, and what to read first.</b>{' '}
          {isDemo && 'This is a demo on distributed systems.'}
        </p>
      )}
      {lastPlan.value !== null && <ContinuePlan url={lastPlan.value} />}
    </>
  );
}

/** Shows nothing if the plan's subject has left the graph. */
function ContinuePlan({ url }: { readonly url: string }) {
  const { api, papersRead, questionAt } = useExplorer();
  const question = questionAt(url) as PlanQuestion;
  const [loaded] = useLoaded(url, (abort) => planKind.load(api, question, abort));
  const plan = loaded.value.value;
  if (plan === null) return null;
  const papers = planKind.papers(plan);
  const unread = papers.filter(({ id }) => !papersRead.value.has(id));
  return (
    <p class="continue-plan">
      <Ask class="button is-main" to={question}>
        Continue your plan
      </Ask>
      <span class="muted" dir="auto">
        {plan.goal.text}: {papers.length - unread.length} of {papers.length} read
        {unread[0] !== undefined && ` · next: ${pictureLabel(unread[0])}`}
      </span>
    </p>
  );
}
