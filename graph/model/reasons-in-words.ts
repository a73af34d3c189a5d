/** Words that terminal and page share: why a paper is a prerequisite of another, and what a subject rests on. */

/** What is known of a prerequisite; the engine's answer says more. */
export interface PrerequisiteFacts {
  readonly support: { readonly citing: number; readonly among: number };
  readonly why: {
    /** A shortest chain of references, from the paper asked about to this one; empty when there is none. */
    readonly path: readonly string[];
    readonly inReferenceList: boolean;
    readonly citedByReferences: { readonly count: number; readonly of: number; readonly examples: readonly string[] };
    readonly coCitation: { readonly count: number };
    readonly yearsBetween: number | null;
  };
}

/**
 * How near it is, how many of the other prerequisites stand on it, who else says so.
 * @param nameOf the name of a paper by its id
 */
export function reasonsInWords({ support, why }: PrerequisiteFacts, nameOf: (id: string) => string): string[] {
  const reasons: string[] = [];
  if (why.inReferenceList) reasons.push('cited by it directly');
  else if (why.path.length > 0) {
    reasons.push(`${why.path.length - 1} steps away: ${why.path.map(nameOf).join(' → ')}`);
  }
  if (support.citing > 0) reasons.push(`${support.citing} of the ${support.among} others here cite it`);
  const { count, of, examples } = why.citedByReferences;
  if (count > 0) reasons.push(`cited by ${count} of its ${of} references (${examples.map(nameOf).join(', ')})`);
  if (why.coCitation.count > 1) reasons.push(`cited together with it in ${why.coCitation.count} papers`);
  if (why.yearsBetween !== null && why.yearsBetween > 0) {
    reasons.push(why.yearsBetween === 1 ? 'a year older' : `${why.yearsBetween} years older`);
  }
  return reasons;
}

/** "Vector clocks rest on", but "Paxos rests on" and "consensus rests on". */
export function restsOn(subject: string): string {
  return /^[a-z].*[^sui]s$/.test(subject.split(' ').at(-1)!) ? 'rest on' : 'rests on';
}

/** Returns " only", unless the other side is a topic: a paper may use a topic without citing its papers. */
export function onlyBeside(other: { readonly kind: string }): string {
  return other.kind === 'topic' ? '' : ' only';
}

interface TreeCounts {
  readonly query: { readonly direction: 'ancestors' | 'descendants' };
  readonly papers: readonly unknown[];
  readonly truncated: { readonly total: number } | null;
  readonly inPassing: number;
}

/** How the papers of a family tree relate to all that citations reach, which is what a list of descendants counts. */
export function treeCount({ query, papers, truncated, inPassing }: TreeCounts): string {
  const isUp = query.direction === 'ancestors';
  const shown = truncated === null ? `${papers.length}` : `${papers.length} of ${truncated.total}`;
  const tree = `${shown} ${isUp ? 'papers that it builds on' : 'papers that build on it'}`;
  if (inPassing === 0) return tree;
  const all = (truncated?.total ?? papers.length) + inPassing;
  return `${tree}; ${inPassing} more ${isUp ? 'are cited' : 'cite these'} only in passing, ${all} in all`;
}

/** Says what a plan's row is that is no paper of the graph. */
export function materialInWords(kind: string): string {
  return `${kind === 'video' || kind === 'talk' ? 'A talk' : 'An article'} from the list.`;
}
