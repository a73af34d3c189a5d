/** Notes for standard error on what an answer may lack; each is null when nothing is missing. */
import type { QuestionAnswers, QuestionName } from '../../graph/catalog/questions.ts';
import type { Answer, Paper, Subject } from '../../graph/index.ts';
import type { LineageDirection } from '../../graph/model/citation.ts';
import {
  citersHere,
  lacksCiters,
  lacksReferences,
  missingTitlesNote,
  referencesHere,
} from '../../graph/model/coverage.ts';
import { labelOf } from '../../graph/model/paper-label.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import { adviceToFetch, thinNotice, topicWordsOf } from '../../graph/model/topic.ts';

export type AnyAnswer = Answer | QuestionAnswers[QuestionName];

interface Completeness {
  readonly papersWithReferences: number;
  readonly papers: number;
}

export function completenessNote(answer: object): string | null {
  // These answers also carry papers that are not printed.
  const shown = ['prerequisites', 'stages'].flatMap((part) => Reflect.get(answer, part) ?? []);
  return (
    [referencesNote(answer), missingTitlesNote(shown.length > 0 ? shown : answer)].filter(Boolean).join(' ') || null
  );
}

/** For each subject that the graph has few papers on, says so and how to fetch it. Printed before the answer. */
export function thinTopicNotes(subjects: readonly (Subject | undefined)[]): string[] {
  return subjects.flatMap((subject) =>
    subject === undefined
      ? []
      : thinNotice(subject).map((notice) => `${notice} ${adviceToFetch(topicWordsOf(subject))}`),
  );
}

function referencesNote(answer: object): string | null {
  if (!('completeness' in answer)) return null;
  const { papersWithReferences, papers } = answer.completeness as Completeness;
  if (papersWithReferences >= papers) return null;
  return `References are known of ${printNumber(papersWithReferences)} of ${counted(papers, 'paper')} here, so there may be more.`;
}

export function largeTopicNote({ text, papers, total }: Subject): string | null {
  if (total === undefined) return null;
  return `${printNumber(total)} papers are about ${text}; the ${printNumber(papers.length)} most cited stand for it here.`;
}

/** The papers asked about, if the question goes this way. */
export function rootsToward(direction: LineageDirection, answer: AnyAnswer): readonly Paper[] {
  if ('prerequisites' in answer) return direction === 'ancestors' ? answer.roots : [];
  if (!('roots' in answer) || answer.query.direction !== direction) return [];
  return answer.roots.map((root) => ('paper' in root ? root.paper : root));
}

/** Quoted, if a shell would not take it as one word. */
export function shellWord(text: string): string {
  return /^[\w:./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** What was not fetched of the one paper asked about, and the command that fetches it. */
export function notFetchedNote(answer: AnyAnswer): string | null {
  const older = rootsToward('ancestors', answer);
  const [root, second] = [...older, ...rootsToward('descendants', answer)];
  if (root === undefined || second !== undefined) return null;
  const command = `stemma expand ${shellWord(root.id.startsWith('title:') ? labelOf(root) : root.id)}`;
  if (older.length > 0)
    return lacksReferences(root) ? `${referencesHere(root)} To fetch them: ${command} --references` : null;
  const isWorthSaying = lacksCiters(root) && (root.counts.worldwide !== undefined || root.counts.citations === 0);
  return isWorthSaying ? `${citersHere(root)} To fetch more: ${command}` : null;
}
