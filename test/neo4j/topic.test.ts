/** From a question about an unknown topic to its plan and BibTeX: over HTTP, on Neo4j, against the mock server. */
import { expect, inject, it, onTestFinished } from 'vitest';
import { serve } from '../browser/served.ts';
import { buildCorpus } from '../standin/corpus/corpus.ts';
import { transport } from '../standin/corpus/made-up-topic.ts';
import { startStandin } from '../standin/start-standin.ts';
import { clearDatabase, connect } from '../support/neo4j-server.ts';
import { runCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

it('fetches a topic into a workspace on Neo4j, plans it and exports it', { timeout: 400_000 }, async () => {
  const neo4j = inject('neo4j');
  const driver = connect(neo4j);
  onTestFinished(() => driver.close());
  await clearDatabase(driver);
  const home = await temporaryFolder();
  const mock = await startStandin({ corpus: buildCorpus(transport), holes: false, crowding: 0 });
  onTestFinished(mock.close);
  const env = {
    ...mock.env,
    STEMMA_OFFLINE: '0',
    STEMMA_NEO4J_USER: neo4j.user,
    STEMMA_NEO4J_PASSWORD: neo4j.password,
  };
  expect((await runCli(['demo', 'remove'], { home, env })).code).toBe(0);
  expect((await runCli(['workspaces', 'create', 'transport', '--store', neo4j.url], { home, env })).code).toBe(0);
  const server = await serve(home, { env });
  onTestFinished(server.stop);
  const api = `${server.url}/w/transport/api`;
  const text = async (path: string) => (await fetch(`${api}/${path}`)).text();
  const get = async (path: string) => JSON.parse(await text(path));

  const question = 'ask?q=study plan for optimal transport';
  const { code, topic } = await get(question);
  expect([code, topic, mock.log]).toEqual(['not-understood', 'optimal transport', []]);
  const body = JSON.stringify({ name: topic, text: `topic: ${topic}` });
  const posted = await fetch(`${api}/lists`, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
  const { id } = await posted.json();
  await text(`jobs/${id}/events`);
  expect(await get(`jobs/${id}`)).toMatchObject({ status: 'done', problem: null });

  const { answer } = await get(question);
  expect(answer.goal.kind).toBe('topic');
  const planned = answer.stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id));
  expect(planned).toContain(`doi:${transport[0]!.doi}`);
  expect(await text('plan?of=optimal transport&format=bibtex')).toContain(transport[0]!.doi);
  const { records } = await driver.executeQuery('MATCH (p:Paper) RETURN count(p) AS papers');
  expect(Number(records[0]!.get('papers'))).toBe(55);
});
