/** What readers ask: the requests of the page, about papers of the field that are drawn with a fixed seed. */
import type { FieldAnswer } from '../../../graph/index.ts';

export interface Question {
  readonly name: string;
  /** Of a hundred questions. */
  readonly share: number;
  /** @param at another number asks about another paper */
  readonly address: (at: number) => string;
}

const topics = [
  'Paxos',
  'Raft',
  'consensus',
  'Dynamo',
  'Spanner',
  'replication',
  'MapReduce',
  'clocks',
  'storage',
  'gossip',
];

export function questionsAbout({ papers }: FieldAnswer): readonly Question[] {
  const id = (at: number) => encodeURIComponent(papers[(at * 7) % papers.length]!.paper.id);
  const topic = (at: number) => topics[at % topics.length]!;
  return [
    { name: 'first screen', share: 6, address: () => '/api/field?limit=300' },
    { name: 'subjects', share: 6, address: () => '/api/clusters?stubs=true' },
    { name: 'reading list', share: 4, address: () => '/api/lists/distributed-systems' },
    { name: 'search', share: 20, address: (at) => `/api/papers?q=${topic(at).slice(0, 2 + (at % 6))}&limit=8` },
    { name: 'words understood', share: 12, address: (at) => `/api/understand?q=what%20builds%20on%20${topic(at)}` },
    { name: 'family tree', share: 18, address: (at) => `/api/stemma?id=${id(at)}&depth=all&limit=90` },
    { name: 'a paper', share: 10, address: (at) => `/api/papers/${id(at)}` },
    { name: 'what it leans on', share: 8, address: (at) => `/api/papers/${id(at)}/references?order=strength&limit=5` },
    { name: 'similar', share: 5, address: (at) => `/api/papers/${id(at)}/similar?limit=5` },
    { name: 'plan', share: 4, address: (at) => `/api/plan?of=${topic(at)}&hours=5&more=${at % 7}` },
    { name: 'path', share: 3, address: (at) => `/api/paths?from=${id(at % 10)}&to=${id(10 + (at % 280))}` },
    { name: 'comparison', share: 2, address: (at) => `/api/compare?of=${topic(at)}&and=${topic(at + 1)}` },
    { name: 'BibTeX', share: 2, address: (at) => `/api/export?id=${id(at)}&id=${id(at + 1)}` },
  ];
}

/** An endless row of questions, the same for the same seed. */
export function* askedBy(seed: number, kinds: readonly Question[]): Generator<{ name: string; address: string }> {
  let state = seed + 1;
  for (;;) {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fffffff;
    let place = (state >> 8) % kinds.reduce((sum, { share }) => sum + share, 0);
    const kind = kinds.find(({ share }) => {
      place -= share;
      return place < 0;
    })!;
    yield { name: kind.name, address: kind.address(state >> 12) };
  }
}
