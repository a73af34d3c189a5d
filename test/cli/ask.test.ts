import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { runCli } from '../support/run-cli.ts';
import { smallList } from '../support/small-bibliography.ts';
import { temporaryFolderForAll } from '../support/temporary-store.ts';

describe('stemma ask', () => {
  let home: string;
  beforeAll(async () => {
    home = await temporaryFolderForAll();
    await writeFile(join(home, 'list.md'), smallList);
    await runCli(['ingest', 'list.md'], { home });
  });

  it('answers a question without quotes around it, and first says how it was understood', async () => {
    const { code, stdout } = await runCli(['ask', 'what', 'builds', 'on', 'paxos?'], { home });
    expect(code).toBe(0);
    expect(stdout.split('\n').slice(0, 2)).toEqual(['What builds on Paxos?', '']);
    expect(stdout).toMatch(/2014 {2}Raft: .* Paxos/);
  });

  it('prints the command for an export, which takes the same words and their format', async () => {
    const words = 'what builds on paxos, as RIS';
    const { stderr } = await runCli(['ask', words], { home });
    expect(stderr).toMatch(/stemma export --ask ["']what builds on paxos, as RIS["']/);
    expect((await runCli(['export', '--ask', words], { home })).stdout).toMatch(
      /^TY {2}- [\s\S]*Understandable Consensus/,
    );
    expect(JSON.parse((await runCli(['ask', '--json', 'BibTeX for Raft'], { home })).stdout).export).toBe('bibtex');
  });

  it('gives the typed question and the answer as JSON', async () => {
    const { code, stdout } = await runCli(['ask', '--json', 'papers like Raft'], { home });
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      question: { ask: 'similar', of: { text: 'Raft' } },
      said: 'Which papers are like Raft?',
      answer: { root: { shortName: 'Raft' } },
    });
  });

  it('fails with questions to ask instead when it does not understand', async () => {
    const { code, stdout, stderr } = await runCli(['ask', 'is raft fast'], { home });
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toContain('\n  What builds on Raft?\n');
    expect(stderr).toMatch(/\nPapers with these words:\n {2}In Search of an Understandable/);
    const asJson = await runCli(['ask', 'is raft fast', '--json'], { home });
    expect(asJson.code).toBe(1);
    expect(JSON.parse(asJson.stdout)).toHaveProperty('nearest');
  });
});
