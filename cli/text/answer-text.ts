/**
 * Answers to questions in words as text for a person: short, with what speaks for each paper. What was left out, and what the
 * graph does not know, is said by `answerNotes`, apart from the result.
 */

import type { QuestionAnswers } from '../../graph/catalog/questions.ts';
import {
  type Answered,
  type Answers,
  type AuthorsAnswer,
  describePaper,
  type Lineage,
  labelsOf,
  type Paper,
  type PaperDetails,
  type StemmaAnswer,
  type Subject,
  treeCount,
} from '../../graph/index.ts';
import { haveShortNames, opensWithThemes, starsTell } from '../../graph/layout/picture-labels.ts';
import { distinctBy } from '../../graph/model/arrays.ts';
import { quoteInWords } from '../../graph/model/citation.ts';
import { citersHere, referencesHere } from '../../graph/model/coverage.ts';
import { marksOf } from '../../graph/model/paper-label.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { modelNote, summaryInList, summaryInWords } from '../../graph/model/summary.ts';
import { comparisonInWords } from './answers/compare.ts';
import { mostCitedInWords } from './answers/most-cited.ts';
import { withOpening } from './answers/opening.ts';
import { mainPathInWords, pathsInWords } from './answers/path.ts';
import { planInWords } from './answers/plan.ts';
import { prerequisitesInWords } from './answers/prerequisites.ts';
import { similarInWords } from './answers/similar.ts';
import { storyInWords } from './answers/story.ts';
import { systemInWords, systemsInWords } from './answers/systems.ts';
import { topicsInWords } from './answers/topics.ts';
import {
  type AnyAnswer,
  completenessNote,
  largeTopicNote,
  notFetchedNote,
  thinTopicNotes,
} from './completeness-note.ts';
import { aligned, inColumns, type PaperList, usualPapers } from './paper-lines.ts';
import { drawThemes } from './themes-text.ts';
import { drawOutline, drawTree } from './tree-text.ts';

const shownPapersOfAuthor = 5;
/** Papers that stand for a topic or system. */
const shownRoots = 5;

/** The width used when output is not a terminal. */
const usualColumns = 160;

export type { AnyAnswer };

export interface View {
  readonly of?: Subject | undefined;
  /** Papers shown of a long answer. */
  readonly limit?: number;
  readonly list?: PaperList;
  readonly evidence?: boolean;
  readonly columns?: number | undefined;
  /** How a tree is drawn; by default as suits its papers. */
  readonly layout?: 'themes' | 'dense' | undefined;
  /** Every paper of each theme. */
  readonly all?: boolean;
}

/** Rows have no room for titles, so a small tree without short names is an outline. */
function treeInWords(answer: StemmaAnswer, view: View): string {
  const { columns = usualColumns, all = false, layout } = view;
  if (showsThemes(answer, view)) return drawThemes(answer, columns, all);
  const isDense = layout === 'dense' || haveShortNames(answer.papers.map(({ paper }) => paper));
  return isDense ? drawTree(answer, columns) : drawOutline(answer);
}

function withSystems({ systems = [] }: Pick<Lineage, 'systems'>, text: string): string {
  if (systems.length === 0) return text;
  return `${text}\n\nSystems built on it:\n${aligned(systems.map(({ name, year, what }) => [`${year ?? '    '}  ${name}`, what]))}`.trimStart();
}

function showsThemes({ papers, themes }: StemmaAnswer, { layout }: Pick<View, 'layout'>): boolean {
  if (layout !== undefined) return layout === 'themes' && themes.length > 0;
  return opensWithThemes(
    papers.map(({ paper }) => paper),
    themes,
  );
}

type Texts<T> = { readonly [N in keyof T]: (answer: T[N], view: View) => string };

/** For the questions of the catalog. */
export const namedTexts: Texts<QuestionAnswers> = {
  lineage: (answer, view) => withSystems(answer, lineageInWords(answer, view)),
  tree: (answer, view) => withSystems(answer, treeInWords(answer, view)),
  prerequisites: (answer, { evidence = false }) => prerequisitesInWords(answer, evidence),
  plan: planInWords,
  'most-cited': mostCitedInWords,
  path: pathsInWords,
  'main-path': mainPathInWords,
  story: (answer, { evidence = false }) => withOpening(answer, storyInWords(answer, evidence)),
  compare: (answer) => withOpening(answer, comparisonInWords(answer)),
  systems: (answer) => withOpening(answer, systemsInWords(answer)),
  authors: authorsInWords,
  topics: topicsInWords,
  similar: (answer, { limit, list }) => similarInWords(answer, limit, list),
};

