/** The most cited works as a ranking, with its length and kind of work to choose. */
import { citationsWorldwide, countedAmong } from '../../../graph/model/coverage.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import { Choice } from '../../panels/choice.tsx';
import { ThinTopic } from '../../panels/growing/gaps.tsx';
import { Heading } from '../../panels/heading.tsx';
import { WideList } from '../../panels/papers/wide-list.tsx';
import { type MostCitedQuestion, type MostCitedShown, maxWorks, mostCitedKind } from '../../questions/most-cited.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';
import { OtherLists } from '../list/other-lists.tsx';

const types = [
  ['', 'All works'],
  ['book', 'Books'],
  ['review', 'Reviews'],
] as const;

export function why({ ranking }: MostCitedShown, id: string): string | null {
  const item = ranking.items.find(({ paper }) => paper.id === id);
  return item === undefined ? null : `Cited by ${printNumber(item.citedBy)}. ${countedAmong(ranking)}`;
}

export function MostCitedPanel({ question, answer }: Shown<MostCitedQuestion, MostCitedShown>) {
  const { actions } = useExplorer();
  const { ranking } = answer;
  const ask = (next: MostCitedQuestion) => actions.ask(next);
  const { type, ...ofAnyType } = question;
  const { from, to, ...ofAnyYear } = question;
  const { notIn = '', ...ofAnyList } = question;
  const title = mostCitedKind.title(question, answer);
  const limits = [...new Set([10, 20, 50, 100, maxWorks, question.limit])].sort((a, b) => a - b);
  const papers = ranking.items.map(({ paper, citedBy }) => ({
    paper,
    says: citedBy === citationsWorldwide(paper) ? null : `cited by ${printNumber(citedBy)} here`,
  }));
  return (
    <>
      <ThinTopic subject={ranking.of} />
      <Heading>{title}</Heading>
      <OtherLists question={question} />
      <p class="choices">
        <Choice
          label="Number of works"
          value={String(question.limit)}
          options={limits.map((limit) => [String(limit), `Top ${limit}`] as const)}
          choose={(limit) => ask({ ...question, limit: Number(limit) })}
        />
        <Choice
          label="Kind of work"
          value={type ?? ''}
          options={types}
          choose={(next) => ask(next === '' ? ofAnyType : { ...question, type: next })}
        />
        {(from ?? to) !== undefined && (
          <Choice
            label="Years"
            value="own"
            options={[
              ['own', [from && `From ${from}`, to && `until ${to}`].filter(Boolean).join(' ')],
              ['any', 'Any year'],
            ]}
            choose={() => ask(ofAnyYear)}
          />
        )}
        <span class="muted">{papers.length === 0 ? 'No such work is cited here.' : countedAmong(ranking)}</span>
      </p>
      <WideList
        groups={[{ title: null, papers }]}
        label={title}
        notIn={{ value: notIn, choose: (list) => ask(list === '' ? ofAnyList : { ...question, notIn: list }) }}
        order={question.sort === 'year' ? 'oldest first' : 'most cited here first'}
      />
    </>
  );
}
