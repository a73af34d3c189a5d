/** What one citation says, in words: what the newer paper takes from the older, how often it mentions it, who says so. */
import type { FileContents } from '../../../graph/export/html-file.ts';
import { allOf } from '../../../graph/model/phrasing.ts';

export type Evidence = FileContents['graph']['citations'][number];

const howWords: Readonly<Record<NonNullable<Evidence['how']>, string>> = {
  'builds-on': 'takes',
  extends: 'extends it by',
  uses: 'uses',
  answers: 'answers',
  'alternative-to': 'departs from it:',
  compares: 'compares',
  background: 'as background:',
};

/** "takes versions of an object ordered by cause"; null when nobody said what it takes. */
export function takesWords({ how, takes }: Pick<Evidence, 'how' | 'takes'>): string | null {
  return takes === undefined ? null : `${howWords[how ?? 'builds-on']} ${takes}`;
}

/** "mentioned 4 times, in design and evaluation; source: bundled". */
export function evidenceWords({ mentions, where = [], sources }: Evidence): string {
  const places = [...new Set(where)].filter((place) => place !== 'other');
  const times = mentions === undefined ? '' : `mentioned ${mentions === 1 ? 'once' : `${mentions} times`}`;
  const at = times !== '' && places.length > 0 ? `, in ${allOf(places)}` : '';
  const said = sources.length === 0 ? '' : `source: ${allOf(sources)}`;
  return [`${times}${at}`, said].filter(Boolean).join('; ');
}

/** What says most first: what is taken, then how often it is mentioned. */
function byWeight(a: Evidence, b: Evidence): number {
  const weight = ({ takes, mentions = 0 }: Evidence) => (takes === undefined ? 0 : 1000) + mentions;
  return weight(b) - weight(a) || (a.citing + a.cited < b.citing + b.cited ? -1 : 1);
}

/** So many relatives of a paper are named and have a line in the picture; the others are folded away. */
const named = 8;

/** What a paper cites, or what cites it, the weightiest first: those that are named, and the rest. */
export function relativesOf(
  citations: readonly Evidence[],
  id: string,
  end: 'citing' | 'cited',
): { readonly named: readonly Evidence[]; readonly others: readonly Evidence[] } {
  const from = end === 'cited' ? 'citing' : 'cited';
  const all = citations.filter((citation) => citation[from] === id).sort(byWeight);
  return { named: all.slice(0, named), others: all.slice(named) };
}
