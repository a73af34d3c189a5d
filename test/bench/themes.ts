/** `npm run bench:themes`: how good the names of trees' themes are, by model-made labels and beside a trivial baseline. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { openEngine, openStore } from '../../graph/index.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import { distinctWords } from '../../graph/model/words.ts';
import { CpuTimes, mean } from './answers/figures.ts';
import { corpusFolder } from './data/corpus-path.ts';
import { ingestField } from './foundations/fields.ts';

const usage = `usage: npm run bench:themes -- [--files FOLDER] [--homes FOLDER] [--titles]
  --files   has a folder of exports for each field; default: what npm run corpus -- foundations fetches
  --homes   where the fields are ingested and kept (.cache/foundations); other fields are measured if their home is there
  --titles  print every theme with titles of its papers; by default only those whose name has no label yet
Add the labels to test/bench/themes/trees.jsonl. Tune on the set "tuning" only. NODE_DEBUG=stemma-names prints the candidates.`;

const labels = ['good', 'weak', 'wrong'] as const;

interface Tree extends Record<(typeof labels)[number], readonly string[]> {
  readonly set: 'tuning' | 'test';
  readonly field: string;
  readonly root: string;
  readonly paper: string;
}

/** The first papers of a theme, which a reader sees, and as many from its rest. */
const shownTitles = 5;

const { values } = parseArgs({
  options: {
    files: { type: 'string', default: join(corpusFolder, 'foundations') },
    homes: { type: 'string', default: '.cache/foundations' },
    titles: { type: 'boolean', default: false },
  },
});
const lines = readFileSync('test/bench/themes/trees.jsonl', 'utf8').trim().split('\n');
const trees = lines.map((line) => JSON.parse(line) as Tree);
const cpu = new CpuTimes();
const themes: { set: string; label: string; inTitles: number; baseline: number; size: number }[] = [];
const treeSizes = { tuning: 0, test: 0 };

for (const [field, own] of groupBy(trees, (tree) => tree.field)) {
  const [files, home] = [join(values.files, field), join(values.homes, field)];
  if (!existsSync(join(home, 'stemma.db'))) {
    if (!existsSync(files)) continue;
    ingestField(files, home);
  }
  const engine = openEngine({ store: await openStore(join(home, 'stemma.db')) });
  await engine.warmUp();
  for (const tree of own) {
    const answer = await cpu.measureAsync(() =>
      engine.stemma({ ids: [tree.root], direction: 'descendants', limit: 400 }),
    );
    const titleOf = new Map(answer.papers.map(({ paper }) => [paper.id, paper.title]));
    treeSizes[tree.set] += titleOf.size;
    for (const { name, papers } of answer.themes) {
      const titles = papers.map((id) => titleOf.get(id)!);
      const label = labels.find((each) => tree[each].includes(name)) ?? 'unlabelled';
      const [inTitles, baseline] = [shareWith(name, titles), shareWith(name, [...titleOf.values()])];
      themes.push({ set: tree.set, label, inTitles, baseline, size: titles.length });
      if (values.titles || label === 'unlabelled')
        console.log([`${tree.paper}: ${name}`, ...sample(titles)].join('\n  '));
    }
  }
  await engine.close();
}

if (themes.length === 0) {
  console.error(`There is nothing to measure on.\n${usage}`);
  process.exit(2);
}
const percent = (share: number): number => Math.round(100 * share);
console.table(
  [...groupBy(themes, ({ set }) => set)].map(([set, own]) => ({
    set,
    themes: own.length,
    ...Object.fromEntries(
      [...labels, 'unlabelled'].map((name) => [name, own.filter(({ label }) => label === name).length]),
    ),
    '% of titles with the name': percent(mean(own.map(({ inTitles }) => inTitles))),
    'in any group of the tree': percent(mean(own.map(({ baseline }) => baseline))),
    '% of papers in a theme': percent(own.reduce((sum, { size }) => sum + size, 0) / treeSizes[set as Tree['set']]),
  })),
);
console.log(`CPU time of a tree: ${Math.round(cpu.quantile(0.5))} ms (median).`);

function shareWith(name: string, titles: readonly string[]): number {
  const words = distinctWords(name);
  return mean(titles.map((title) => Number(words.every((word) => distinctWords(title).includes(word)))));
}

function sample(titles: readonly string[]): string[] {
  const step = Math.ceil((titles.length - shownTitles) / shownTitles);
  return titles.filter((_, at) => at < shownTitles || (at + 1 - shownTitles) % step === 0);
}
