/** Where the papers of a list come from: one shape for subjects, reading lists and answers to questions in words. */

import { citationsWorldwide } from '../../graph/model/coverage.ts';
import { byExport } from '../../graph/model/export-files.ts';
import { summaryInList } from '../../graph/model/summary.ts';
import type {
  Answered,
  Api,
  Cluster,
  ComparedLists,
  ListSummary,
  ListWithEntries,
  MostCitedAnswer,
  Paper,
  SystemsAnswer,
} from '../api/client.ts';
import type { Answer } from '../state/answer.ts';
import { clusterName } from '../state/belonging.ts';
import { mostPapers } from './field.ts';

/** The number of a subject, the id of a reading list, beside another one or alone, the name that the files of an export share, a question in words, what the reader has read, or everything. */
export type ListSource =
  | { readonly subject: number }
  | { readonly readingList: string; readonly beside?: string }
  | { readonly files: string }
  | { readonly words: string }
  | 'read'
  | 'everything';

export interface PaperGroup {
  /** Null where there is one group only. */
  readonly title: string | null;
  readonly papers: readonly { readonly paper: Paper; readonly says: string | null }[];
}

export interface PaperGroups {
  readonly name: string;
  readonly groups: readonly PaperGroup[];
  /** Only where systems were asked for. */
  readonly systems: SystemsAnswer['items'];
  /** The system that was asked about. */
  readonly system: SystemsAnswer['system'];
  /** Ids of the papers that a question in words was about. */
  readonly about: readonly string[];
  readonly cluster?: Cluster;
  readonly opening?: SystemsAnswer['opening'] | undefined;
  /** Only of a reading list. */
  readonly readingList: ListWithEntries | null;
  /** Only of an export: the lists of its files. */
  readonly files?: readonly ListSummary[];
  /** What a study plan can be asked for; only of a subject. */
  readonly topic: string | null;
  /** Papers of a subject that is too large to be listed whole. */
  readonly total?: number | undefined;
}

export type ListAnswer = Answer & PaperGroups;

const nothingElse = { systems: [], system: null, about: [], readingList: null, topic: null } as const;

export async function loadList(api: Api, of: ListSource, abort: AbortSignal): Promise<PaperGroups> {
  if (of === 'everything') {
    const { papers, truncated } = await api.field(mostPapers, abort);
    const all = papers.map(({ paper }) => paper).sort((a, b) => citationsWorldwide(b) - citationsWorldwide(a));
    return { name: 'All papers', groups: [group(all)], ...nothingElse, total: truncated?.total };
  }
  if (of === 'read') {
    const ids = [...(await api.papersRead(abort)).keys()];
    const read = ids.length === 0 ? [] : await api.papers(ids, abort);
    return { name: 'Papers that you have read', groups: [group(read)], ...nothingElse };
  }
  if ('words' in of) return answerGroups(await api.ask(of.words, abort));
  if ('files' in of) {
    const files = byExport(await api.lists(abort)).find(({ title }) => title === of.files)?.lists ?? [];
    const lists = await Promise.all(files.map(({ id }) => api.list(id, abort)));
    return { name: of.files, groups: [group(papersIn(lists))], ...nothingElse, files };
  }
  if ('readingList' in of) {
    const { beside } = of;
    if (beside !== undefined) return besideEachOther(await api.compareLists(of.readingList, beside, abort));
    const readingList = await api.list(of.readingList, abort);
    return { name: readingList.title, groups: [group(papersIn([readingList]))], ...nothingElse, readingList };
  }
  const cluster = (await api.clusters(abort)).find(({ number }) => number === of.subject);
  if (cluster === undefined) return { name: 'This cluster is gone', groups: [], ...nothingElse };
  const named = await api.papers(keyPapersFirst(cluster), abort);
  // Of a large subject, `members` has fewer papers with a record than `recorded` counts.
  const papers = named.filter(({ id, status }) => status === 'full' || cluster.keyPapers.some((key) => key.id === id));
  return {
    name: clusterName(cluster),
    groups: [group(papers)],
    ...nothingElse,
    cluster,
    topic: cluster.terms[0] ?? null,
    total: cluster.recorded,
  };
}

