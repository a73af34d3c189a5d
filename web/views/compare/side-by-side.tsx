/** Facts of two papers in two columns. Topics have no facts of their own. */

import { counted } from '../../../graph/model/phrasing.ts';
import type { Comparison, Paper } from '../../api/client.ts';
import { systemsIn } from './groups.ts';

const levels = { 1: 'easy', 2: 'medium', 3: 'hard' } as const;

export function SideBySide({ answer }: { readonly answer: Comparison }) {
  const { of, and, papers, systems } = answer;
  const [first, second] = [of, and].map(({ papers: own }) =>
    own.length === 1 ? papers.find(({ id }) => id === own[0]) : undefined,
  );
  if (first === undefined || second === undefined) return null;
  const builtOn = (part: 'onlyFirst' | 'onlySecond') => {
    const count = systemsIn(answer, part).length + systems.both.length;
    return count === 0 ? '' : counted(count, 'system');
  };
  const rows: readonly (readonly [string, string, string])[] = [
    ['Published', String(first.year ?? 'unknown'), String(second.year ?? 'unknown')],
    ['To read', lengthOf(first), lengthOf(second)],
    ['Cited by', citedBy(first), citedBy(second)],
    ['Built on it', builtOn('onlyFirst'), builtOn('onlySecond')],
  ];
  return (
    <section class="compare-part">
      <h3>Side by side</h3>
      <table class="side-by-side">
        <thead>
          <tr>
            <td />
            <th scope="col">{of.text}</th>
            <th scope="col">{and.text}</th>
          </tr>
        </thead>
        <tbody>
          {rows
            .filter(([, one, other]) => one !== '' || other !== '')
            .map(([name, one, other]) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td>{one}</td>
                <td>{other}</td>
              </tr>
            ))}
        </tbody>
      </table>
    </section>
  );
}

function lengthOf({ pages, level }: Paper): string {
  return [pages === undefined ? '' : `${pages} pages`, level === undefined ? '' : levels[level]]
    .filter(Boolean)
    .join(', ');
}

function citedBy({ counts: { citations } }: Paper): string {
  return `${counted(citations, 'paper')} here`;
}
