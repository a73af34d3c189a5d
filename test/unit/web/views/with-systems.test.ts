import { describe, expect, it } from 'vitest';
import type { SystemsAnswer } from '../../../../web/api/client.ts';
import { withSystems } from '../../../../web/questions/with-systems.ts';
import type { AnswerPaper } from '../../../../web/state/answer.ts';

function paper(id: string, parent: string | null): AnswerPaper {
  return {
    ...{ side: parent === null ? 'root' : 'newer', depth: 1, parent, why: null, hidden: 0 },
    paper: {
      ...{ id, title: id, year: 2007, authors: [], venue: null, type: 'article-journal', identifiers: {} },
      ...{ status: 'full', referencesStatus: 'known', counts: { references: 0, citations: 0 } },
    },
  };
}

function system(id: string, through: string | null, described?: string): SystemsAnswer['items'][number] {
  const from = [{ to: through ?? 'dynamo', how: 'inspired-by' as const, what: 'its ring', source: 'x' }];
  const plain = { id, name: id, aliases: [], year: 2010, kind: 'store', what: 'A store', url: null, from, through };
  return described === undefined ? plain : { ...plain, paper: described };
}

describe('systems in a family tree', () => {
  const tree = [paper('dynamo', null), paper('cassandra-paper', 'dynamo')];

  it('mark the paper that describes them, and stand under what they come through', () => {
    const systems = [system('cassandra', null, 'cassandra-paper'), system('riak', null), system('scylla', 'cassandra')];
    const shown = withSystems(tree, 'dynamo', systems);
    expect(shown.map((each) => [each.paper.id, each.parent, each.isSystem === true])).toEqual([
      ['dynamo', null, false],
      ['cassandra-paper', 'dynamo', true],
      ['system:riak', 'dynamo', true],
      ['system:scylla', 'cassandra-paper', true],
    ]);
    expect(shown.at(-1)!.why).toBe('takes from it: its ring');
  });

  it('stand under nothing that is newer than they are', () => {
    const systems = [
      { ...system('tikv', null), year: 2016 },
      { ...system('tidb', 'tikv'), year: 2015 },
    ];
    expect(withSystems(tree, 'dynamo', systems).at(-1)!.parent).toBe('dynamo');
  });

  it('stand under the root when what they come through is not shown', () => {
    expect(withSystems(tree, 'dynamo', [system('m3db', 'gone')]).at(-1)!.parent).toBe('dynamo');
  });
});
