/** The question of a family tree with its parts, and its papers as a list, each with its reason. */

import { type Signal, useSignal } from '@preact/signals';
import { Choice } from '../../panels/choice.tsx';
import { CopyBibtex } from '../../panels/copy-bibtex.tsx';
import { FetchCiters, FetchReferences } from '../../panels/growing/fetch-more.tsx';
import { MissingTitles } from '../../panels/growing/gaps.tsx';
import { Heading } from '../../panels/heading.tsx';
import { Ask } from '../../panels/links.tsx';
import { answerSize, leftOutAsPassing, partLookedAt, provisional } from '../../panels/papers/answer-words.ts';
import { type ListOrder, listOrders, ordered } from '../../panels/papers/list-order.ts';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import { SelectAll } from '../../panels/papers/select-all.tsx';
import { Tabs } from '../../panels/tabs.tsx';
import { mostPapers, type StemmaQuestion, stemmaKind, stemmaOf } from '../../questions/stemma.ts';
import type { Answer } from '../../state/answer.ts';
import type { Shown } from '../../state/question.ts';
import { isSystemId } from '../../state/system-id.ts';
import { listedInTree } from '../../state/why-shown.ts';
import { StemmaControls } from './stemma-controls.tsx';
import { ThemeList } from './theme-list.tsx';
import { TreeFilter } from './tree-filter.tsx';

const tabs = ['newer', 'systems', 'older'] as const;
const tabNames = { newer: 'What builds on it', systems: 'Systems', older: 'What it builds on' } as const;
/** Three of them need to be short. */
const shortNames = { newer: 'Builds on it', systems: 'Systems', older: 'It builds on' } as const;

export function StemmaPanel({ question, answer }: Shown<StemmaQuestion, Answer>) {
  const order = useSignal<ListOrder>('most cited first');
  return (
    <>
      <Heading>{stemmaKind.title(question, answer)}</Heading>
      <StemmaControls question={question} />
      <TreeFilter question={question} />
      <Size question={question} answer={answer} order={order} />
      {answer.themes === undefined ? (
        <Papers question={question} answer={answer} order={order} />
      ) : (
        <ThemeList question={question} answer={answer} />
      )}
    </>
  );
}

type Ordered = Shown<StemmaQuestion, Answer> & { readonly order: Signal<ListOrder> };

function Papers({ question, answer, order }: Ordered) {
  const chosen = useSignal<(typeof tabs)[number]>('newer');
  const inOrder = ordered(answer.papers, order.value);
  // Systems are cited by nobody: among the papers they would stand last.
  const papersOf = (tab: string) =>
    inOrder.filter(({ side, isSystem, paper }) =>
      tab === 'systems' ? isSystem === true && side !== 'root' : side === tab && !isSystemId(paper.id),
    );
  const here = tabs.filter((tab) => papersOf(tab).length > 0);
  const tab = here.find((each) => each === chosen.value) ?? here[0];
  const papers = tab === undefined ? [] : papersOf(tab).map((each) => listedInTree(answer, each));
  return (
    <>
      {here.length > 1 && tab !== undefined && (
        <Tabs
          label="Papers"
          tabs={here.map((each) => ({
            id: each,
            name: `${(here.length > 2 ? shortNames : tabNames)[each]} ${papersOf(each).length}`,
          }))}
          chosen={tab}
          choose={(next) => {
            chosen.value = next;
          }}
        />
      )}
      {tab === undefined ? <Nothing question={question} /> : <PaperList papers={papers} label={tabNames[tab]} />}
    </>
  );
}

/** What the graph holds around the root, in the directions asked. A topic's papers each say so in their own panel. */
function Coverage({ question: { way }, answer }: Shown<StemmaQuestion, Answer>) {
  const [root, second] = answer.papers.filter(({ side }) => side === 'root');
  if (root === undefined || second !== undefined) return null;
  return (
    <>
      {way !== 'up' && <FetchCiters paper={root.paper} />}
      {way !== 'down' && <FetchReferences paper={root.paper} />}
    </>
  );
}

/** How many there are, how much of it rests on known reference lists, and whether the whole graph was looked at. */
function Size({ question, answer, order }: Ordered) {
  const { scope, themes } = answer;
  const known = provisional(answer);
  const ids = answer.papers.map(({ paper }) => paper.id).filter((id) => !isSystemId(id));
  const layout = themes === undefined ? 'themes' : 'dense';
  return (
    <div class="answer-size muted">
      <p>
        {answerSize(answer)}
        {themes === undefined ? (
          <>
            ,{' '}
            <Choice
              label="Order of the list"
              value={order.value}
              options={listOrders.map((each) => [each, each] as const)}
              choose={(next) => {
                order.value = next;
              }}
            />
          </>
        ) : (
          ` in ${themes.filter(({ isMinor, papers }) => !isMinor && !papers.every(isSystemId)).length} lines of work.`
        )}
      </p>
      <p class="tree-actions">
        {answer.hasThemes && (
          <Ask to={{ ...question, layout }}>{layout === 'themes' ? 'Show by themes' : 'Show as one tree'}</Ask>
        )}
        <SelectAll />
        <CopyBibtex ids={ids} isLink about="all papers" />
      </p>
      <Coverage question={question} answer={answer} />
      <MissingTitles />
      {(known !== null || question.passing || leftOutAsPassing(answer) !== null) && (
        <details open={question.passing}>
          <summary>What is counted</summary>
          <InPassing question={question} answer={answer} />
          {known !== null && <p>{known}</p>}
        </details>
      )}
      {scope !== null && <p title={scope.reason}>{partLookedAt(scope)}</p>}
    </div>
  );
}

function InPassing({ question, answer }: Shown<StemmaQuestion, Answer>) {
  const { passing, roots } = question;
  const note = passing ? 'Citations in passing are shown too.' : leftOutAsPassing(answer);
  const toggled = { ...question, passing: !passing, limit: passing ? stemmaOf(roots).limit : mostPapers };
  if (note === null) return null;
  return (
    <p>
      {note} <Ask to={toggled}>{passing ? 'Hide them' : 'Show them'}</Ask>
    </p>
  );
}

function Nothing({ question }: { readonly question: StemmaQuestion }) {
  const { from, to, way, about } = question;
  if (about !== '') return <p>No paper of this tree is about “{about}”.</p>;
  const hasYears = from !== null || to !== null;
  return (
    <>
      <p>
        {way === 'up' ? 'Nothing that it builds on is known here' : 'No paper fetched so far builds on it'}
        {hasYears ? ' in these years.' : '.'}
      </p>
      <p class="button-row">
        {hasYears && (
          <Ask class="button" to={{ ...question, from: null, to: null }}>
            All years
          </Ask>
        )}
        {way !== 'both' && (
          <Ask class="button" to={{ ...question, way: 'both' }}>
            Look both ways
          </Ask>
        )}
      </p>
    </>
  );
}
