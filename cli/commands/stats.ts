import { printNumber } from '../../graph/model/print-number.ts';
import { type AskingOptions, withEngine } from '../run/asking.ts';
import { printResult } from '../run/output.ts';

export async function statsCommand(options: AskingOptions): Promise<void> {
  const stats = await withEngine(options, (engine) => engine.stats());
  const [papers, full, stubs] = [stats.papers, stats.full, stats.stubs].map(printNumber);
  const row = (name: string, value: string): string => `${name.padEnd(12)}${value}`;
  const rows = [
    row('papers', `${papers} (${full} with a record, ${stubs} known from citations)`),
    row('citations', printNumber(stats.citations)),
    ...Object.entries(stats.sources).map(([name, citations]) => row(`  ${name}`, printNumber(citations))),
    row('lists', printNumber(stats.lists)),
    row('store', stats.store),
    row('version', String(stats.version)),
  ];
  printResult(options, stats, rows.join('\n'));
}
