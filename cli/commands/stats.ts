/** `stemma stats`: how much the graph holds, and from whom. */
import { configure, type Overrides, openConfiguredEngine, openForQuestions } from '../../app/session.ts';
import { printNumber } from '../../graph/model/print-number.ts';

export async function statsCommand(options: Overrides & { readonly json?: boolean }): Promise<void> {
  const config = configure(options);
  const engine = openConfiguredEngine(config, await openForQuestions(config));
  try {
    const stats = await engine.stats();
    if (options.json === true) {
      process.stdout.write(`${JSON.stringify(stats)}\n`);
      return;
    }
    const rows: [string, string][] = [
      [
        'papers',
        `${printNumber(stats.papers)} (${printNumber(stats.full)} with a record, ${printNumber(stats.stubs)} known from citations)`,
      ],
      ['citations', printNumber(stats.citations)],
      ...Object.entries(stats.sources).map(([name, citations]): [string, string] => [
        `  ${name}`,
        printNumber(citations),
      ]),
      ['lists', printNumber(stats.lists)],
      ['store', stats.store],
      ['version', String(stats.version)],
    ];
    for (const [name, value] of rows) process.stdout.write(`${name.padEnd(12)}${value}\n`);
  } finally {
    await engine.close();
  }
}
