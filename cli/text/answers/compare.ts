/** Two papers, topics or systems beside each other. */
import { type Comparison, describePaper, onlyBeside, restsOn } from '../../../graph/index.ts';
import { modelNote, summaryInList } from '../../../graph/model/summary.ts';

export function comparisonInWords(answer: Comparison): string {
  const { of, and, says, between, papers, totals, systems, toRead } = answer;
  const parts: readonly (readonly [string, Comparison['common'], number])[] = [
    ['Both rest on', answer.common, totals.common],
    [`Only ${of.text} ${restsOn(of.text)}`, answer.restsOnlyFirst, totals.restsOnlyFirst],
    [`Only ${and.text} ${restsOn(and.text)}`, answer.restsOnlySecond, totals.restsOnlySecond],
    ['Papers that build on both', answer.buildOnBoth, totals.buildOnBoth],
    [`Papers that build on ${of.text}${onlyBeside(and)}`, answer.onlyFirst, totals.onlyFirst],
    [`Papers that build on ${and.text}${onlyBeside(of)}`, answer.onlySecond, totals.onlySecond],
  ];
  const used: readonly (readonly [string, Comparison['systems']['both']])[] = [
    ['Systems built on both', systems.both],
    [`Systems built on ${of.text}${onlyBeside(and)}`, systems.onlyFirst],
    [`Systems built on ${and.text}${onlyBeside(of)}`, systems.onlySecond],
  ];
  return [
    ...(says === '' ? [] : [says, '']),
    ...papers.flatMap((paper) => [
      describePaper(paper),
      ...(paper.adds === undefined ? [] : [`    ${summaryInList(paper)}`]),
    ]),
    ...between.map((step) => (step.takes === null ? step.says : `${step.says}: ${step.takes}`)),
    ...parts.flatMap(([title, found, total]) => {
      const more = total > found.length ? [`  and ${total - found.length} more`] : [];
      return total === 0 ? [] : ['', `${title}:`, ...found.map((paper) => `  ${describePaper(paper)}`), ...more];
    }),
    ...used.flatMap(([title, found]) =>
      found.length === 0 ? [] : ['', `${title}: ${found.map(({ name }) => name).join(', ')}`],
    ),
    '',
    'To read, in this order:',
    ...toRead.flatMap(({ paper, hours, why }) => [`  ${describePaper(paper)}, ${hours} h`, `      ${why}`]),
    ...modelNote([...papers, ...toRead.map(({ paper }) => paper)]).flatMap((note) => ['', note]),
  ].join('\n');
}
