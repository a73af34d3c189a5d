/**
 * The page's one store: what is asked (`state`), what the server answered (`shown`), and the actions that panels and
 * pictures call. It knows neither of them; both read its signals.
 */
import { computed, effect, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { messageOf } from '../../graph/model/errors.ts';
import type {
  Api,
  Cluster,
  Demo,
  Leans,
  ListSummary,
  Paper,
  PaperDetails,
  SaidQuestion,
  Stats,
} from '../api/client.ts';
import type { PapersRead } from '../api/papers-read.ts';
import { ApiError } from '../api/request.ts';
import { type Kinds, kindOf, parseAddress, printAddress, type ViewState } from './address.ts';
import { clusterOfPapers } from './belonging.ts';
import { createLoader, type Loadable } from './loadable.ts';
import type { Example, Offer, Question, Shown } from './question.ts';
import { createSaved, type Saved } from './saved.ts';
import { isSystemId, paperIds, systemDetails } from './system-id.ts';

export interface Explorer {
  readonly api: Api;
  readonly state: ReadonlySignal<ViewState>;
  /** The question that was answered last, with its answer; null until the first. It stays while the next one is asked. */
  readonly shown: ReadonlySignal<Shown | null>;
  /** How it stands with the question that was asked last. */
  readonly status: ReadonlySignal<Pick<Loadable<unknown>, 'status' | 'error'>>;
  /** The shown question in words. */
  readonly title: ReadonlySignal<string>;
  /** Whether the shown answer is a wide list or a picture; null if it can only be a picture. */
  readonly shownAs: ReadonlySignal<'list' | 'picture' | null>;
  /** The papers of the shown answer. */
  readonly papers: ReadonlySignal<readonly Paper[]>;
  readonly selection: ReadonlySignal<ReadonlySet<string>>;
  readonly saved: Saved;
  /** The id of the paper in the pane: the open one, or else the first unread one of a wide list. */
  readonly inPane: ReadonlySignal<string | null>;
  /** Set when a paper is opened. The pane takes the focus and resets it. */
  readonly wantsPane: Signal<boolean>;
  /** The paper in the pane. */
  readonly paper: ReadonlySignal<Loadable<PaperDetails>>;
  /** What the open paper leans on most, and what leans most on it. */
  readonly leans: ReadonlySignal<Leans | null>;
  /** The ids of these papers: the pane names them, the map draws lines to them. Null while they are not known. */
  readonly named: ReadonlySignal<ReadonlySet<string> | null>;
  /** The clusters of the whole graph. */
  readonly clusters: ReadonlySignal<readonly Cluster[]>;
  /** Whether the clusters have arrived, or their request has failed. */
  readonly clustersSettled: ReadonlySignal<boolean>;
  /** The number of each paper's cluster. */
  readonly clusterOf: ReadonlySignal<ReadonlyMap<string, number>>;
  /** The reading lists, without their lines. */
  readonly lists: ReadonlySignal<readonly ListSummary[]>;
  /** Null until the server has answered. */
  readonly demo: ReadonlySignal<Demo | null>;
  readonly isOnlyDemo: ReadonlySignal<boolean>;
  readonly stats: ReadonlySignal<Stats | null>;
  /** The papers that the reader has read, with the dates. */
  readonly papersRead: ReadonlySignal<PapersRead>;
  readonly hovered: ReadonlySignal<string | null>;
  /** Papers that have a ring in the picture beside the selected ones: those that are being added and are there already. */
  readonly ringed: ReadonlySignal<readonly string[]>;
  /** The text with which adding papers begins; null while no papers are added. */
  readonly adding: ReadonlySignal<string | null>;
  /** The reading list whose open lines are settled in the same place; null: none. */
  readonly settling: ReadonlySignal<string | null>;
  /** The parts of the request in words that is being answered, the answered one first; null for other questions. */
  readonly request: ReadonlySignal<readonly SaidQuestion[] | null>;
  /** The line that is read out to those who do not see the picture. */
  readonly announcement: ReadonlySignal<string>;
  /** What can be asked about a paper, by all kinds of questions. */
  offers(paper: Paper): readonly Offer[];
  /** Questions to try on a field. @param papers those that stand for it, the most cited first */
  examples(papers: readonly Paper[], abort: AbortSignal): Promise<readonly Example[]>;
  /** The address of the answer to what the server understood, in any workspace. */
  addressOf(asked: SaidQuestion): string;
  /** The URL of a question, and the question of a URL. */
  urlOf(question: Question): string;
  questionAt(url: string): Question;
  readonly actions: Actions;
}

export interface Actions {
  /** Asks the first question again: the whole field. */
  goHome(): void;
  /** Asks a question; closes the open paper. */
  ask<Q extends Question>(question: Q): void;
  /** Asks what the server understood; a question about one paper alone opens it. @param others the other parts of a request */
  askSaid(asked: SaidQuestion, others?: readonly SaidQuestion[]): void;
  show(as: 'list' | 'picture'): void;
  /** Opens a paper in the pane, which takes the focus. List and picture stay as they are. */
  openPaper(id: string): void;
  /** Shows a row's paper in the pane. The focus stays in the list, and Back does not revisit every row. */
  followRow(id: string): void;
  /** Opens a paper that was named, and closes the form that adds papers. */
  findPaper(id: string): void;
  closePaper(): void;
  select(ids: readonly string[]): void;
  toggleSelected(id: string): void;
  /** Adds papers to the selection; by default all of the answer. */
  addSelected(ids?: readonly string[]): void;
  markRead(id: string, isRead: boolean): void;
  hover(id: string | null): void;
  ring(ids: readonly string[]): void;
  /** Opens what adds papers, beginning with a text: a title, identifiers, a list. */
  openAdding(text?: string): void;
  /** Opens the same with the open lines of a reading list, by its id. */
  openSettling(list: string): void;
  closeAdding(): void;
  announce(text: string): void;
  /** Asks everything again: after a failure, or when the graph has changed. */
  refresh(): void;
  /** Asks only for the answer again. */
  reloadAnswer(): void;
}

/** What the explorer needs of a browser's window. */
export interface AddressBar {
  read(): string;
  push(address: string): void;
  replace(address: string): void;
  /** `isNew`: the URL was typed or followed, not reached by Back or Forward. */
  onChange(listener: (isNew: boolean) => void): void;
}

/** Papers each way that stand beside an open one. */
const leansNamed = 3;

export function createExplorer(api: Api, kinds: Kinds, addressBar: AddressBar): Explorer {
  const state = signal(parseAddress(kinds, addressBar.read()));
  addressBar.onChange((isNew) => {
    const next = parseAddress(kinds, addressBar.read());
    adjust(isNew ? next : { ...next, selected: state.peek().selected });
  });
  const saved = createSaved();
  const wantsPane = signal(state.peek().paper !== null);
  const papersRead = signal<PapersRead>(new Map());
  const hovered = signal<string | null>(null);
  const ringed = signal<readonly string[]>([]);
  const adding = signal<string | null>(null);
  const settling = signal<string | null>(null);
  const request = signal<{ readonly parts: readonly SaidQuestion[]; readonly question: Question } | null>(null);
  const announcement = signal('');
  const loaders = {
    shown: createLoader<Shown>(),
    paper: createLoader<PaperDetails>(),
    leans: createLoader<Leans>(),
    clusters: createLoader<readonly Cluster[]>(),
    contents: createLoader<Awaited<ReturnType<Api['contents']>>>(),
    stats: createLoader<Stats>(),
  };
  const home = parseAddress(kinds, '/').question;
  const question = computed(() => state.value.question);
  const shown = computed(() => loaders.shown.state.value.value);
  const papers = computed(() => (shown.value === null ? [] : shownKind().papers(shown.value.answer)));
  const shownKind = () => kindOf(kinds, shown.value!.question.ask);
  const shownAs = computed(() => {
    const usual = shown.value === null ? undefined : shownKind().opensAs?.(shown.value.answer);
    if (usual === undefined) return null;
    // The form that adds papers takes the list's place, beside the picture.
    return adding.value === null ? (state.value.show ?? usual) : 'picture';
  });
  const firstUnread = computed(() => papers.value.find(({ id }) => !papersRead.peek().has(id)) ?? papers.value[0]);
  const inPane = computed(() => state.value.paper ?? (shownAs.value === 'list' ? firstUnread.value?.id : null) ?? null);
  const selected = computed(() => state.value.selected);
  const urlOf = (asked: Question) => printAddress(kinds, { question: asked, paper: null, selected: [] });

  function loadGraph(force = false) {
    loaders.stats.load('', (abort) => api.stats(abort), force);
    loaders.clusters.load('', (abort) => api.clusters(abort), force);
    loaders.contents.load('', (abort) => api.contents(abort), force);
    void keepRead(api.papersRead());
    void saved.load();
  }
  async function keepRead(answer: Promise<PapersRead>) {
    try {
      papersRead.value = await answer;
    } catch (error) {
      announcement.value = messageOf(error);
    }
  }
  function loadAnswer(force = false) {
    const asked = question.value;
    const load = async (abort: AbortSignal) => {
      const answer = await kindOf(kinds, asked.ask).load(api, asked, abort);
      return { question: asked, answer };
    };
    loaders.shown.load(urlOf(asked), load, force);
  }
  async function loadDetails(id: string, abort: AbortSignal): Promise<PaperDetails> {
    if (!isSystemId(id)) return api.paper(id, abort);
    const system = papers.peek().find((each) => each.id === id);
    if (system === undefined) throw new ApiError('not-found', 'This system is not part of the answer.');
    return systemDetails(system);
  }
  function loadPaper(force = false) {
    const id = inPane.value;
    if (id === null) {
      loaders.paper.clear();
      loaders.leans.clear();
    } else {
      loaders.paper.load(id, (abort) => loadDetails(id, abort), force);
      if (isSystemId(id)) loaders.leans.clear();
      else loaders.leans.load(id, (abort) => api.leans(id, leansNamed, abort), force);
    }
  }
  // The answer first: a browser sends few requests at once.
  effect(() => loadAnswer());
  loadGraph();
  effect(() => loadPaper());
  effect(() => {
    const { status, value } = loaders.paper.state.value;
    const id = state.peek().paper;
    // A link may call a paper by another of its names; lists and pictures know it by its id.
    if (status === 'ready' && value !== null && id !== null && value.id !== id) {
      adjust({ ...state.peek(), paper: value.id });
    }
  });

  const leans = computed(() => {
    const { status, value } = loaders.leans.state.value;
    return status === 'ready' ? value : null;
  });
  const clusters = computed(() => loaders.clusters.state.value.value ?? []);

  /** A new entry in the history: back leads to what was before. */
  function go(next: ViewState) {
    const address = printAddress(kinds, next);
    if (address !== printAddress(kinds, state.peek())) addressBar.push(address);
    state.value = next;
  }
  function adjust(next: ViewState) {
    addressBar.replace(printAddress(kinds, next));
    state.value = next;
  }
  const actions: Actions = {
    goHome: () => actions.ask(home),
    ask: (asked) => {
      // The answer has its place where papers are added.
      adding.value = null;
      // The selection stays, and within one kind of question the choice of list or picture.
      const now = state.peek();
      go({ ...(asked.ask === now.question.ask && now), question: asked, paper: null, selected: now.selected });
    },
    askSaid: (asked, others) => {
      const { question: understood } = asked;
      const [paper, second] = 'of' in understood ? (understood.of?.papers ?? []) : [];
      const isOnePaper = understood.ask === 'paper' && understood.of.kind === 'paper' && second === undefined;
      const next = questionFor(kinds, asked);
      if (isOnePaper && paper !== undefined) actions.findPaper(paper);
      else if (next !== undefined) actions.ask(next);
      request.value = others === undefined ? null : { parts: [asked, ...others], question: question.peek() };
    },
    show: (as) => go({ ...state.peek(), show: as }),
    openPaper: (id) => {
      const { question: asked } = state.peek();
      const completed = kindOf(kinds, asked.ask).withPaper?.(asked, id) ?? null;
      if (completed === null) go({ ...state.peek(), paper: id });
      else actions.ask(completed);
      wantsPane.value = completed === null;
    },
    followRow: (id) => {
      wantsPane.value = false;
      (state.peek().paper === null ? go : adjust)({ ...state.peek(), paper: id });
    },
    findPaper: (id) => {
      adding.value = null;
      actions.openPaper(id);
    },
    closePaper: () => go({ ...state.peek(), paper: null }),
    select: (ids) => adjust({ ...state.peek(), selected: [...new Set(paperIds(ids))] }),
    addSelected: (ids = papers.peek().map(({ id }) => id)) => actions.select([...selected.peek(), ...ids]),
    toggleSelected: (id) => {
      const others = selected.peek().filter((each) => each !== id);
      actions.select(others.length < selected.peek().length ? others : [...others, id]);
    },
    markRead: (id, isRead) => {
      void keepRead(api.markRead(id, isRead));
    },
    hover: (id) => {
      hovered.value = id;
    },
    ring: (ids) => {
      ringed.value = ids;
    },
    openAdding: (text = '') => {
      // On a phone an open paper would cover the form.
      if (state.peek().paper !== null) actions.closePaper();
      adding.value = text;
    },
    openSettling: (list) => {
      settling.value = list;
      adding.value = '';
    },
    closeAdding: () => {
      adding.value = null;
      settling.value = null;
    },
    announce: (text) => {
      announcement.value = text;
    },
    refresh: () => {
      loadAnswer(true);
      loadGraph(true);
      loadPaper(true);
    },
    reloadAnswer: () => loadAnswer(true),
  };
  return {
    api,
    state,
    shown,
    status: loaders.shown.state,
    title: computed(() => (shown.value === null ? '' : shownKind().title(shown.value.question, shown.value.answer))),
    shownAs,
    papers,
    saved,
    inPane,
    wantsPane,
    urlOf,
    selection: computed(() => new Set(selected.value)),
    questionAt: (url) => parseAddress(kinds, url).question,
    paper: loaders.paper.state,
    leans,
    named: computed(() => (leans.value === null ? null : idsOf(leans.value))),
    clusters,
    clustersSettled: computed(() => ['ready', 'failed'].includes(loaders.clusters.state.value.status)),
    clusterOf: computed(() => clusterOfPapers(clusters.value)),
    lists: computed(() => loaders.contents.state.value.value?.lists ?? []),
    demo: computed(() => loaders.contents.state.value.value?.demo ?? null),
    isOnlyDemo: computed(() => loaders.contents.state.value.value?.isOnlyDemo === true),
    stats: computed(() => loaders.stats.state.value.value),
    papersRead,
    hovered,
    ringed,
    adding,
    settling,
    request: computed(() => (request.value?.question === question.value ? request.value.parts : null)),
    announcement,
    examples: async (papers, abort) => {
      const found = await Promise.all(kinds.map((kind) => kind.example?.(papers, api, abort) ?? null));
      return found.filter((example) => example !== null);
    },
    offers: (paper) => kinds.flatMap((kind) => kind.about?.(paper) ?? []),
    addressOf: (asked) => urlOf(questionFor(kinds, asked) ?? home),
    actions,
  };
}

function questionFor(kinds: Kinds, asked: SaidQuestion): Question | undefined {
  return kinds.map((kind) => kind.fromAsked?.(asked) ?? null).find((each) => each !== null);
}

function idsOf({ references, citations }: Leans): ReadonlySet<string> {
  return new Set([...references, ...citations].map(({ id }) => id));
}
