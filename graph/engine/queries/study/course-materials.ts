/** Reads what a list offers a learner beside its papers: where to start, talks and articles. */
import type { Material } from '../../../answers/study.ts';
import type { EntryKind } from '../../../model/reading-list.ts';
import { shorten } from '../../../model/shorten.ts';
import type { ListLine } from '../../../store/graph-store.ts';

/** Estimates, since lists give no lengths. Books, courses and tools are no single sitting. */
const hoursOfKind: Partial<Record<EntryKind, number>> = {
  blog: 0.5,
  other: 0.5,
  video: 1,
  talk: 1,
  paper: 2,
  survey: 2,
  report: 2,
};
const maxTextLength = 100;
const startHeading =
  /\b(?:boot ?camp|getting started|start here|where to start|beginners?|basics|primers?|prerequisites|101)\b|^\P{L}*(?:introduct|intro\b|fundamentals|foundation(?:s|al)|background\P{L}*$)/iu;
const startAdvice =
  /\b(?:start (?:here|with this)|read (?:this|it) first|(?:place to start|starting point)|for beginners)\b/i;

/** Returns the entries of the first section for beginners, and those that the curator says to start with. */
export function startEntries(entries: readonly ListLine[]): ListLine[] {
  const headings = [...new Set(entries.flatMap(({ section }) => section))];
  const start = headings.find(
    (heading) => startHeading.test(heading) && entries.some(({ section }) => !section.includes(heading)),
  );
  return entries.filter(
    ({ section, prose }) => (start !== undefined && section.includes(start)) || startAdvice.test(prose ?? ''),
  );
}

/** Returns the entries that are no papers of the graph but can be read or watched. Those nested under a paper are its companions. */
export function materialsOf(entries: readonly ListLine[], start: readonly ListLine[]): Map<ListLine, Material> {
  const withPapers = new Set(entries.filter(({ papers }) => papers.length > 0).map(({ key }) => key));
  const urls = new Set<string>();
  const materials = new Map<ListLine, Material>();
  for (const entry of entries) {
    const { key, parent = key, kind, links, text } = entry;
    const link = links.find(({ url }) => /^https?:\/\//i.test(url));
    const hours = kind === 'other' && !start.includes(entry) ? undefined : hoursOfKind[kind];
    if (
      withPapers.has(key) ||
      withPapers.has(parent) ||
      link === undefined ||
      hours === undefined ||
      urls.has(link.url)
    )
      continue;
    urls.add(link.url);
    // A link of one word says "video" or "pdf".
    materials.set(entry, {
      text: shorten(/\s/.test(link.text) ? link.text : text, maxTextLength),
      url: link.url,
      kind,
      hours,
    });
  }
  return materials;
}

/** Takes materials in their order while they fit into the hours. */
export function materialsWithin(
  materials: ReadonlyMap<ListLine, Material>,
  entries: readonly ListLine[],
  hours: number,
): [ListLine, Material][] {
  let left = hours;
  return entries.flatMap((entry) => {
    const material = materials.get(entry);
    if (material === undefined || material.hours > left) return [];
    left -= material.hours;
    return [[entry, material]];
  });
}
