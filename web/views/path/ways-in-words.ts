/** What the ways between two papers are called, and what they have in common. Text only; pure. */

import { allOf } from '../../../graph/model/phrasing.ts';
import type { PathsAnswer } from '../../api/client.ts';
import { waysOf } from '../../questions/path.ts';

type Names = ReadonlyMap<string, string>;

/** "Straight", "Through Megastore", "Through Chubby and Bigtable": by the papers that not every way has. */
export function wayName(way: readonly string[], { through }: Pick<PathsAnswer, 'through'>, names: Names): string {
  const own = way.slice(1, -1).filter((id) => !through.includes(id));
  if (own.length > 0) return `Through ${listed(own, names)}`;
  return through.length === 0 ? 'Straight' : `Straight from ${names.get(through.at(-1)!)!}`;
}

/** "Three ways, and all go through Paxos." */
export function waysSummary(answer: PathsAnswer, names: Names): string {
  const { length } = waysOf(answer);
  const count = ['No way', 'One way', 'Two ways', 'Three ways'][length] ?? `${length} ways`;
  if (length < 2 || answer.through.length === 0) return `${count}.`;
  return `${count}, and ${length === 2 ? 'both' : 'all'} go through ${listed(answer.through, names)}.`;
}

function listed(ids: readonly string[], names: Names): string {
  return allOf(ids.map((id) => names.get(id)!));
}
