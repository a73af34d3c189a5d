/** The groups of a comparison in words, and what the picture shows of each. Pure. */
import { pictureLabels } from '../../../graph/layout/picture-labels.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { onlyBeside, restsOn } from '../../../graph/model/reasons-in-words.ts';
import type { Comparison, Paper } from '../../api/client.ts';
import type { CompareGroup } from '../../layouts/compare-layout.ts';
import type { Part } from '../../questions/compare.ts';
import { noteBeside } from '../../state/paper-words.ts';

export type SystemInUse = Comparison['systems']['both'][number];

const systemsOf = { onlyFirst: 'onlyFirst', buildOnBoth: 'both', onlySecond: 'onlySecond' } as const;
const mostItems = 6;
const mostSystems = 3;

export function partTitle({ of, and }: Pick<Comparison, 'of' | 'and'>, part: Part): string {
  const titles: Readonly<Record<Part, string>> = {
    restsOnlyFirst: `Only ${of.text} ${restsOn(of.text)}`,
    common: 'Both rest on',
    restsOnlySecond: `Only ${and.text} ${restsOn(and.text)}`,
    onlyFirst: `Builds on ${of.text}${onlyBeside(and)}`,
    buildOnBoth: 'Builds on both',
    onlySecond: `Builds on ${and.text}${onlyBeside(of)}`,
  };
  return titles[part];
}

/** "80 papers, 5 systems" */
export function partTotal(answer: Comparison, part: Part): string {
  const papers = answer.totals[part];
  const systems = systemsIn(answer, part).length;
  return [papers > 0 || systems === 0 ? counted(papers, 'paper') : '', systems > 0 ? counted(systems, 'system') : '']
    .filter((each) => each !== '')
    .join(', ');
}

export function systemsIn({ systems }: Pick<Comparison, 'systems'>, part: Part): readonly SystemInUse[] {
  return part in systemsOf ? systems[systemsOf[part as keyof typeof systemsOf]] : [];
}

/** The best known papers and some systems, by year. */
export function partGroup(answer: Comparison, part: Part): CompareGroup {
  const papers = answer[part];
  const shown = new Set(papers.map(({ id }) => id));
  const systems = systemsIn(answer, part).filter(({ paper }) => paper === undefined || !shown.has(paper));
  const someSystems = systems.slice(0, Math.max(mostSystems, mostItems - papers.length));
  const somePapers = papers.slice(0, mostItems - someSystems.length);
  const items = [...papersAsItems(somePapers), ...someSystems.map(systemAsItem)];
  return {
    title: partTitle(answer, part),
    total: partTotal(answer, part),
    items: items.sort((a, b) => (a.year ?? 9999) - (b.year ?? 9999)),
  };
}

/** What the newer one makes of the older: "Spark extends MapReduce: its model …"; empty when neither cites the other. */
export function partingOf({ between }: Pick<Comparison, 'between'>): string {
  const step = between.find(({ takes }) => takes !== null) ?? between[0];
  if (step === undefined) return '';
  return step.takes === null ? step.says : `${step.says}: ${step.takes}`;
}

function papersAsItems(papers: readonly Paper[]) {
  const labels = pictureLabels(papers);
  return papers.map((paper) => {
    const [{ id, year }, name] = [paper, labels.get(paper.id)!];
    // A short name says what the paper is; an author and a year do not.
    const note = paper.shortName === undefined ? noteBeside(paper, name) : String(year ?? '');
    return { id, name, note, year, paper: id, isSystem: false };
  });
}

function systemAsItem({ id, name, year, paper }: SystemInUse) {
  return { id, name, note: String(year ?? ''), year, paper: paper ?? null, isSystem: true };
}
