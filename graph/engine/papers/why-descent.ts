/** Why one paper hangs from another, in words: what it takes from it where that is stated, else the strongest evidence. */
import type { Step } from '../../answers/paths.ts';
import type { CitationGraph } from '../../lineage/arrays/citation-graph.ts';
import { commonCount } from '../../lineage/arrays/sorted-numbers.ts';
import { rowOf, walkRows } from '../../lineage/arrays/walk-rows.ts';
import type { DescentScore } from '../../lineage/descent/descent.ts';
import type { PaperFacts } from '../../lineage/facts/paper-facts.ts';
import type { Citation, CitationKind, Influence } from '../../model/citation.ts';
import { quoteInWords } from '../../model/citation.ts';

const words: Readonly<Record<CitationKind, (older: string) => string>> = {
  'builds-on': (older) => `builds on ${older}`,
  extends: (older) => `extends ${older}`,
  answers: (older) => `answers ${older}`,
  'alternative-to': (older) => `is an alternative to ${older}`,
  uses: (older) => `uses ${older}`,
  compares: (older) => `compares itself with ${older}`,
  background: (older) => `names ${older} in passing`,
};

/** What a newer paper does with an older one: "Spanner answers Megastore", "Calvin mentions Paxos 2 times". */
function descentSentence(newer: string, older: string, { how, takes, mentions = 0 }: Influence): string {
  if (how !== undefined) return `${newer} ${words[how](older)}`;
  return `${newer} ${takes === undefined && mentions > 1 ? `mentions ${older} ${mentions} times` : `cites ${older}`}`;
}

/** One citation as a sentence, with what was taken. */
export function stepInWords(citation: Citation, labels: ReadonlyMap<string, string>): Step {
  const { citing, cited, quote } = citation;
  const takes = citation.takes ?? (quote === undefined ? null : quoteInWords(quote));
  return { citing, cited, says: descentSentence(labels.get(citing)!, labels.get(cited)!, citation), takes };
}

/** "extends it: its chains, now read at every node and not only the tail" */
export function statedReason({ how, takes, quote }: Influence): string | undefined {
  if (takes === undefined && quote !== undefined) return `cites it: ${quoteInWords(quote)}`;
  if (how === undefined) return takes;
  // What a paper only names is said in a sentence of its own: "named as another store of small values".
  if (takes === undefined || how === 'background') return takes ?? words[how]('it');
  return `${words[how]('it')}: ${takes}`;
}

/** What a citation says by itself; undefined when it only exists. */
export function citationInWords(citation: Influence): string | undefined {
  const { mentions = 0 } = citation;
  return statedReason(citation) ?? (mentions > 1 ? `mentions it ${mentions} times` : undefined);
}

const reasonsGiven = 2;

/** "mentions it 11 times; an author is shared" */
export function measuredReason(
  graph: CitationGraph,
  { strength }: Pick<PaperFacts, 'strength'>,
  [newer, older]: readonly [newer: number, older: number],
  score: DescentScore,
): string {
  const mentions = strength.mentions(newer, older) ?? 0;
  const shared = (direction: 'references' | 'citations') => {
    const rows = walkRows(graph, direction, 'all');
    return commonCount(rowOf(rows, newer), rowOf(rows, older));
  };
  const [references, citers] = [shared('references'), shared('citations')];
  const reasons: (readonly [weight: number, text: string])[] = [
    [mentions > 1 ? score.mentions : 0, `mentions it ${mentions} times`],
    [score.author, 'an author is shared'],
    [score.title, 'the titles are alike'],
    [references > 1 ? score.near : 0, `${references} references are shared`],
    [citers > 1 ? score.near : 0, `${citers} papers cite both`],
  ];
  const best = reasons.filter(([weight]) => weight > 0.5).sort((a, b) => b[0] - a[0]);
  return best.length === 0
    ? 'cites it'
    : best
        .slice(0, reasonsGiven)
        .map(([, text]) => text)
        .join('; ');
}
