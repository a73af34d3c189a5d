/** The one door to the graph for ingest, server and command line. */

export { bounds } from './answers/bounds.ts';
export type { Cluster, ClustersAnswer, ClustersQuery } from './answers/clusters.ts';
export type { AuthorsAnswer, Comparison, SystemsAnswer } from './answers/comparison.ts';
export type { FieldAnswer, Lineage, StemmaAnswer } from './answers/lineage.ts';
export type { ComparedLists, Entry, ListAnswer } from './answers/list.ts';
export type { Paper, PaperDetails } from './answers/paper.ts';
export type { MainPathAnswer, PathsAnswer } from './answers/paths.ts';
export type { Question, QuestionOf } from './answers/question.ts';
export type { PrerequisitesAnswer, SimilarAnswer } from './answers/reading.ts';
export type { Story } from './answers/story.ts';
export type { Plan, Subject } from './answers/study.ts';
export type { Answer, Answers } from './catalog/answer-question.ts';
export { answeredPapers, foundPapers } from './catalog/answered-papers.ts';
export {
  type Answered,
  type Asked,
  answerOf,
  ask,
  askTyped,
  listed,
  type SaidQuestion,
  understandText,
} from './catalog/ask.ts';
export {
  fieldDefaults,
  openQuestionEngine as openEngine,
  type QuestionEngine as Engine,
} from './catalog/question-engine.ts';
export type { EngineOptions } from './engine/engine.ts';
export type { Bibliography, OwnReference } from './engine/library-view.ts';
export { nextTurn } from './engine/memory/next-turn.ts';
export { VersionCache } from './engine/memory/version-cache.ts';
export { namedPaper } from './engine/named-paper.ts';
export type { GivenList } from './engine/queries/compare/compare-lists.ts';
export { limitRule } from './engine/queries/lineage.ts';
export type { NeighboursQuery } from './engine/queries/neighbours.ts';
export type { Stats } from './engine/queries/stats.ts';
export type { TopicQuestions } from './engine/queries/study/stage-titles.ts';
export { planRows, totalHours, weekAndHours } from './export/plan-rows.ts';
export type { Citation, LineageDirection } from './model/citation.ts';
export type { Concept } from './model/concept.ts';
export { type ErrorCode, isStemmaError, StemmaError } from './model/errors.ts';
export { fold, searchWords } from './model/folding.ts';
export { identifierKeys, parseIdentifier } from './model/identifiers.ts';
export type { PaperRecord, PaperType, StoredPaper } from './model/paper.ts';
export { describePaper, labelOf, labelsOf } from './model/paper-label.ts';
export {
  type EntryStatus,
  type ListSummary,
  type ReadingList,
  type StoredEntry,
  summarizeList,
} from './model/reading-list.ts';
export { onlyBeside, reasonsInWords, restsOn, treeCount } from './model/reasons-in-words.ts';
export { shorten } from './model/shorten.ts';
export type { System } from './model/system.ts';
export { formatAskedFor } from './questions/qualifiers.ts';
export type { CountedPaper, GraphChanges, GraphStore } from './store/graph-store.ts';
export { openStore, writeImportFiles } from './store/open-store.ts';
