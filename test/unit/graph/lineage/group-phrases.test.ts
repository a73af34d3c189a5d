import { describe, expect, it } from 'vitest';
import { groupPhrases } from '../../../../graph/lineage/clusters/group-phrases.ts';
import { phrasesOf } from '../../../../graph/lineage/clusters/text-phrases.ts';

const spellings = (text: string) => phrasesOf(text).map(({ spelling }) => spelling);
const named = (groups: readonly (readonly string[])[]) =>
  groupPhrases(
    groups.map((titles) => titles.map((title) => ({ title }))),
    { limit: 3 },
  ).map(({ chosen }) => chosen.map(({ spelling }) => spelling));
const logic = ['Logic', 'Logic', 'Logic'];

describe('groupPhrases', () => {
  it('names each group by what the others do not say', () => {
    const groups = [
      ['Byzantine agreement in distributed systems', 'Fast Byzantine agreement', 'Byzantine agreement and faults'],
      ['Transactions in distributed systems', 'Distributed transactions at scale', 'Serializable transactions'],
      ['A distributed file system', 'The log-structured file system', 'File system recovery in distributed systems'],
      ['Gossip in distributed systems', 'Epidemic gossip', 'Gossip protocols'],
    ];
    expect(named(groups)).toEqual([['byzantine agreement'], ['transactions'], ['file system'], ['gossip']]);
  });

  it('counts plural, hyphens and accents as one phrase', () => {
    const titles = ['The Monge-Ampère equation', 'On Monge Ampere equations', 'A Monge–Ampère equation'];
    expect(named([titles, logic])[0]).toEqual(['monge-ampère equation']);
  });

  it('prefers a phrase to the single word that more titles have', () => {
    const kinds = ['Sobolev', 'Sobolev', 'Sobolev', 'Poincaré', 'Talagrand', 'Hardy'];
    expect(named([kinds.map((kind) => `On ${kind} inequalities`), logic])[0]).toEqual(['sobolev inequalities']);
  });

  it('adds a second phrase only for papers that the first does not cover', () => {
    const three = (title: string) => [title, title, title];
    expect(named([[...three('Virtual synchrony'), ...three('Atomic broadcast')], logic])[0]).toEqual([
      'virtual synchrony',
      'atomic broadcast',
    ]);
    expect(named([three('Atomic broadcast and virtual synchrony'), logic])[0]).toHaveLength(1);
  });

  it('takes no piece of a longer name, no adjective and no verb', () => {
    const titles = ['Sleep', 'Asthma', 'Grief'].flatMap((word) => [
      `${word} in World Trade Center responders`,
      `Mapping the mental ${word.toLowerCase()}`,
    ]);
    expect(named([titles, logic])[0]).toEqual(['world trade center responders']);
  });

  it('gives no two groups nearly the same name', () => {
    const groups = [
      ['Genome editing', 'Genome editing', 'Genome editing'],
      ['Gene editing in crops', 'Gene editing for crops', 'Soil'],
    ];
    expect(named([...groups, logic]).slice(0, 2)).toEqual([['genome editing'], ['crops']]);
  });

  it('uses keywords where the titles share nothing', () => {
    const group = ['Tigers of India', 'Counting jaguars'].map((title) => ({ title, keywords: ['Camera traps'] }));
    expect(groupPhrases([group, [{ title: 'Logic' }]], { limit: 1 })[0].chosen[0].spelling).toBe('camera traps');
  });

  it('gives no phrase to a group without texts', () => {
    expect(named([[], logic])).toEqual([[], ['logic']]);
  });
});

describe('phrasesOf', () => {
  it('crosses no punctuation and starts or ends with no stop word', () => {
    expect(spellings('Bigtable: A Distributed Storage System')).toEqual([
      'bigtable',
      'distributed',
      'distributed storage',
      'distributed storage system',
      'storage',
      'storage system',
      'system',
    ]);
    expect(spellings('State of the art')).toEqual(['state', 'art']);
    expect(spellings('Paxos Made Simple')).toEqual(['paxos']);
  });

  it('keeps hyphens and letters of other scripts', () => {
    expect(spellings('Log-structured Überlegung')).toEqual([
      'log-structured',
      'log-structured überlegung',
      'überlegung',
    ]);
  });

  it('takes no words from web addresses and no genitives', () => {
    expect(spellings('Redis, https://redis.io/topics/cluster spec')).toEqual(['redis', 'spec']);
    expect(spellings('Zipkin. http : //zipkin.io www.kernel.org/doc')).toEqual(['zipkin']);
    expect(spellings("Google’s node.js, amazon's")).toEqual(['google', 'google node', 'node', 'amazon']);
  });
});
