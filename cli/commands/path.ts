/** `stemma path`: how one paper led to another, each step with what it took from the one before. */
import { describePaper, labelOf, type PathsAnswer, StemmaError } from '../../graph/index.ts';
import { type AskingOptions, printAnswer, subjectNamed } from '../run/asking.ts';

export async function pathCommand(
  names: readonly [string, string],
  options: AskingOptions & { readonly limit: string },
): Promise<void> {
  if (!/^[1-9]\d?$/.test(options.limit)) {
    throw new StemmaError('wrong-use', `--limit wants a whole number from 1 to 99, not "${options.limit}".`);
  }
  await printAnswer(
    options,
    async (engine) => {
      const [from, to] = [await subjectNamed(engine, names[0]), await subjectNamed(engine, names[1])];
      return engine.paths({ from: from.papers[0]!, to: to.papers[0]!, limit: Number(options.limit) });
    },
    pathsInWords,
  );
}

export function pathsInWords({ from, to, direction, isDirect, paths, steps, papers }: PathsAnswer): string {
  if (direction === null) return `No chain of citations joins ${describePaper(from)} and ${describePaper(to)}.`;
  const byId = new Map(papers.map((paper) => [paper.id, paper]));
  const reasons = new Map(
    steps.map(({ citing, cited, says, takes }) => [`${citing} ${cited}`, takes === null ? says : `${says}: ${takes}`]),
  );
  const chains = paths.map((path) =>
    (direction === 'newer' ? path : [...path].reverse())
      .map((id, at, chain) => {
        const reason = reasons.get(`${id} ${chain[at - 1]}`);
        return `${at === 0 ? '' : '  → '}${describePaper(byId.get(id)!)}${reason === undefined ? '' : `\n      ${reason}`}`;
      })
      .join('\n'),
  );
  const [older, newer] = direction === 'newer' ? [from, to] : [to, from];
  const note = isDirect ? [] : [`${labelOf(newer)} does not cite ${labelOf(older)} itself.`];
  return [...chains, ...note].join('\n\n');
}
