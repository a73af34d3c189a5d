/** What is written: papers in the order of the file, each under its key, and the citations among them. */
import { type Citation, labelsOf, type StoredPaper } from '../index.ts';
import { addressOf } from '../model/paper-links.ts';

export interface Exported {
  /** What they have in common: a question, the name of a list. */
  readonly title: string;
  readonly papers: readonly StoredPaper[];
  /** Key of each paper: `lamport1998part`. */
  readonly keys: ReadonlyMap<string, string>;
  /** Collections of a paper, each with those around it. */
  readonly collections: ReadonlyMap<string, readonly (readonly string[])[]>;
  /** `citing` CITES `cited`; both are among the papers. */
  readonly citations: readonly Citation[];
}

/** By column or attribute; empty text, null or undefined where nothing is known. */
export type Values = Readonly<Record<string, string | number | null | undefined>>;

export const paperFields = 'title year authors venue type doi url adds topics retracted'.split(' ');
export const citationFields = 'how takes mentions influential sources'.split(' ');

export function paperValues(paper: StoredPaper): Values {
  const { title, year, authors, venue, type, identifiers, notes, retracted } = paper;
  return {
    title,
    year,
    authors: authors.map(unambiguousName).join('; '),
    venue,
    type,
    doi: identifiers.doi,
    url: addressOf(paper) ?? paper.url,
    adds: notes?.adds,
    topics: notes?.topics?.join('; '),
    retracted: retracted?.toString(),
  };
}

/** "Family, Given" and "Organization," where the name as printed would be read back otherwise. */
function unambiguousName({ name, family, isOrganization }: StoredPaper['authors'][number]): string {
  if (isOrganization === true) return `${name},`;
  return family !== undefined && name.endsWith(` ${family}`) ? `${family}, ${name.slice(0, -family.length - 1)}` : name;
}

/** What the newer paper takes from the older, and what else is known of a citation. */
export function citationValues({ how, takes, mentions, influential, sources }: Citation): Values {
  return { how, takes, mentions, influential: influential?.toString(), sources: sources.join('; ') };
}

export interface ExportedGraph {
  readonly nodes: readonly { readonly key: string; readonly label: string; readonly values: Values }[];
  /** From the citing to the cited paper. */
  readonly edges: readonly { readonly source: string; readonly target: string; readonly values: Values }[];
}

/** The same as nodes and edges. Nodes are called by citation keys, which every format takes without escaping. */
export function asGraph({ papers, keys, citations }: Exported): ExportedGraph {
  const labels = labelsOf(
    papers.map(({ shortNames: [shortName], ...paper }) => (shortName === undefined ? paper : { ...paper, shortName })),
  );
  return {
    nodes: papers.map((paper) => ({
      key: keys.get(paper.id)!,
      label: labels.get(paper.id)!,
      values: { identifier: paper.id, ...paperValues(paper) },
    })),
    edges: citations.map((citation) => ({
      source: keys.get(citation.citing)!,
      target: keys.get(citation.cited)!,
      values: citationValues(citation),
    })),
  };
}
