import { describe, expect, it } from 'vitest';
import { subjectsAmong } from '../../../../graph/lineage/clusters/subjects.ts';
import { titleWords } from '../../../../graph/lineage/facts/title-words.ts';
import { buildGraph } from '../../../../graph/lineage/loading/build-graph.ts';
import { nameIndexOf } from '../../../support/graphs.ts';

/** `groups` rings of `size` papers, each citing the two before it, and one citation from each group to the next. */
function rings(groups: number, size: number) {
  const rows = Array.from({ length: groups * size }, (_, handle) => {
    const first = handle - (handle % size);
    const within = [handle - 1, handle - 2].filter((cited) => cited >= first);
    const across = handle === first && first > 0 ? [first - 1] : [];
    const id = String(handle).padStart(4, '0');
    return {
      handle,
      id,
      year: 1990 + (handle % size),
      publishedOn: null,
      stub: false,
      references: [...within, ...across],
    };
  });
  const { graph } = buildGraph(rows);
  const groupOf = (paper: number) => Math.floor(Number(graph.ids.at(paper)) / size);
  return { graph, groupOf };
}

describe('subjects', () => {
  it('are the groups that cite one another, numbered by size', () => {
    const { graph, groupOf } = rings(4, 12);
    const titles = titleWords([...graph.ids].map((_, paper) => `subject${groupOf(paper)} number${paper}`));
    const papers = [...Array(graph.paperCount).keys()];
    const { clusterOf, clusterCount, sizes } = subjectsAmong(
      graph,
      { titles, topics: nameIndexOf([], graph.paperCount) },
      papers,
    );
    expect(clusterCount).toBe(4);
    expect([...sizes]).toEqual([12, 12, 12, 12]);
    const subjectOf = new Map(papers.map((paper) => [groupOf(paper), clusterOf[paper]]));
    for (const paper of papers) expect(clusterOf[paper]).toBe(subjectOf.get(groupOf(paper)));
  });

  it('follow topics where nothing is cited', () => {
    const { graph } = rings(1, 1);
    const alone = buildGraph(
      Array.from({ length: 20 }, (_, handle) => ({
        ...{ handle, id: String(handle).padStart(2, '0'), year: 2000, publishedOn: null, stub: false, references: [] },
      })),
    ).graph;
    const topics = nameIndexOf([...alone.ids].map((_, paper) => [paper % 2 === 0 ? 'clocks' : 'logs']));
    const titles = titleWords([...alone.ids].map(() => null));
    const { clusterOf } = subjectsAmong(alone, { titles, topics }, [...Array(alone.paperCount).keys()]);
    expect(new Set(clusterOf.filter((_, paper) => paper % 2 === 0)).size).toBe(1);
    expect(clusterOf[0]).not.toBe(clusterOf[1]);
    expect(subjectsAmong(graph, { titles: titleWords([]), topics }, []).clusterCount).toBe(0);
  });
});
