/** From an empty home and one DOI to a tree, a plan and BibTeX: over HTTP, on Neo4j, against the mock server. */
import { expect, inject, it, onTestFinished } from 'vitest';
import { serve } from '../browser/served.ts';
import { madeUpQuote } from '../standin/corpus/made-up-works.ts';
import { cong, deltcheva, jinek, startCas9Field } from '../support/cas9-field.ts';
import { describeCorpus } from '../support/corpus.ts';
import { clearDatabase, connect } from '../support/neo4j-server.ts';
import { runCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

async function emptyServer(): Promise<string> {
  const neo4j = inject('neo4j');
  const driver = connect(neo4j);
  await clearDatabase(driver);
  await driver.close();
  const [home, mock] = [await temporaryFolder(), await startCas9Field()];
  onTestFinished(mock.close);
  const env = {
    ...mock.env,
    STEMMA_OFFLINE: '0',
    STEMMA_STORE: neo4j.url,
    STEMMA_NEO4J_USER: neo4j.user,
    STEMMA_NEO4J_PASSWORD: neo4j.password,
  };
  expect((await runCli(['demo', 'remove'], { home, env })).code).toBe(0);
  const server = await serve(home, { env });
  onTestFinished(server.stop);
  return server.url;
}

describeCorpus('a graph on Neo4j', () => {
  it('starts from one DOI, grows, plans and exports', { timeout: 400_000 }, async () => {
    const url = await emptyServer();
    const text = async (path) => (await fetch(`${url}/api/${path}`)).text();
    const get = async (path) => JSON.parse(await text(path));
    const runJob = async (path, body?) => {
      const sent = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
      const { id } = await (await fetch(`${url}/api/${path}`, { method: 'POST', ...sent })).json();
      await text(`jobs/${id}/events`);
      const job = await get(`jobs/${id}`);
      expect(job).toMatchObject({ status: 'done', problem: null });
      return job.report;
    };
    const tree = () => get(`stemma?id=${jinek}&direction=descendants&limit=500`);
    const planOf = async (doi) =>
      (await get(`plan?of=${doi}`)).stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id));

    await runJob('lists', { name: 'My papers', text: jinek, adds: true });
    const { roots, papers, citations } = await tree();
    expect(roots[0].paper).toMatchObject({
      counts: { citations: 200, references: 48, worldwide: 16_986 },
      addsSource: 'abstract',
    });
    expect(citations.flatMap(({ quote }) => quote ?? [])).toEqual([{ text: madeUpQuote, source: 's2' }]);
    expect(papers.find(({ paper }) => paper.id === 'doi:10.9999/1000').why).toContain(madeUpQuote);

    await runJob(`papers/${encodeURIComponent(jinek)}/expand`);
    await expect.poll(async () => (await tree()).roots[0].paper.counts.citations, { timeout: 30_000 }).toBe(300);
    await runJob(`papers/${encodeURIComponent(cong)}/expand`, { references: true });
    expect(await runJob('update')).toMatchObject({ checked: 1, newPapers: [] });

    expect(await planOf(cong)).toContain(`doi:${jinek}`);
    const plan = await planOf(jinek);
    const bibtex = await text(`export?${new URLSearchParams(plan.map((id) => ['id', id]))}&format=bibtex`);
    expect(bibtex.match(/^@/gm)).toHaveLength(plan.length);
    expect(bibtex).toContain(deltcheva);
  });
});
