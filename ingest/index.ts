/** The one door to ingest for server and command line. */

export { writeWhole } from '../graph/files/write-whole.ts';
export { type Edit, type Finding as ListFinding, type FindingKind, findingKinds } from '../graph/model/finding.ts';
export {
  backUpLibrary,
  extractFromBackup,
  type LibraryCounts,
  libraryIdOf,
  type Restored,
  restoreLibrary,
} from './library/backup/backup.ts';
export { type Decision, withDecision, withFormer, withMovedKeys } from './library/decisions/decisions-edit.ts';
export {
  type DecisionsAt,
  decisionsTexts,
  findDecisions,
  readText,
} from './library/decisions/decisions-file.ts';
export type { Job, Library } from './library/library.ts';
export { viewOf } from './library/library-view.ts';
export { keepPosted, type PostedList, postedFiles, readPosted, removePosted } from './library/lists/posted-lists.ts';
export { openLibrary } from './library/open-library.ts';
export { collectionId } from './library/saved-rows.ts';
export type { Stores } from './library/stores.ts';
export { migrateNeo4j } from './library/upgrade/former-neo4j.ts';
export { openBibtexFile } from './pipeline/bibtex-file.ts';
export { acceptFindings, splitAccepted } from './pipeline/check/accepted.ts';
export { type CheckReport, type CheckRequest, checkGiven, checkList } from './pipeline/check/check-list.ts';
export { patchOf } from './pipeline/check/patch.ts';
export { findingsSince, type Since } from './pipeline/check/since.ts';
export { examine } from './pipeline/doctor/examine.ts';
export type { Finding } from './pipeline/doctor/finding.ts';
export { checkLeftovers } from './pipeline/doctor/leftovers.ts';
export type { AliasOrigin } from './pipeline/explain/alias-origins.ts';
export type { FieldOrigin } from './pipeline/explain/field-origins.ts';
export type { Tie } from './pipeline/explain/join-forms.ts';
export type { NearMiss } from './pipeline/explain/near-misses.ts';
export { type MeaningLine, type Member, type WhyMerged, whyMerged } from './pipeline/explain/why-merged.ts';
export { followIfThere } from './pipeline/follow-library.ts';
export { hasDemo, isDemoList, removeDemo, wantsDemo } from './pipeline/grow/demo.ts';
export { type ExpandedPaper, type ExpandReport, expand } from './pipeline/grow/expand.ts';
export { fetchTitles, type TitlesReport, type WantedTitles } from './pipeline/grow/fetch-titles.ts';
export type { GrowthRequest } from './pipeline/grow/growth.ts';
export { type UpdateReport, update } from './pipeline/grow/update.ts';
export { type ImportOptions, type ImportProgress, importGraph } from './pipeline/import/import-graph.ts';
export { importSnapshot, type SnapshotSlice } from './pipeline/import/import-snapshot.ts';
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
export { type PruneOptions, type PruneReport, prune } from './pipeline/prune.ts';
export {
  type FoundPaper,
  type ResolvedLine,
  type ResolvedLines,
  type ResolveRequest,
  resolveLines,
} from './pipeline/resolve-lines.ts';
export { decisionsToEdit } from './pipeline/review/decisions-to-edit.ts';
export {
  type ReviewCandidate,
  type ReviewEntry,
  type ReviewFilter,
  reviewEntries,
  searchCandidates,
} from './pipeline/review/review-entries.ts';
export { type ChangedEntry, settle } from './pipeline/review/settle.ts';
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
export {
  type BibliographySource,
  openBibliography,
} from './sources/bibliography/bibliography-source.ts';
export type { Budgets } from './sources/budget.ts';
export { openLocalFile } from './sources/local-files/open-local-file.ts';
export type { MetadataSource, SourceProblem } from './sources/metadata-source.ts';
export {
  type OpenOptions,
  type OpenSources,
  openSources,
  registrations,
  type SourceSettings,
} from './sources/registry.ts';
export { ZoteroApi } from './sources/zotero/zotero-api.ts';
export type { Zotero } from './sources/zotero/zotero-items.ts';
export { ruleInWords } from './works/merge/rules-in-words.ts';
