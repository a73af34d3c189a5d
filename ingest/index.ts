/** The one door to ingest for server and command line. */

export { writeWhole } from '../graph/files/write-whole.ts';
export { type Finding as ListFinding, type FindingKind, findingKinds } from '../graph/model/finding.ts';
export {
  backUpLibrary,
  extractFromBackup,
  type LibraryCounts,
  libraryIdOf,
  type Restored,
  restoreLibrary,
} from './library/backup/backup.ts';
export { type Decision, withDecision, withFormer } from './library/decisions/decisions-edit.ts';
export { type DecisionsAt, decisionsTexts, findDecisions, readText } from './library/decisions/decisions-file.ts';
export type { Job, Library } from './library/library.ts';
export { viewOf } from './library/library-view.ts';
export { keepPosted, postedFiles, readPosted, removePosted } from './library/lists/posted-lists.ts';
export { openLibrary } from './library/open-library.ts';
export { collectionId } from './library/saved-rows.ts';
export type { Stores } from './library/stores.ts';
export { migrateNeo4j } from './library/upgrade/former-neo4j.ts';
export { openBibtexFile } from './pipeline/bibtex-file.ts';
export { acceptFindings, splitAccepted } from './pipeline/check/accepted.ts';
export { type CheckReport, checkGiven, checkList } from './pipeline/check/check-list.ts';
export { patchOf } from './pipeline/check/patch.ts';
export { findingsSince, type Since } from './pipeline/check/since.ts';
export { examine } from './pipeline/doctor/examine.ts';
export type { Finding } from './pipeline/doctor/finding.ts';
export { checkLeftovers } from './pipeline/doctor/leftovers.ts';
export type { FieldOrigin } from './pipeline/explain/field-origins.ts';
export { type Member, type WhyMerged, whyMerged } from './pipeline/explain/why-merged.ts';
export { followIfThere } from './pipeline/follow-library.ts';
export { hasDemo, isDemoList, removeDemo, wantsDemo } from './pipeline/grow/demo.ts';
export { type ExpandReport, expand } from './pipeline/grow/expand.ts';
export { fetchTitles, type TitlesReport, type WantedTitles } from './pipeline/grow/fetch-titles.ts';
export type { GrowthRequest } from './pipeline/grow/growth.ts';
export { type UpdateReport, update } from './pipeline/grow/update.ts';
export { type ImportProgress, importGraph } from './pipeline/import/import-graph.ts';
export { importSnapshot } from './pipeline/import/import-snapshot.ts';
export type { ImportReport } from './pipeline/import/store-staged.ts';
export { type IngestOptions, type IngestReport, type IngestRequest, ingest } from './pipeline/ingest.ts';
export { collectionInput, type Input, runInputs } from './pipeline/journal.ts';
export {
  fetchedList,
  identifierList,
  isPaperAddress,
  type ListText,
  postedList,
  readListFile,
  textList,
} from './pipeline/list-input.ts';
export type { PartsMissing } from './pipeline/online/parts-missing.ts';
export type { OnlinePlan, PlannedStage } from './pipeline/online/plan-online.ts';
export { planRequest } from './pipeline/online/plan-request.ts';
export { pdfStamps, withPdfsRead } from './pipeline/pdfs/list-pdfs.ts';
export { citedByManuscript } from './pipeline/pdfs/manuscript.ts';
export { fetchPaperPdfs, ingestedPdf } from './pipeline/pdfs/paper-pdfs.ts';
export type { PdfFile } from './pipeline/pdfs/pdf-files.ts';
export { previewPdfs } from './pipeline/pdfs/preview-pdfs.ts';
export { type PreviewEntry, previewList } from './pipeline/preview-list.ts';
export { type PruneReport, prune } from './pipeline/prune.ts';
export { type FoundPaper, type ResolvedLine, resolveLines } from './pipeline/resolve-lines.ts';
export { decisionsToEdit } from './pipeline/review/decisions-to-edit.ts';
export {
  type ReviewCandidate,
  type ReviewEntry,
  reviewEntries,
  searchCandidates,
} from './pipeline/review/review-entries.ts';
export { settle } from './pipeline/review/settle.ts';
export { storedListText } from './pipeline/review/stored-items.ts';
export { topicList } from './pipeline/topic/topic-list.ts';
export { addLacking, planSending } from './pipeline/zotero/send-to-zotero.ts';
export { isZotero, zoteroList } from './pipeline/zotero/zotero-list.ts';
export {
  type IngestEvent,
  type IngestStage,
  type LineProgress,
  type OnIngestEvent,
  withPace,
  withRequests,
} from './progress.ts';
export { decodeBytes } from './read/entry/encoding.ts';
export { listFormats } from './read/formats.ts';
export { linkIdentifiers } from './read/links/link-identifiers.ts';
export { openBibliography } from './sources/bibliography/bibliography-source.ts';
export type { Budgets } from './sources/budget.ts';
export { openLocalFile } from './sources/local-files/open-local-file.ts';
export type { MetadataSource } from './sources/metadata-source.ts';
export { type OpenSources, openSources, registrations } from './sources/registry.ts';
export { ZoteroApi } from './sources/zotero/zotero-api.ts';
export type { Zotero } from './sources/zotero/zotero-items.ts';
export { ruleInWords } from './works/merge/rules-in-words.ts';
