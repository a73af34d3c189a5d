/**
 * One HTML file for people without Stemma: the viewer that the build makes of `web/share/file`, with papers in it as data.
 * The page and the command line fill it in the same way; it runs anywhere, in a browser too.
 */
import type { Subgraph } from '../answers/paper.ts';

export interface FileContents {
  readonly title: string;
  /** Who made it when, under the picture. */
  readonly source: string;
  /** Papers, and the citations among them with their evidence. */
  readonly graph: Subgraph;
  /** The BibTeX entry of each paper, by id. */
  readonly bibtex: Readonly<Record<string, string>>;
  readonly picture: FilePicture;
  /** The largest first; papers of no subject are in none. */
  readonly subjects: readonly { readonly terms: readonly string[]; readonly members: readonly string[] }[];
}

/** Papers and citations are those of the graph, by their places in it. */
export interface FilePicture {
  readonly kind: 'field' | 'stemma';
  /** In the order of the answer. */
  readonly papers: readonly {
    readonly at: number;
    readonly side: 'root' | 'newer' | 'older' | 'field';
    /** Id of the paper under which it is shown. */
    readonly parent: string | null;
    /** Papers below it that were cut off. */
    readonly hidden: number;
    /** A system that people run. */
    readonly isSystem?: true;
  }[];
  /** Only of a tree that is drawn by themes. `papers` are ids, the best first. */
  readonly themes?: readonly {
    readonly name: string;
    readonly papers: readonly string[];
    readonly isOpen: boolean;
    readonly isMinor: boolean;
  }[];
  /** How much the citing paper of each citation builds on the cited one; 0 where it is not known. */
  readonly strengths: readonly number[];
}

/** Where the built viewer has its data. */
const place = '<script type="application/json" id="contents">';

/** @param viewer the text of the built `papers.html` */
export function fillViewer(viewer: string, contents: FileContents): string {
  // A title may hold "</script>" or "<!--", which would end the data or hide its end.
  const json = JSON.stringify(contents).replaceAll('<', '\\u003c');
  const title = contents.title.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return viewer.replace(place, () => `${place}${json}`).replace(/<title>[^<]*/, () => `<title>${title}`);
}

/** The entries of a BibTeX file of these papers, which `exportPapers` prints by id. */
export function bibtexById(text: string, ids: readonly string[]): Record<string, string> {
  const entries = text.split(/^(?=@\w+\{)/m);
  return Object.fromEntries([...new Set(ids)].sort().map((id, at) => [id, entries[at]?.trim() ?? '']));
}
