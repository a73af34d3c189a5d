/**
 * Holds a pattern against a sentence. A pattern is a row of elements: groups of the vocabulary (`what|which`, with `?`, `*`
 * or `+` behind), and `OF`, `AND` and `BY` (an author), where names stand. Fillers such as "the" may stand between elements. Takes time in
 * proportion to words times elements, whatever is typed.
 */
import type { Sentence } from './sentence.ts';
import { type Group, vocabulary } from './vocabulary.ts';

type Slot = 'OF' | 'AND' | 'BY';
type Element =
  | { readonly slot: Slot }
  | { readonly groups: readonly Group[]; readonly optional: boolean; readonly repeated: boolean };

export type Pattern = readonly Element[];

/** Where a name begins and ends. */
export type Span = readonly [start: number, end: number];
export interface Match {
  readonly OF?: Span;
  readonly AND?: Span;
  readonly BY?: Span;
}

/** Ways to divide one sentence that are kept; the names decide among them. */
const mostMatches = 12;

/** @throws TypeError for a group that the vocabulary does not have */
export function compilePattern(text: string): Pattern {
  return text.split(' ').map((element): Element => {
    if (element === 'OF' || element === 'AND' || element === 'BY') return { slot: element };
    const quantifier = /[?*+]$/.exec(element)?.[0] ?? '';
    const groups = element.replace(/[?*+]$/, '').split('|') as Group[];
    for (const group of groups)
      if (!(group in vocabulary)) throw new TypeError(`No words for "${group}" in "${text}".`);
    return { groups, optional: '?*'.includes(quantifier) && quantifier !== '', repeated: /[*+]/.test(quantifier) };
  });
}

/** Every way in which the whole sentence fits the pattern, longer names first. */
export function matchPattern(pattern: Pattern, sentence: Sentence): readonly Match[] {
  const mayFit = (element: Element) =>
    'slot' in element || element.optional || element.groups.some((group) => sentence.has(group));
  if (!pattern.every(mayFit)) return [];
  const known = new Map<number, readonly Match[]>();
  const { length } = sentence.words;

  /** Matches of the elements from `at` on with the words from `start` on. `inside`: the element has matched already. */
  const from = (at: number, start: number, inside: boolean): readonly Match[] => {
    const key = (at * (length + 1) + start) * 2 + (inside ? 1 : 0);
    const before = known.get(key);
    if (before !== undefined) return before;
    // What is under way leads nowhere new.
    known.set(key, []);
    const found = distinct(step(at, start, inside));
    known.set(key, found);
    return found;
  };

  const step = (at: number, start: number, inside: boolean): Match[] => {
    const element = pattern[at];
    const skipped = start < length ? sentence.endsOf('filler', start).flatMap((end) => from(at, end, inside)) : [];
    if (element === undefined) return start === length ? [{}] : skipped;
    if ('slot' in element) return [...named(element.slot, at, start), ...skipped];
    const taken = element.groups.flatMap((group) =>
      start === length
        ? []
        : sentence
            .endsOf(group, start)
            .flatMap((end) => [...(element.repeated ? from(at, end, true) : []), ...from(at + 1, end, false)]),
    );
    const left = element.optional || inside ? from(at + 1, start, false) : [];
    return [...taken, ...left, ...skipped];
  };

  const named = (slot: Slot, at: number, start: number): Match[] => {
    const matches: Match[] = [];
    for (let end = length; end > start; end--) {
      for (const rest of from(at + 1, end, false)) matches.push({ ...rest, [slot]: [start, end] });
    }
    return matches;
  };

  return from(0, 0, false);
}

function distinct(matches: readonly Match[]): readonly Match[] {
  if (matches.length < 2) return matches;
  const byPlace = new Map(matches.map((match) => [`${match.OF} ${match.AND} ${match.BY}`, match]));
  return [...byPlace.values()].slice(0, mostMatches);
}
