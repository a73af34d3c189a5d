/**
 * What a paper is. A *paper* is one intellectual work; a *record* is one version of it as one source describes it; a
 * *stub* is a paper known only from citations or a list line. Shapes seen by users are fixed by the HTTP contract.
 */
import type { Influence } from './citation.ts';
import type { Identifiers } from './identifiers.ts';

/** CSL's vocabulary where it has a word; `document` when nothing is known. */
export const paperTypes = [
  'article-journal',
  'paper-conference',
  'article', // a preprint
  'book',
  'chapter',
  'thesis',
  'report',
  'dataset',
  'software',
  'webpage',
  'document',
] as const;
export type PaperType = (typeof paperTypes)[number];

export type PaperStatus = 'full' | 'stub';

/**
 * Why the `title` of a cited work is not its real title. `missing`: no reference gives one, and the reference stands in its
 * place ("Efford 2004, Oikos 106"). `shortened`: a database abbreviated the title of a book ("Governing Commons Ev").
 */
export const titleStatuses = ['missing', 'shortened'] as const;

export type TitleStatus = (typeof titleStatuses)[number];

/**
 * What is known of a paper's own reference list. `unknown`: nobody said anything; `none-reported`: a source lists none
 * (which is not proof that there are none).
 */
export type ReferencesStatus = 'known' | 'partial' | 'none-reported' | 'unknown';

export interface Author {
  /** As printed, given name first where the source tells. */
  readonly name: string;
  /** The family name within `name`, with its particles, where the source states one that `name` alone does not show. */
  readonly family?: string;
  /** The source says that it is no person, and `name` alone does not show it. */
  readonly isOrganization?: true;
  readonly orcid?: string;
  /** Edited the work, which names no author. */
  readonly isEditor?: true;
  /** More follow whom the source does not name: "and others". */
  readonly andOthers?: true;
}

/** Where and how a work was printed. */
export interface PrintDetails {
  readonly volume?: string;
  /** Of a report, its number. */
  readonly issue?: string;
  /** The range as printed, "558-565". */
  readonly pages?: string;
  readonly publisher?: string;
  /** The publisher's town. */
  readonly place?: string;
  readonly series?: string;
  readonly edition?: string;
  /** Of the book or proceedings, as `editorName` writes them; "others" at the end stands for those who are not named. */
  readonly editors?: readonly string[];
  readonly isbn?: string;
  /** What kind of thesis or report it is: "Master's thesis". */
  readonly genre?: string;
  /** Words of the title that are names although its case does not show it, such as those that a BibTeX file braces. */
  readonly properNames?: readonly string[];
  /** What else a bibliography says, by biblatex's names: `keywords`, `note`, `annotation`, `issn`, `chapter` … */
  readonly more?: Readonly<Record<string, string>>;
}

/** What helps a reader to decide whether and where to read a work. */
export interface ReaderNotes {
  /** One sentence on what it added. */
  readonly adds?: string;
  /** Who wrote that sentence: `model`, `Semantic Scholar`; absent for the user's own. */
  readonly addsSource?: string;
  /** Plain names of subjects, the main one first. */
  readonly topics?: readonly string[];
  /** 1: easy, 3: hard. */
  readonly level?: 1 | 2 | 3;
  /** How long it is. */
  readonly pages?: number;
  readonly words?: number;
  /** Addresses where it can be read, best first. */
  readonly read?: readonly string[];
  /** The link that shows it in the user's Zotero. */
  readonly zotero?: string;
}

/** The fields that a paper and each of its records have. */
interface Description {
  readonly title: string;
  /** Names under which people ask for it ("Raft", "Paxos"), best first. */
  readonly shortNames: readonly string[];
  readonly year: number | null;
  /** ISO date as precise as known ("1998-05", "1998-05-01"); null when only the year is known. */
  readonly publishedOn: string | null;
  readonly authors: readonly Author[];
  readonly venue: string | null;
  readonly type: PaperType;
  readonly abstract: string | null;
  readonly identifiers: Identifiers;
  /** Where the text can be read, if a list or record says. */
  readonly url: string | null;
  readonly referencesStatus: ReferencesStatus;
  /** How many references a source says the paper has; null when none says. */
  readonly reportedReferenceCount: number | null;
  /** How many works cite it worldwide, as a source counts them. A paper has the highest count of its records. */
  readonly reportedCitationCount?: number;
  /** A source says that it was retracted or withdrawn; absent when none does. */
  readonly retracted?: true;
  readonly print?: PrintDetails;
  readonly notes?: ReaderNotes;
}

/** A paper as the stores keep it: one row a work. Everything here is derived from its records and reference strings. */
export interface StoredPaper extends Description {
  readonly id: string;
  /** Assigned once by the library; absent while neither title nor author is known. */
  readonly citationKey?: string;
  /** The keys that it had before. Only the entries of an export have them. */
  readonly formerKeys?: readonly string[];
  /** Absent for a real title. The words of any other say nothing reliable about a topic. */
  readonly titleStatus?: TitleStatus;
  readonly status: PaperStatus;
}

/** References and citations inside this graph. */
export interface PaperCounts {
  readonly references: number;
  readonly citations: number;
}

export interface PaperFile {
  /** Absolute, or relative to the home. */
  readonly path: string;
  readonly sha256: string;
}

/** One version of a work as one source describes it: evidence, kept as it came. */
export interface PaperRecord extends Description {
  /** `source:native id`, unique. */
  readonly key: string;
  readonly source: string;
  /** The work it belongs to at present. */
  readonly paper: string;
  /** The user's own key for it: from a BibTeX file, or pinned in Zotero. */
  readonly citationKey?: string;
  /** The version that the DOI names, if the record describes another: the journal article of a conference paper. */
  readonly doiVersion?: Pick<PaperRecord, 'year' | 'venue' | 'type' | 'print'>;
  /** Where the source took it from, as it says itself. */
  readonly provenance: string | null;
  /** The PDF that it was read from. Only the library has it: no answer and no export does. */
  readonly file?: PaperFile;
}

/** One line of a reference list as printed, with what it was taken to mean. */
export interface ReferenceString {
  /** Key of the record whose list it stands in. */
  readonly record: string;
  /** Place in that list, from 1. */
  readonly order: number;
  readonly raw: string;
  readonly title: string | null;
  readonly authors: readonly Author[];
  readonly year: number | null;
  readonly venue: string | null;
  readonly identifiers: Identifiers;
  /** Volume and pages, present (if empty) when a database gave the reference in parts. They find a work without its title. */
  readonly print?: Pick<PrintDetails, 'volume' | 'pages'>;
  /** The work it means; null only when it was set aside (`rule` says why, for instance a self-citation). */
  readonly paper: string | null;
  /** Which rule decided, and how sure it is in [0, 1]. */
  readonly rule: string;
  readonly confidence: number;
  /** What the source says of how the citing paper uses this reference. */
  readonly influence?: Influence;
}

/** `alias` leads to the paper with id `paper`. A paper's own id is never an alias. */
export interface Alias {
  readonly alias: string;
  readonly paper: string;
}
