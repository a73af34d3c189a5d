/** The entry point of the package. `docs/library.md` describes it. */
export type { Paper } from '../graph/answers/paper.ts';
export type { Question } from '../graph/answers/question.ts';
export type { Subject } from '../graph/answers/study.ts';
export type { QuestionAnswers, QuestionInputs, QuestionName } from '../graph/catalog/questions.ts';
export type { ExportFormat } from '../graph/export/export-formats.ts';
export { StemmaError } from '../graph/model/errors.ts';
export type { Finding, FindingKind } from '../graph/model/finding.ts';
export type { ListSummary } from '../graph/model/reading-list.ts';
export { openStemma } from './open-stemma.ts';
export type * from './stemma.ts';