/** For the questions of the grammar. */
const askedTexts: Texts<Answers> = {
  ...namedTexts,
  descendants: namedTexts.lineage,
  ancestors: namedTexts.lineage,
  subjects: topicsInWords,
  paper: (answer, { limit, list }) => {
    if ('system' in answer) return systemInWords(answer);
    return withOpening(answer, 'items' in answer ? papersInWords(answer.items, limit, list) : paperInWords(answer));
  },
};

/** The answer; empty when there is nothing to show. */
export function answerInWords<A extends keyof Answers>({ question, answer }: Answered<A>, list = inColumns): string {
  const ask: A = question.ask;
  const { of, and }: { readonly ask: A; readonly of?: Subject; readonly and?: Subject } = question;
  return [...thinTopicNotes([of, and]), askedTexts[ask](answer, { ...question, list })].join('\n\n').trimEnd();
}

/**
 * What was left out, and what the graph does not know; null when there is nothing to say.
 * @param toSeeMore how to ask for so many papers
 */
export function answerNotes(
  answer: AnyAnswer,
  { of, limit = usualPapers, ...view }: Pick<View, 'of' | 'limit' | 'layout' | 'all'>,
  toSeeMore = (papers: number) => `"top ${papers}" shows more`,
): string | null {
  const notes: string[] = [];
  if (
    ('reachedByDepth' in answer || 'inPassing' in answer) &&
    answer.query.about !== undefined &&
    answer.papers.length === 0
  ) {
    return `None of its ${answer.query.direction} is about "${answer.query.about}". Try fewer words, or a greater depth.`;
  }
  if ('reachedByDepth' in answer) {
    const { papers, truncated } = answer;
    const [shown, total] = [Math.min(papers.length, limit), truncated?.total ?? papers.length];
    if (shown < total) notes.push(`The nearest ${shown} of ${total} papers; ${toSeeMore(Math.min(total, 50))}.`);
    if (papers.some(({ parent }) => parent === undefined))
      notes.push('The family tree has fewer: it leaves out citations in passing.');
  }
  if ('inPassing' in answer) {
    const shown = [...answer.roots, ...answer.papers];
    const root = answer.roots.length === 1 ? `${describePaper(answer.roots[0]!.paper)}: ` : '';
    notes.push(`${root}${treeCount(answer)}.`);
    if (answer.inPassing > 0) notes.push('--passing shows them.');
    if (showsThemes(answer, view)) {
      if (view.all !== true) notes.push('--all lists every one; --dense draws them as one tree.');
    } else if (shown.some(({ listed }) => listed) && starsTell(shown)) notes.push('★: on a reading list.');
  }
  const cut = of === undefined ? null : largeTopicNote(of);
  if (cut !== null) notes.push(cut);
  // A command ends its line.
  const known = [...notes, completenessNote(answer)].filter(Boolean).join(' ');
  return [known, notFetchedNote(answer)].filter(Boolean).join(known.includes('fetch-titles') ? '\n' : ' ') || null;
}

/** The nearest papers, of these the most cited, by year; each with what the newer of two takes from the older. */
function lineageInWords(
  { query, roots, papers, citations }: Lineage,
  { of, limit = usualPapers, list = inColumns }: View,
): string {
  const labels = labelsOf([...roots, ...papers.map(({ paper }) => paper)]);
  const takes = new Map(
    citations.map((each) => [`${each.citing} ${each.cited}`, each.takes ?? (each.quote && quoteInWords(each.quote))]),
  );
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
  const standing =
    of === undefined || of.kind === 'paper' || of.kind === 'author' ? [] : [...roots].sort(byYear).slice(0, shownRoots);
  return list([
    ...standing.map((root) => [root, `stands for ${of?.text}`] as const),
    ...shown.map((each) => [each.paper, reason(each)] as const),
  ]);
}

function authorsInWords({ items }: AuthorsAnswer): string {
  const named = items.flatMap(({ papers }) => papers);
  const labels = labelsOf(distinctBy(named, ({ id }) => id));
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
  const shown = papers.slice(0, limit);
  const rows = list(
    shown.map((paper) => [paper, summaryInList(paper) ?? `cited by ${counted(paper.counts.citations, 'paper')} here`]),
  );
  return [rows, ...modelNote(shown)].join('\n\n');
}

function paperInWords(paper: PaperDetails): string {
  const { title, authors, year, venue, abstract, read, url, listedIn, zotero } = paper;
  const printed = [venue, venue?.includes(String(year)) === true ? null : year].filter((part) => part !== null);
  return [
    `${title}${marksOf(paper)}`,
    authors.map(({ name }) => name).join(', '),
    printed.join(', '),
    summaryInWords(paper) ?? abstract ?? '',
    `${referencesHere(paper)} ${citersHere(paper)}`,
    ...listedIn.map(({ listTitle, section }) => `On the list ${[listTitle, ...section.slice(-1)].join(', ')}.`),
    read?.[0] ?? url ?? '',
    zotero ?? '',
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
