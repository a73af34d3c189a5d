/** The sentences that say what an answer is about, each with its origin. */
import type { Statement } from '../../graph/answers/paper.ts';
import { labelOf } from '../../graph/model/paper-label.ts';
import { statementOrigin, statementText } from '../../graph/model/statement-words.ts';
import { Open } from './links.tsx';
import './opening.css';

/** Statements after the first are folded away, so that the answer itself stays in view. */
export function Opening({ of }: { readonly of: { readonly opening?: readonly Statement[] | undefined } }) {
  const [first, ...others] = of.opening ?? [];
  if (first === undefined) return null;
  return (
    <div class="opening">
      <Stated statement={first} />
      {others.length > 0 && (
        <details>
          <summary>More on each</summary>
          {others.map((statement) => (
            <Stated key={statement.text} statement={statement} />
          ))}
        </details>
      )}
    </div>
  );
}

function Stated({ statement }: { readonly statement: Statement }) {
  return (
    <>
      <p dir="auto">{statementText(statement)}</p>
      <p class="opening-origin muted">
        <span>{statementOrigin(statement)}</span>
        {statement.papers.map((paper) => (
          <Open key={paper.id} id={paper.id}>
            {labelOf(paper)}
          </Open>
        ))}
      </p>
    </>
  );
}
