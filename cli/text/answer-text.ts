/**
 * Answers to questions in words as text for a person: short, with what speaks for each paper. What was left out, and what the
 * graph does not know, is said by `answerNotes`, apart from the result.
 */
import {
  type Answered,
  type AuthorsAnswer,
  type ClustersAnswer,
  type Comparison,
  type Lineage,
  labelsOf,
  type Paper,
  type PaperDetails,
  type PathsAnswer,
  type Plan,
  type PrerequisitesAnswer,
  type SimilarAnswer,
  type Subject,
  type SystemsAnswer,
} from '../../graph/index.ts';
import { comparisonInWords } from '../commands/compare.ts';
import { pathsInWords } from '../commands/path.ts';
import { planInWords } from '../commands/plan.ts';
import { prerequisitesInWords } from '../commands/prerequisites.ts';
import { similarInWords } from '../commands/similar.ts';
import { systemInWords, systemsInWords } from '../commands/systems.ts';
import { topicsInWords } from '../commands/topics.ts';
import { completenessNote, largeTopicNote } from './completeness-note.ts';
import { aligned, counted, inColumns, type PaperList, usualPapers } from './paper-lines.ts';

const shownPapersOfAuthor = 5;
/** Papers that stand for a topic or system. */
const shownRoots = 5;

/** The answer; empty when there is nothing to show. */
export function answerInWords({ question, answer }: Answered, list = inColumns): string {
  switch (question.ask) {
    case 'descendants':
    case 'ancestors':
      return lineageInWords(answer as Lineage, question, list);
    case 'prerequisites':
      return prerequisitesInWords(answer as PrerequisitesAnswer, false);
    case 'similar':
      return similarInWords(answer as SimilarAnswer, question.limit, list);
    case 'systems':
      return systemsInWords(answer as SystemsAnswer);
    case 'authors':
      return authorsInWords(answer as AuthorsAnswer);
    case 'plan':
      return planInWords(answer as Plan);
    case 'path':
      return pathsInWords(answer as PathsAnswer);
    case 'compare':
      return comparisonInWords(answer as Comparison);
    case 'subjects':
      return topicsInWords(answer as ClustersAnswer);
    case 'paper':
      if ('system' in answer) return systemInWords(answer);
      return 'items' in answer
        ? papersInWords(answer.items as readonly Paper[], question.limit, list)
        : paperInWords(answer as PaperDetails);
  }
}

/**
 * What was left out, and what the graph does not know; null when there is nothing to say.
 * @param toSeeMore how to ask for so many papers
 */
export function answerNotes(
  { question, answer }: Answered,
  toSeeMore = (papers: number) => `"top ${papers}" shows more`,
): string | null {
  const notes: string[] = [];
  if (question.ask === 'descendants' || question.ask === 'ancestors') {
    const { papers, truncated } = answer as Lineage;
    const [shown, total] = [Math.min(papers.length, question.limit ?? usualPapers), truncated?.total ?? papers.length];
    if (shown < total) notes.push(`The nearest ${shown} of ${total} papers; ${toSeeMore(Math.min(total, 50))}.`);
  }
  const cut = question.of === undefined ? null : largeTopicNote(question.of);
  if (cut !== null) notes.push(cut);
  const known = completenessNote(answer);
  if (known !== null) notes.push(known);
  return notes.length === 0 ? null : notes.join(' ');
}

/** The nearest papers, of these the most cited, by year; each with what the newer of two takes from the older. */
function lineageInWords(
  { query, roots, papers, citations }: Lineage,
  { of, limit = usualPapers }: { readonly of: Subject; readonly limit?: number },
  list: PaperList,
): string {
  const labels = labelsOf([...roots, ...papers.map(({ paper }) => paper)]);
  const takes = new Map(citations.map((each) => [`${each.citing} ${each.cited}`, each.takes]));
  const isDown = query.direction === 'descendants';
  const reason = ({ paper, via, depth }: Lineage['papers'][number]) => {
    const taken = takes.get(isDown ? `${paper.id} ${via}` : `${via} ${paper.id}`);
    const neighbour = labels.get(via) ?? `a paper ${depth - 1} steps away`;
    if (taken === undefined) return `${isDown ? 'cites' : 'cited by'} ${neighbour}`;
    return `${isDown ? 'from' : 'to'} ${neighbour}: ${taken}`;
  };
  const nearest = [...papers].sort(
    (a, b) => a.depth - b.depth || b.paper.counts.citations - a.paper.counts.citations || byId(a.paper, b.paper),
  );
  const shown = nearest.slice(0, limit).sort((a, b) => byYear(a.paper, b.paper));
  // Systems and topics are not in the graph themselves.
  const standing = of.kind === 'paper' || of.kind === 'author' ? [] : [...roots].sort(byYear).slice(0, shownRoots);
  return list([
    ...standing.map((root) => [root, `stands for ${of.text}`] as const),
    ...shown.map((each) => [each.paper, reason(each)] as const),
  ]);
}

function authorsInWords({ items }: AuthorsAnswer): string {
  const labels = labelsOf([...new Map(items.flatMap(({ papers }) => papers.map((each) => [each.id, each]))).values()]);
  return aligned(
    items.map(({ name, papers }) => [
      name,
      papers
        .slice(0, shownPapersOfAuthor)
        .map(({ id }) => labels.get(id)!)
        .join(', '),
    ]),
  );
}

function papersInWords(papers: readonly Paper[], limit = usualPapers, list = inColumns): string {
  return list(
    papers
      .slice(0, limit)
      .map((paper) => [paper, paper.adds ?? `cited by ${counted(paper.counts.citations, 'paper')} here`]),
  );
}

function paperInWords(paper: PaperDetails): string {
  const { title, authors, year, venue, adds, abstract, counts, read, url, listedIn, retracted } = paper;
  const printed = [venue, venue?.includes(String(year)) === true ? null : year].filter((part) => part !== null);
  return [
    `${title}${retracted === true ? ' (retracted)' : ''}`,
    authors.map(({ name }) => name).join(', '),
    printed.join(', '),
    adds ?? abstract ?? '',
    `Cites ${counted(counts.references, 'paper')} of this graph; ${counts.citations} cite it.`,
    ...listedIn.map(({ listTitle, section }) => `On the list ${[listTitle, ...section.slice(-1)].join(', ')}.`),
    read?.[0] ?? url ?? '',
  ]
    .filter((line) => line !== '')
    .join('\n');
}

function byYear(a: Paper, b: Paper): number {
  return (a.year ?? 9999) - (b.year ?? 9999) || byId(a, b);
}

function byId(a: Paper, b: Paper): number {
  return a.id < b.id ? -1 : 1;
}
