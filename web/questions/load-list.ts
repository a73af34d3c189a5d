/** Where the papers of a list come from: one shape for subjects, reading lists and answers to questions in words. */

import { citationsWorldwide } from '../../graph/model/coverage.ts';
import { byExport } from '../../graph/model/export-files.ts';
import { summaryInList } from '../../graph/model/summary.ts';
import type {
  Answered,
  Api,
  Ask,
  Cluster,
  ComparedLists,
  ListSummary,
  ListWithEntries,
  Paper,
  SystemsAnswer,
} from '../api/client.ts';
import type { Answer } from '../state/answer.ts';
import { clusterName } from '../state/belonging.ts';
import { papersIn } from '../state/paper-words.ts';
import { mostPapers } from './field.ts';

/** `subject` is the number of a cluster, `files` the name that the files of an export share, and `words` a question. */
export type ListSource =
  | { readonly subject: number }
  | { readonly readingList: string; readonly beside?: string }
  | { readonly files: string }
  | { readonly words: string }
  | { readonly search: string }
  /** The name of a collection; empty for all of them. */
  | { readonly saved: string }
  | 'notes'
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
  readonly subject?: SystemsAnswer['of'] | undefined;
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

/** The server gives no more. */
const maxSearchHits = 100;
const nothingElse = { systems: [], system: null, about: [], readingList: null, topic: null } as const;

export async function loadList(api: Api, of: ListSource, abort: AbortSignal): Promise<PaperGroups> {
  if (of === 'everything') {
    const { papers, truncated } = await api.field(mostPapers, abort);
    const all = papers.map(({ paper }) => paper).sort((a, b) => citationsWorldwide(b) - citationsWorldwide(a));
    return { name: 'All papers', groups: [group(all)], ...nothingElse, total: truncated?.total };
  }
  const papersOf = async (ids: readonly string[]) => (ids.length === 0 ? [] : api.papers(ids, abort));
  if (of === 'read') {
    const read = await papersOf([...(await api.papersRead(abort)).keys()]);
    return { name: 'Papers that you have read', groups: [group(read)], ...nothingElse };
  }
  if (of === 'notes') {
    const notes = new Map((await api.notes()).map(({ id, text }) => [id, text]));
    // A note outlasts its paper, and one missing id fails the whole request.
    const each = async () => (await Promise.all([...notes.keys()].map((id) => papersOf([id]).catch(() => [])))).flat();
    const noted = await papersOf([...notes.keys()]).catch(each);
    const papers = noted.map((paper) => ({ paper, says: notes.get(paper.id) ?? null }));
    return { name: 'Papers with a note', groups: [{ title: null, papers }], ...nothingElse };
  }
  if ('saved' in of) {
    const chosen = (await api.collections()).filter(({ name }) => of.saved === '' || name === of.saved);
    const groups = chosen.map(async ({ name, papers }) => group(await papersOf(papers), of.saved === '' ? name : null));
    return { name: of.saved || 'Saved papers', groups: await Promise.all(groups), ...nothingElse };
  }
  if ('search' in of) {
    const hits = await api.search(of.search, maxSearchHits, abort);
    return { name: `Search for “${of.search}”`, groups: [group(hits)], ...nothingElse };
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

type Shown = Pick<PaperGroups, 'groups'> & Partial<PaperGroups>;

const oneGroup = (papers: PaperGroup['papers']): Shown => ({ groups: [{ title: null, papers }] });
const items = ({ papers }: { readonly papers: readonly { readonly paper: Paper }[] }): Shown => ({
  groups: [group(papers.map(({ paper }) => paper))],
});
const systems = ({ items, system }: SystemsAnswer): Shown => ({ groups: [], systems: items, system });

/** The answer to each kind of question as a list. */
const shownAs: { readonly [A in Ask]: (answer: Answered<A>['answer']) => Shown } = {
  descendants: items,
  ancestors: items,
  similar: items,
  systems,
  path: ({ papers }) => ({ groups: [group(papers)] }),
  story: ({ papers }) => ({ groups: [group(papers)] }),
  prerequisites: ({ prerequisites }) =>
    oneGroup(prerequisites.map(({ paper, says }) => ({ paper, says: says || null }))),
  'most-cited': ({ items }) => oneGroup(items.map(({ paper, citedBy }) => ({ paper, says: `Cited by ${citedBy}` }))),
  authors: ({ items }) => ({ groups: items.map(({ papers, name }) => group(papers, name)) }),
  subjects: ({ clusters }) => ({ groups: clusters.map((each) => group(each.keyPapers, clusterName(each))) }),
  compare: ({ common, buildOnBoth }) => ({
    groups: [group(common, 'What both rest on'), group(buildOnBoth, 'What builds on both')],
  }),
  plan: ({ stages }) => ({
    groups: stages.map(({ title, papers }) => ({
      title,
      papers: papers.map(({ paper, why }) => ({ paper, says: why })),
    })),
  }),
  // Its subject is a system, one paper or several.
  paper: (answer) => {
    if ('system' in answer) return systems(answer);
    const papers = 'items' in answer ? answer.items : [answer];
    return { groups: papers.length === 0 ? [] : [group(papers)] };
  },
};

function answerGroups<A extends Ask>({ question, said, answer }: Answered<A>): PaperGroups {
  return {
    name: said.replace(/\?$/, ''),
    ...nothingElse,
    subject: question.of,
    about: question.of?.papers ?? [],
    opening: (answer as Pick<PaperGroups, 'opening'>).opening,
    topic: question.ask === 'paper' && question.of?.kind === 'topic' ? question.of.text : null,
    ...shownAs[question.ask as A](answer),
  };
}
