/** The most cited works as a ranking, with its order, length and kind of work to choose. */
import { countedAmong } from '../../../graph/model/coverage.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import { Choice } from '../../panels/choice.tsx';
import { CopyBibtex } from '../../panels/copy-bibtex.tsx';
import { Heading } from '../../panels/heading.tsx';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import { SelectAll } from '../../panels/papers/select-all.tsx';
import { WayBack } from '../../panels/way-back.tsx';
import { type MostCitedQuestion, type MostCitedShown, maxWorks, mostCitedKind } from '../../questions/most-cited.ts';
import { useExplorer } from '../../state/context.ts';
import { calledName, titleBeside } from '../../state/paper-words.ts';
import type { Shown } from '../../state/question.ts';

const orders = [
  ['citations', 'By citations'],
  ['year', 'By year'],
] as const;
const types = [
  ['', 'All works'],
  ['book', 'Books'],
  ['review', 'Reviews'],
] as const;

export function MostCitedPanel({ question, answer }: Shown<MostCitedQuestion, MostCitedShown>) {
  const { actions } = useExplorer();
  const { ranking } = answer;
  const ask = (next: MostCitedQuestion) => actions.ask(next);
  const { type, ...ofAnyType } = question;
  const { from, to, ...ofAnyYear } = question;
  const title = mostCitedKind.title(question, answer);
  const limits = [...new Set([10, 20, 50, 100, maxWorks, question.limit])].sort((a, b) => a - b);
  const papers = ranking.items.map(({ paper, citedBy }) => {
    const says = [`Cited by ${printNumber(citedBy)}`, titleBeside(paper, calledName(paper))];
    return { paper, says: says.filter((part) => part !== '').join(' · ') };
  });
  return (
    <>
      <WayBack />
      <Heading>{title}</Heading>
      <p class="choices">
        <Choice label="Order" value={question.sort} options={orders} choose={(sort) => ask({ ...question, sort })} />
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
      </p>
      {papers.length === 0 && <p class="muted">No such work is cited here.</p>}
      {papers.length > 0 && (
        <>
          <p class="button-row list-actions">
            <CopyBibtex ids={papers.map(({ paper }) => paper.id)} />
          </p>
          <p class="answer-size muted">
            {countedAmong(ranking)} <SelectAll />
          </p>
          <PaperList papers={papers} label={title} />
        </>
      )}
    </>
  );
}
