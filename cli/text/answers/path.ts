/** Chains of citations, each step with what it took from the one before. */
import { describePaper, labelOf, labelsOf, type MainPathAnswer, type PathsAnswer } from '../../../graph/index.ts';
import { printNumber } from '../../../graph/model/print-number.ts';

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

export function mainPathInWords({ main, routes, papers, citations, collection }: MainPathAnswer): string {
  if (main.length < 2) return 'No chain of citations joins these papers.';
  const byId = new Map(papers.map((paper) => [paper.id, paper]));
  const labels = labelsOf(papers);
  const chain = main.flatMap((id, at) => {
    const takes = citations.find(({ citing, cited }) => citing === id && cited === main[at - 1])?.takes;
    return [
      `${at === 0 ? '' : '  → '}${describePaper(byId.get(id)!)}`,
      ...(takes === undefined ? [] : [`      ${takes}`]),
    ];
  });
  const detours = routes.map((route) => route.papers.filter((id) => !main.includes(id)).map((id) => labels.get(id)));
  const beside = new Set(detours.filter((names) => names.length > 0).map((names) => `  ${names.join(' → ')}`));
  const heading = `The main path through ${printNumber(collection.papers)} papers:`;
  return [heading, '', ...chain, ...(beside.size === 0 ? [] : ['', 'Key routes also lead through:', ...beside])].join(
    '\n',
  );
}
