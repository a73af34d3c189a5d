/** The journeys on a field without labels: a list on PTSD, ingested from the mock server. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fieldCorpus, readWorks } from '../standin/corpus/field.ts';
import { runCli } from '../support/run-cli.ts';
import { expect, test } from './support.ts';
import { walkOnCopies } from './walk-journeys.ts';

test.skip(process.env.STEMMA_CORPUS === undefined, 'STEMMA_CORPUS is not set');

const folder = join(process.env.STEMMA_CORPUS ?? '', 'fields', 'ptsd');
const root = { id: 'openalex:W2469845789', typed: 'Feder 2016', label: 'Feder 2016' };
const goal = { id: 'openalex:W3093733773', typed: 'polygenic prediction of PTSD trajectories', label: 'Waszczuk 2020' };
const heir = { id: 'openalex:W3030052793', typed: 'Sakuma 2020', label: 'Sakuma 2020' };
const unclearLine = '- Kessler: Posttraumatic Stress Disorder in the Comorbidity Survey\n';

walkOnCopies(
  {
    name: 'ptsd',
    ...{ root, goal, ends: [root, heir], pathSays: /Straight/ },
    minDescendants: 3,
    list: 'PTSD trajectories',
    lines:
      'Polygenic prediction of PTSD trajectories in 9/11 responders\nTrajectories of Posttraumatic Stress in Youths After Natural Disasters\n',
  },
  {
    corpus: () => fieldCorpus(readWorks(folder)),
    async home(empty, env) {
      await runCli(['demo', 'remove'], { home: empty });
      const input = readFileSync(join(folder, 'list.md'), 'utf8') + unclearLine;
      const ingested = await runCli(['ingest', '-', '--citations', '4'], { home: empty, env, input });
      expect(ingested, ingested.stderr).toMatchObject({ code: 0 });
      return empty;
    },
  },
);
