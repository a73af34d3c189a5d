/** The journeys on the demo; `neo4j.test.ts` walks those that need no source on Neo4j. */
import { fieldCorpus } from '../standin/corpus/field.ts';
import { madeUpCiters, madeUpWork } from '../standin/corpus/made-up-works.ts';
import { demo } from './journeys.ts';
import { paxos } from './support.ts';
import { walkOnCopies } from './walk-journeys.ts';

const recorded = { doi: paxos.replace('doi:', 'https://doi.org/'), display_name: 'The Part-Time Parliament' };
const authorships = [{ author: { display_name: 'Leslie Lamport' } }];

walkOnCopies(demo, {
  corpus: () => fieldCorpus([madeUpWork(1, 1998, [], { ...recorded, authorships }), ...madeUpCiters(1, 3)]),
  home: async () => process.env.STEMMA_BROWSER_HOME!,
});
