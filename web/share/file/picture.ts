/** The picture of a shared file, laid out for the window it is opened in. */
import type { FileContents } from '../../../graph/export/html-file.ts';
import type { StageSize } from '../../layouts/scene.ts';
import { makeModel } from '../../map/make-model.ts';
import type { MapModel } from '../../map/map-model.ts';
import type { Answer } from '../../state/answer.ts';

/** @param toggled numbers of the themes that the reader has opened or closed */
export function modelOf(
  { graph, picture, subjects }: FileContents,
  size: StageSize,
  toggled: readonly number[] = [],
): MapModel {
  const answer: Answer = {
    kind: picture.kind,
    key: '',
    papers: picture.papers.map(({ at, ...place }) => ({ ...place, paper: graph.papers[at]!, why: null })),
    citations: graph.citations.map(({ citing, cited }, at) => ({
      citing,
      cited,
      strength: picture.strengths[at] ?? 0,
    })),
    ...(picture.themes && {
      themes: picture.themes.map((theme, at) => ({ ...theme, isOpen: theme.isOpen !== toggled.includes(at) })),
    }),
    highlighted: null,
    truncated: null,
    more: null,
    completeness: { papersWithReferences: 0, papers: 0 },
    scope: null,
  };
  const clusters = subjects.map(({ terms }, number) => ({ number, terms }));
  const clusterOf = new Map(subjects.flatMap(({ members }, number) => members.map((id) => [id, number] as const)));
  return makeModel({ answer, clusters, clusterOf, size });
}
