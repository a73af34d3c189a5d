/** The entry point of the package. `docs/library.md` describes it. */
export type { Paper } from '../graph/answers/paper.ts';
export type { Question } from '../graph/answers/question.ts';
export type { QuestionAnswers, QuestionInputs, QuestionName } from '../graph/catalog/questions.ts';
export type { Answered } from '../graph/engine/ask.ts';
export { StemmaError } from '../graph/model/errors.ts';
export { openStemma } from './open-stemma.ts';
export type { ExportRequest, IngestOptions, Report, Stemma, StemmaOptions } from './stemma.ts';
