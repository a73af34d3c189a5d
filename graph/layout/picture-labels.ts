/** What stands beside a paper in a picture, and in the list next to it: a label, and the title where there is room. */
import { labelOf } from '../model/paper-label.ts';

type Labeled = Parameters<typeof labelOf>[0];

/** The paper's label without the letter that tells it from namesakes: "Figalli 2011" for "Figalli 2011e". Titles do that here. */
export function pictureLabel(paper: Labeled): string {
  return paper.label === undefined
    ? labelOf(paper)
    : paper.label.replace(/(?<= \d{3,4})[a-z]{1,4}$| n\.d\.(?:-[a-z]+)?$/, '');
}

/** What the title says beyond the label; for a work without a title, the journal. Empty if the label says it all. */
export function pictureTitle(paper: Labeled): string {
  const title = paper.title.replace(/\s+/g, ' ').trim();
  const label = pictureLabel(paper);
  for (const said of [label, label.replace(/ \d{4}$/, '')]) {
    const rest = title.slice(said.length);
    if (title.toLowerCase().startsWith(said.toLowerCase()) && /^(?:[:,] |$)/.test(rest)) return rest.slice(2);
  }
  return title;
}

/** Rewrites a sentence of an answer so that it calls its papers as the picture does. */
export function withPictureLabels(sentence: string, papers: readonly Labeled[]): string {
  const lettered = papers
    .filter((paper) => paper.label !== undefined)
    .sort((a, b) => b.label!.length - a.label!.length);
  return lettered.reduce((text, paper) => text.replaceAll(paper.label!, () => pictureLabel(paper)), sentence);
}

/** Whether labels alone say what the papers are about. */
export function haveShortNames(papers: readonly Labeled[]): boolean {
  return 2 * papers.filter(({ shortName }) => shortName !== undefined).length > papers.length;
}

/** Whether a tree opens with its themes. Where most papers have short names, the dense tree says as much in less room. */
export function opensWithThemes(papers: readonly Labeled[], themes: readonly unknown[]): boolean {
  return themes.length > 0 && !haveShortNames(papers);
}

/** Whether to star the papers of reading lists. After an export was added, nearly every paper with a record is on one. Papers without `listed` do not count. */
export function starsTell(
  papers: readonly { readonly paper: { readonly status: string }; readonly listed?: boolean | undefined }[],
): boolean {
  const listed = papers.filter((each) => each.listed === true).length;
  const others = papers.filter((each) => each.listed === false && each.paper.status !== 'stub').length;
  return 9 * others > listed;
}

/** The label of each paper, by id. */
export function pictureLabels(papers: readonly Labeled[]): ReadonlyMap<string, string> {
  return new Map(papers.map((paper) => [paper.id, pictureLabel(paper)]));
}
