/** Chooses the picture beside a list of papers, so that it shows every paper and system of the list. */
import type { Api, Cluster } from '../api/client.ts';
import { type Answer, type AnswerPaper, inField } from '../state/answer.ts';
import { clusterName } from '../state/belonging.ts';
import type { Question } from '../state/question.ts';
import { fieldPicture, mostPapers } from './field.ts';
import type { PaperGroups } from './load-list.ts';
import { loadTree, mostRoots, stemmaOf } from './stemma.ts';

/** Leaves most rows of the tree to the systems. */
const papersBesideSystems = 24;

export interface FieldOptions {
  /** Papers of the field drawn at most. */
  readonly drawn: number;
  /** The same question with so many papers drawn. */
  readonly withMore: (papers: number) => Question;
  readonly isHighlighted: boolean;
}

export async function listPicture(
  api: Api,
  { groups, cluster, systems, system, about }: Pick<PaperGroups, 'groups' | 'cluster' | 'systems' | 'system' | 'about'>,
  { drawn, withMore, isHighlighted }: FieldOptions,
  abort: AbortSignal,
): Promise<Answer> {
  if (about.length > 0 && (systems.length > 0 || system !== null)) {
    const question = stemmaOf(about.slice(0, mostRoots), { limit: papersBesideSystems });
    const built = system === null ? systems : [{ ...system, through: null }, ...systems];
    const tree = await loadTree(api, question, built, abort);
    // The picture belongs to the list: "Show all" opens the tree itself.
    return { ...tree, key: `systems ${tree.key}`, papers: tree.papers.map((each) => ({ ...each, hidden: 0 })) };
  }
  const field = fieldPicture(await api.field(cluster === undefined ? drawn : mostPapers, abort), withMore);
  if (!isHighlighted) return field;
  const drawnPapers = new Map(field.papers.map((each) => [each.paper.id, each]));
  const listed = groups.flatMap(({ papers }) => papers);
  const own = new Map(listed.map(({ paper }) => [paper.id, drawnPapers.get(paper.id) ?? { ...inField, paper }]));
  if (cluster !== undefined) return clusterPicture(field, cluster, own);
  const papers = [...new Map([...drawnPapers, ...own]).values()];
  const { truncated } = field;
  return {
    ...field,
    papers,
    highlighted: own.size === 0 ? null : new Set(own.keys()),
    truncated: truncated === null || truncated.total <= papers.length ? null : { ...truncated, shown: papers.length },
  };
}

/** The cluster alone, with a lane for each of its parts. */
function clusterPicture(field: Answer, cluster: Cluster, own: ReadonlyMap<string, AnswerPaper>): Answer {
  const parts = cluster.parts.length > 1 ? cluster.parts : [cluster];
  return {
    ...field,
    key: `cluster ${cluster.number}`,
    papers: [...own.values()],
    citations: field.citations.filter(({ citing, cited }) => own.has(citing) && own.has(cited)),
    lanes: parts.map(({ terms, members }, number) => ({ name: clusterName({ terms, number }), members })),
    truncated: null,
    more: null,
  };
}