function papersIn(lists: readonly ListWithEntries[]): Paper[] {
  const papers = lists.flatMap(({ items }) => items).flatMap(({ paper, papers: several }) => several ?? paper ?? []);
  return [...new Map(papers.map((paper) => [paper.id, paper])).values()];
}

function besideEachOther({ first, second, shared, onlyFirst, onlySecond, neither }: ComparedLists): PaperGroups {
  const missing = neither.map(({ paper, citedByFirst, citedBySecond }) => {
    return { paper, says: `cited by ${citedByFirst} and ${citedBySecond} of their papers` };
  });
  const groups = [
    group(shared, 'In both'),
    group(onlyFirst, `Only in ${first.title}`),
    group(onlySecond, `Only in ${second.title}`),
    { title: 'In neither, but cited by papers of both', papers: missing },
  ];
  return { name: `${first.title} and ${second.title}`, groups, ...nothingElse };
}

/** Those with a record of their own come first among the members. */
function keyPapersFirst({ keyPapers, members, recorded }: Cluster): string[] {
  return [...new Set([...keyPapers.map(({ id }) => id), ...members.slice(0, recorded)])];
}

function group(papers: readonly Paper[], title: string | null = null): PaperGroup {
  return { title, papers: papers.map((paper) => ({ paper, says: summaryInList(paper) ?? null })) };
}

/** Answers have several shapes; each names its papers in its own way. */
function answerGroups({ question, said, answer }: Answered): PaperGroups {
  const named = {
    name: said.replace(/\?$/, ''),
    ...nothingElse,
    about: ('of' in question && question.of?.papers) || [],
    opening: 'opening' in answer ? answer.opening : undefined,
    topic: question.ask === 'paper' && question.of.kind === 'topic' ? question.of.text : null,
  };
  if ('prerequisites' in answer) {
    const papers = answer.prerequisites.map(({ paper, says }) => ({ paper, says: says === '' ? null : says }));
    return { ...named, groups: [{ title: null, papers }] };
  }
  if ('clusters' in answer) {
    return { ...named, groups: answer.clusters.map((each) => group(each.keyPapers, clusterName(each))) };
  }
  if ('stages' in answer) {
    const groups = answer.stages.map(({ title, papers }) => ({
      title,
      papers: papers.map(({ paper, why }) => ({ paper, says: why })),
    }));
    return { ...named, groups };
  }
  if ('common' in answer) {
    const groups = [group(answer.common, 'What both rest on'), group(answer.buildOnBoth, 'What builds on both')];
    return { ...named, groups };
  }
  if ('system' in answer) return { ...named, groups: [], systems: answer.items, system: answer.system };
  if ('counted' in answer) {
    const papers = answer.items.map(({ paper, citedBy }) => ({ paper, says: `Cited by ${citedBy}` }));
    return { ...named, groups: [{ title: null, papers }] };
  }
  if ('items' in answer) return { ...named, ...itemGroups(answer.items) };
  if ('papers' in answer) {
    const papers = answer.papers.map((each) => ('paper' in each ? each.paper : each));
    return { ...named, groups: [group(papers)] };
  }
  return { ...named, groups: [group([answer])] };
}

type Items = Exclude<
  Extract<Answered['answer'], { readonly items: unknown }>,
  SystemsAnswer | MostCitedAnswer
>['items'];

/** Papers, or authors with their papers. */
function itemGroups(items: Items): Pick<PaperGroups, 'groups'> {
  const groups: PaperGroup[] = [];
  const papers: Paper[] = [];
  for (const item of items) {
    if ('papers' in item) groups.push(group(item.papers, item.name));
    else papers.push(item);
  }
  return { groups: papers.length > 0 ? [group(papers)] : groups };
}
