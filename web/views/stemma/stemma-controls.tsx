/** The parts of the question that can be changed: toward newer or older papers, how far, which years. */

import { counted } from '../../../graph/model/phrasing.ts';
import { Choice } from '../../panels/choice.tsx';
import type { StemmaQuestion, Way } from '../../questions/stemma.ts';
import { useExplorer } from '../../state/context.ts';

const ways: readonly (readonly [Way, string])[] = [
  ['down', 'What builds on it'],
  ['up', 'What it builds on'],
  ['both', 'Both ways'],
];
const depths = [1, 2, 3, 4] as const;
const firstYears = [1980, 1990, 2000, 2005, 2010, 2015, 2020] as const;

export function StemmaControls({ question }: { readonly question: StemmaQuestion }) {
  const { actions } = useExplorer();
  const { way, depth, from, to } = question;
  return (
    <p class="choices">
      <Choice label="Direction" value={way} options={ways} choose={(next) => actions.ask({ ...question, way: next })} />
      <Choice
        label="Distance"
        value={String(depth)}
        options={[...new Set([...depths, depth, 'all' as const])].map(
          (each) => [String(each), distance(each)] as const,
        )}
        choose={(next) => actions.ask({ ...question, depth: next === 'all' ? next : Number(next) })}
      />
      <Choice
        label="Years"
        value={yearsKey(from, to)}
        options={yearOptions(from, to)}
        choose={(next) => {
          const [first = '', last = ''] = next.split('-');
          actions.ask({
            ...question,
            from: first === '' ? null : Number(first),
            to: last === '' ? null : Number(last),
          });
        }}
      />
    </p>
  );
}

function distance(depth: number | 'all'): string {
  if (depth === 'all') return 'Any distance';
  return `${counted(depth, 'citation')} away`;
}

function yearsKey(from: number | null, to: number | null): string {
  return `${from ?? ''}-${to ?? ''}`;
}

/** The usual choices, with the one of the question among them. */
function yearOptions(from: number | null, to: number | null): [string, string][] {
  const usual = [null, ...firstYears].map((year): [string, string] => [yearsKey(year, null), years(year, null)]);
  const own = yearsKey(from, to);
  return usual.some(([key]) => key === own) ? usual : [...usual, [own, years(from, to)]];
}

function years(from: number | null, to: number | null): string {
  if (from === null) return to === null ? 'Any year' : `Until ${to}`;
  return to === null ? `Since ${from}` : `${from} to ${to}`;
}
