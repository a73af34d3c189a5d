import { describe, expect, it } from 'vitest';
import type { Influence } from '../../../../graph/model/citation.ts';
import { combineInfluence } from '../../../../ingest/works/paper/influence.ts';

const from = (record: string, influence?: Influence) => ({ record, ...(influence === undefined ? {} : { influence }) });

describe('the influence of a citation', () => {
  it('is unknown when no reference says anything', () => {
    expect(combineInfluence([from('a:1'), from('b:1')])).toEqual({});
    expect(combineInfluence([])).toEqual({});
  });

  it('adds up the mentions of references in one list that mean the same work', () => {
    const told = combineInfluence([
      from('a:1', { mentions: 2, where: ['design', 'design'], intents: ['result'] }),
      from('a:1', { mentions: 1, where: ['related'], intents: ['background', 'result'], influential: false }),
    ]);
    expect(told).toEqual({
      ...{ mentions: 3, where: ['design', 'design', 'related'] },
      ...{ intents: ['background', 'result'], influential: false },
    });
  });

  it('takes each field from the list with most evidence: two records describe one text', () => {
    const counted = from('z:1', { mentions: 2, where: ['design', 'related'], how: 'uses', takes: 'its clocks' });
    const judged = from('s2:1', { mentions: 5, intents: ['methodology'], influential: true });
    const expected = {
      ...{ mentions: 2, where: ['design', 'related'], how: 'uses', takes: 'its clocks' },
      ...{ intents: ['methodology'], influential: true },
    };
    expect(combineInfluence([counted, judged])).toEqual(expected);
    expect(combineInfluence([judged, counted])).toEqual(expected);
  });

  it('never mixes what belongs together', () => {
    const told = combineInfluence([
      from('a:1', { mentions: 9, takes: 'its clocks' }),
      from('b:1', { where: ['design'], how: 'answers' }),
    ]);
    expect(told).toEqual({ where: ['design'], how: 'answers' });
  });

  it('breaks ties by the record, not by the order of arrival', () => {
    const all = [from('b:1', { mentions: 1, how: 'uses' }), from('a:1', { mentions: 1, how: 'extends' })];
    expect(combineInfluence(all)).toEqual({ mentions: 1, how: 'extends' });
    expect(combineInfluence(all.toReversed())).toEqual({ mentions: 1, how: 'extends' });
  });
});
