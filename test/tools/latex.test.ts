/** Exports go through pdflatex with BibTeX and with biber, in a document that loads nothing but the font encoding T1. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { transliterated } from '../../graph/export/bibtex-report.ts';
import { exportPapers } from '../../graph/export/export-papers.ts';
import { mathSymbols } from '../../graph/model/tex-math.ts';
import { fieldCorpus, readWorks } from '../standin/corpus/field.ts';
import { startStandin } from '../standin/start-standin.ts';
import { describeCorpus } from '../support/corpus.ts';
import { addDemo, runCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';
import { hardCases } from '../unit/graph/export/hard-cases.ts';
import { readAndExport } from '../unit/graph/export/read-and-export.ts';
import { samplePapers, storedPaper } from '../unit/graph/export/sample-papers.ts';

const tex = String.raw;
const long = { timeout: 600_000 };
const dialects = {
  bibtex: { program: 'bibtex', body: tex`\begin{document}\nocite{*}\bibliographystyle{plain}\bibliography{refs}` },
  biblatex: {
    program: 'biber',
    body: tex`\usepackage{biblatex}\addbibresource{refs.bib}\begin{document}\nocite{*}\printbibliography`,
  },
};

/** @returns the printed entries of classic BibTeX */
async function compile(exportAs) {
  const printed = {};
  for (const [format, { program, body }] of Object.entries(dialects)) {
    const [cwd, bib] = [await temporaryFolder(), await exportAs(format)];
    writeFileSync(join(cwd, 'refs.bib'), bib);
    writeFileSync(
      join(cwd, 'paper.tex'),
      tex`\documentclass{article}\usepackage[T1]{fontenc}\usepackage{lmodern}${body}\end{document}`,
    );
    const pdflatex = ['pdflatex', '-interaction=nonstopmode', '-no-shell-escape'];
    for (const [command, ...options] of [pdflatex, [program], pdflatex]) {
      const { error, status, stdout } = spawnSync(command, [...options, 'paper'], { cwd, encoding: 'utf8' });
      expect({ command, error, status, errors: stdout?.match(/^(?:!|ERROR).*\n.*/gm) }).toEqual({
        command,
        status: 0,
        errors: null,
      });
    }
    printed[format] = readFileSync(join(cwd, 'paper.bbl'), 'utf8')
      .split(/\\(?:bibitem|entry)\{/)
      .slice(1);
    expect(printed[format]).toHaveLength(bib.match(/^@(?!comment)/gm).length);
  }
  return printed.bibtex.map((entry) => entry.replace(/[\s~]+/g, ' '));
}

it('compiles the hard cases, every symbol and every Latin letter', long, async () => {
  const range = (from, to) => Array.from({ length: to - from }, (_, at) => String.fromCharCode(from + at)).join(' ');
  const titles = [
    mathSymbols.map(([, char]) => char).join(' '),
    range(33, 0x250),
    range(0x1e00, 0x1f00),
    range(0x2000, 0x2190),
  ];
  const papers = [...samplePapers, ...titles.map((title, at) => storedPaper({ id: String(at), title }))];
  const printed = await compile((format) => {
    const cases = hardCases.map(([name, text], at) => readAndExport(text, name, format).replace(/\{.*/, `{case${at},`));
    return transliterated([...cases, exportPapers(papers, format)].join('\n'));
  });
  expect(printed.join()).toContain("Dynamo: {Amazon}'s highly available key-value store");
});

it('compiles all of what builds on Paxos', long, async () => {
  const home = await temporaryFolder();
  const run = async (...args) => (await runCli(args, { home })).stdout;
  await addDemo(home);
  const printed = await compile((format) => run('export', '--ask', 'what builds on Paxos', '--format', format));
  const { answer } = JSON.parse(await run('ask', 'what builds on Paxos', '--json'));
  expect(printed).toHaveLength(answer.truncated.total);
  expect(printed.filter((entry) => /\d--\d/.test(entry)).length).toBeGreaterThan(168);
  expect(await run('export', '--list', 'distributed-systems')).toContain('@book{lynch1996distributed,');
  const systems = JSON.parse(await run('export', '--ids', 'Spanner', 'Bigtable', '--format', 'csl-json'));
  expect(systems.map(({ page, DOI }) => [page, DOI])).toEqual([
    ['205-218', undefined],
    ['251-264', undefined],
  ]);
});

describeCorpus('the CRISPR list', (path) => {
  it('compiles with all that it cites', long, async () => {
    const mock = await startStandin({ corpus: fieldCorpus(readWorks(path('fields', 'crispr'))) });
    onTestFinished(() => mock.close());
    const home = await temporaryFolder();
    await runCli(['ingest', path('fields', 'crispr', 'list.md')], { home, env: { ...mock.env, STEMMA_OFFLINE: '0' } });
    const printed = await compile(
      async (format) => (await runCli(['export', '--all', '--format', format], { home })).stdout,
    );
    expect(printed.find((entry) => entry.startsWith('jinek2012programmable}'))).toMatch(
      /\{DNA\} endonuclease.*Science\}, 337.*2012/,
    );
  });
});
