/** Plans on OpenAlex's real records around the Cas9 paper, served by the mock server. */
import { expect, it, onTestFinished } from 'vitest';
import { cong, deltcheva, jinek, startCas9Field } from '../support/cas9-field.ts';
import { describeCorpus } from '../support/corpus.ts';
import { runCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../unit/graph/engine/small-graph.ts';

const gasiunas = '10.1073/pnas.1208507109';

describeCorpus('plans from metadata alone', (path) => {
  it.each([
    ['the Cas9 paper', jinek, { [jinek]: [deltcheva] }],
    ['Cong 2013', cong, { [cong]: [jinek] }],
    [
      'a list',
      path('fields', 'crispr', 'list.md'),
      { [jinek]: [deltcheva], [cong]: [jinek], Cas9: [jinek, gasiunas, cong] },
    ],
  ])('have the sources and landmarks in a graph grown from %s', async (_, input, plans) => {
    const mock = await startCas9Field();
    onTestFinished(() => mock.close());
    const home = await temporaryFolder();
    await runCli(['ingest', input, '--sources', 'openalex'], { home, env: { ...mock.env, STEMMA_OFFLINE: '0' } });
    for (const [goal, wanted] of Object.entries(plans)) {
      const { stages } = JSON.parse((await runCli(['plan', goal, '--json'], { home })).stdout);
      const dois = stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.identifiers.doi));
      expect(dois, goal).toEqual(expect.arrayContaining(wanted));
    }
  });
});
