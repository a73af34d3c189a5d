/** Tells whether the hits of a topic fall into groups that hardly cite the same works, and names the groups. */
import { groupPhrases } from '../../../graph/lineage/clusters/group-phrases.ts';
import { phrasesOf } from '../../../graph/lineage/clusters/text-phrases.ts';
import type { TopicMeaning } from '../../../graph/model/topic.ts';
import { distinctWords } from '../../../graph/model/words.ts';
import { parseTerms } from '../../sources/search-terms.ts';
import { type Hit, keysOf } from './search-topic.ts';

/** Groups are joined while the links between them are this dense, relative to the links within the looser one. */
const minRelativeDensity = 0.03;
/** A meaning has this many hits, and this share of all. */
const minGroup = { hits: 6, share: 0.12 };
/** More words say what is meant. */
const maxWords = 2;

/** Returns the meanings, the largest first; none if there is only one. */
export function meaningsOf(words: string, hits: readonly Hit[]): TopicMeaning[] {
  // An operator says what is meant, too.
  if (distinctWords(words).length > maxWords || 'operator' in parseTerms(words)) return [];
  const groups = separateGroups(hits.filter(({ cites }) => cites.length > 0));
  if (groups.length < 2) return [];
  const titles = groups.map((group) => group.map(({ record }) => record.title));
  const phrases = groupPhrases(
    groups.map((group) => group.map(({ record }) => ({ title: record.title, keywords: record.notes?.topics ?? [] }))),
    { limit: 3 },
  );
  const meanings = groups.map((group, at) => ({
    topic: narrowed(
      words,
      titles,
      at,
      phrases[at]!.chosen.map(({ spelling }) => spelling),
    ),
    papers: group.length,
    example: titles[at]![0]!,
  }));
  // Groups that use the same words cannot be fetched apart.
  return meanings.every(({ topic }) => topic !== words) ? meanings : [];
}

interface Group {
  readonly members: number[];
  /** Summed similarity of the pairs within it. */
  inner: number;
}

/** Average-linkage clustering by bibliographic coupling; a direct citation counts as a shared reference. */
export function separateGroups(hits: readonly Hit[]): Hit[][] {
  const sets = hits.map(({ record, cites }) => new Set([...cites, ...keysOf(record)]));
  const between = sets.map((own) => sets.map((other) => (own === other ? 0 : cosine(own, other))));
  const groups = new Map<number, Group>(hits.map((_, at) => [at, { members: [at], inner: 0 }]));
  const minSize = Math.max(minGroup.hits, minGroup.share * hits.length);
  const density = ({ members: { length }, inner }: Group): number => inner / ((length * (length - 1)) / 2);
  for (;;) {
    let best = { a: -1, b: -1, mean: 0 };
    for (const [a, one] of groups) {
      for (const [b, other] of groups) {
        const mean = between[a]![b]! / (one.members.length * other.members.length);
        if (b <= a || mean <= best.mean) continue;
        const areLarge = Math.min(one.members.length, other.members.length) >= minSize;
        if (!areLarge || mean >= minRelativeDensity * Math.min(density(one), density(other))) best = { a, b, mean };
      }
    }
    if (best.mean === 0) break;
    const [kept, joined] = [groups.get(best.a)!, groups.get(best.b)!];
    kept.members.push(...joined.members);
    kept.inner += joined.inner + between[best.a]![best.b]!;
    groups.delete(best.b);
    for (const other of groups.keys()) {
      between[other]![best.a] = between[best.a]![other]! += between[best.b]![other]!;
    }
  }
  return [...groups.values()]
    .filter(({ members }) => members.length >= minSize)
    .map(({ members }) => members.sort((a, b) => a - b).map((at) => hits[at]!))
    .sort((a, b) => b.length - a.length);
}

function cosine(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  let shared = 0;
  for (const key of a) if (b.has(key)) shared++;
  return shared / Math.sqrt(a.size * b.size);
}

/** A phrase around the words that this group's titles use ("power transformer"), else the words with the group's best term. */
function narrowed(words: string, titles: readonly string[][], group: number, phrases: readonly string[]): string {
  const wanted = distinctWords(words);
  const adds = (phrase: string): boolean => distinctWords(phrase).some((word) => !wanted.includes(word));
  const surrounds = (phrase: string): boolean =>
    adds(phrase) && wanted.every((word) => distinctWords(phrase).includes(word));
  const counts = new Map<string, { spelling: string; count: number }>();
  for (const [at, own] of titles.entries()) {
    for (const { spelling } of own.flatMap(phrasesOf).filter(({ spelling }) => surrounds(spelling))) {
      const key = distinctWords(spelling).join(' ');
      const known = counts.get(key) ?? { spelling, count: 0 };
      counts.set(key, { ...known, count: known.count + (at === group ? 1 : -3) });
    }
  }
  const [usual] = [...counts.values()].sort((a, b) => b.count - a.count || a.spelling.length - b.spelling.length);
  if (usual !== undefined && usual.count >= Math.max(2, titles[group]!.length / 5)) return usual.spelling;
  const term = phrases.find(adds);
  if (term === undefined) return words;
  return surrounds(term) ? term : `${words} ${term}`;
}
