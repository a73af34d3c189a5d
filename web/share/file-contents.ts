/** What the page puts into a file for people without Stemma: its answer, with all that is known of the papers. */
import { bibtexById, type FileContents } from '../../graph/export/html-file.ts';
import type { Api, Cluster } from '../api/client.ts';
import type { Answer } from '../state/answer.ts';
import { isSystemId } from '../state/system-id.ts';

interface Pictured {
  readonly title: string;
  readonly source: string;
  readonly answer: Answer;
  readonly clusters: readonly Cluster[];
}

export async function fileContents(api: Api, { title, source, answer, clusters }: Pictured): Promise<FileContents> {
  const shown = answer.papers.map(({ paper }) => paper);
  const ids = shown.map(({ id }) => id).filter((id) => !isSystemId(id));
  const [{ papers, citations }, bibtex] = await Promise.all([api.graph(ids), api.bibtex(ids)]);
  // Systems that people run stand in family trees too; the server knows them as no papers.
  const graph = { papers: [...papers, ...shown.filter(({ id }) => isSystemId(id))], citations };
  const places = new Map(graph.papers.map(({ id }, at) => [id, at]));
  const strengths = new Map(answer.citations.map((one) => [`${one.citing} ${one.cited}`, one.strength]));
  return {
    title,
    source,
    graph,
    bibtex: bibtexById(bibtex, ids),
    picture: {
      kind: answer.kind === 'network' ? 'field' : answer.kind,
      papers: answer.papers.map(({ paper, side, parent, hidden, isSystem }) => ({
        at: places.get(paper.id)!,
        side,
        parent,
        hidden,
        ...(isSystem === true ? { isSystem } : {}),
      })),
      ...(answer.themes && { themes: answer.themes }),
      strengths: graph.citations.map(({ citing, cited }) => rounded(strengths.get(`${citing} ${cited}`) ?? 0)),
    },
    subjects: clusters.map((cluster) => ({
      terms: cluster.terms,
      members: cluster.members.filter((id) => places.has(id)),
    })),
  };
}

/** Enough to compare them, and short in the file. */
function rounded(strength: number): number {
  return Math.round(strength * 1000) / 1000;
}
