/** The ways from one paper to another: the chosen one paper by paper, the others by name. */

import { useEffect } from 'preact/hooks';
import { pictureLabel, pictureLabels, pictureTitle, withPictureLabels } from '../../../graph/layout/picture-labels.ts';
import { summaryInList } from '../../../graph/model/summary.ts';
import type { Paper, PathsAnswer } from '../../api/client.ts';
import { CopyBibtex } from '../../panels/copy-bibtex.tsx';
import { Heading } from '../../panels/heading.tsx';
import { Ask } from '../../panels/links.tsx';
import { ModelNote } from '../../panels/model-note.tsx';
import { NameField } from '../../panels/name-field.tsx';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import { SelectAll } from '../../panels/papers/select-all.tsx';
import { compareOf } from '../../questions/compare.ts';
import { inTime, type PathQuestion, papersOnWays, pathOf, waysOf } from '../../questions/path.ts';
import { planOf } from '../../questions/plan.ts';
import { stemmaOf } from '../../questions/stemma.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';
import { chosenWay } from './chosen-way.ts';
import { wayName, waysSummary } from './ways-in-words.ts';
import './path.css';
import { counted } from '../../../graph/model/phrasing.ts';
import { usePaperColor } from '../../panels/papers/cluster-dot.tsx';

export function PathPanel({ answer }: Shown<PathQuestion, PathsAnswer>) {
  const { actions } = useExplorer();
  const [older, newer] = inTime(answer);
  const labels = pictureLabels(papersOnWays(answer));
  useEffect(() => {
    chosenWay.value = 0;
  }, [answer]);
  const ways = waysOf(answer);
  return (
    <>
      <Heading>
        How did{' '}
        <NameField
          label="The older paper"
          value={pictureLabel(older)}
          choose={(name) => actions.ask(pathOf(name, newer.id))}
        />{' '}
        lead to{' '}
        <span class="unbroken">
          <NameField
            label="The newer paper"
            value={pictureLabel(newer)}
            choose={(name) => actions.ask(pathOf(older.id, name))}
          />
          ?
        </span>
      </Heading>
      {ways.length === 0 ? (
        <NoWay answer={answer} />
      ) : (
        <>
          <p>{waysSummary(answer, labels)}</p>
          <ol class="path-ways">
            {ways.map((way, at) => (
              <Way key={way.join(' ')} way={way} at={at} answer={answer} labels={labels} />
            ))}
          </ol>
          {!answer.isDirect && (
            <p class="muted">
              {pictureLabel(newer)} does not cite {pictureLabel(older)} itself.
            </p>
          )}
        </>
      )}
      <h3 class="next-title">Ask next</h3>
      <p class="ask-next">
        <Ask to={stemmaOf([older.id])}>What else builds on {pictureLabel(older)}</Ask>
        <Ask to={compareOf(older.id, newer.id)}>What both rest on</Ask>
      </p>
      <ModelNote papers={answer.papers} />
    </>
  );
}

interface WayProps {
  readonly way: readonly string[];
  readonly at: number;
  readonly answer: PathsAnswer;
  readonly labels: ReadonlyMap<string, string>;
}

function Way({ way, at, answer, labels }: WayProps) {
  const isChosen = chosenWay.value === at;
  const papers = new Map(answer.papers.map((paper) => [paper.id, paper]));
  const last = answer.steps.find(({ citing, cited }) => citing === way.at(-1) && cited === way.at(-2));
  return (
    <li class={isChosen ? 'way is-chosen' : 'way'}>
      <button
        type="button"
        class="way-name"
        aria-expanded={isChosen}
        onClick={() => {
          chosenWay.value = at;
        }}
      >
        <b dir="auto">{wayName(way, answer, labels)}</b>
        <span class="muted">{counted(way.length, 'paper')}</span>
        {!isChosen && (
          <span class="way-says muted">{last?.takes ?? withPictureLabels(last?.says ?? '', answer.papers)}</span>
        )}
      </button>
      {isChosen && (
        <>
          <ol class="way-papers">
            {way.map((id) => (
              <WayPaper key={id} paper={papers.get(id)!} name={labels.get(id)!} />
            ))}
          </ol>
          <p class="button-row">
            <Ask class="button is-main" to={planOf(way.at(-1)!)}>
              What to read before {labels.get(way.at(-1)!)}
            </Ask>
            <CopyBibtex ids={way} />
            <SelectAll ids={way} />
          </p>
        </>
      )}
    </li>
  );
}

function WayPaper({ paper, name }: { readonly paper: Paper; readonly name: string }) {
  const { actions, hovered } = useExplorer();
  const colorOf = usePaperColor();
  return (
    <li
      style={{ '--mark': colorOf(paper.id) }}
      class={hovered.value === paper.id ? 'is-pointed' : ''}
      onMouseEnter={() => actions.hover(paper.id)}
      onMouseLeave={() => actions.hover(null)}
    >
      <button type="button" class="paper-button" dir="auto" onClick={() => actions.openPaper(paper.id)}>
        <b>{name}</b> <span class="muted">{name.endsWith(` ${paper.year}`) ? pictureTitle(paper) : paper.year}</span>
      </button>
      {paper.adds !== undefined && <p dir="auto">{summaryInList(paper)}</p>}
    </li>
  );
}

/** Without a chain of citations, what joins the two whatever the direction. */
function NoWay({ answer: { connectors } }: { readonly answer: PathsAnswer }) {
  const joining = connectors.map(({ paper }) => ({ paper, says: summaryInList(paper) ?? null }));
  return (
    <>
      <p>No chain of citations leads from one to the other.</p>
      {joining.length > 0 && (
        <>
          <h3 class="next-title">Papers near both</h3>
          <PaperList papers={joining} label="Papers near both" />
        </>
      )}
    </>
  );
}

export function why({ steps }: PathsAnswer, id: string): string | null {
  const step = steps.find(({ citing }) => citing === id) ?? steps.find(({ cited }) => cited === id);
  return step === undefined ? null : [step.says, step.takes].filter(Boolean).join(': ');
}
