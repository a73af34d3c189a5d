/**
 * From raw list items to entries: papers named, kinds, keys, parents. Nested items that only hold a link of their parent
 * ("[[Paper]](…)", "[[Code]](…)") or its authors stay entries, of kind `other`, and give what they hold to the parent's
 * first mention.
 */
import { type EntryLink, scholarlyKinds } from '../../../graph/model/reading-list.ts';
import { readMarkedTitle } from '../citation/marked-title.ts';
import { namesOnly } from '../citation/names.ts';
import { entryKind, type KindJudgement } from '../entry/entry-kind.ts';
import { itemKey, KeyRegister } from '../entry/item-key.ts';
import { withLinks } from '../entry/mention-links.ts';
import type { PaperMention, ReadItem } from '../entry/read-item.ts';
import { sectionKind } from '../entry/section-kind.ts';
import { linkLabel } from '../links/link-label.ts';
import { repeatedAnchors } from './anchors.ts';
import { type ItemContent, textOf, tidy } from './item-content.ts';
import { type MentionReading, readMentions } from './mentions.ts';
import { areTitles, isRemark, isTitleAlone } from './plain-title.ts';

/** A list item as it stands in the tree. */
export interface ItemDraft {
  readonly line: number;
  readonly section: readonly string[];
  /** A line of italics directly above its list, which works like a heading. */
  readonly label: string | null;
  readonly parent: ItemDraft | null;
  readonly content: ItemContent;
  /** The paragraph after a list of one item, when it explains that item. */
  explanation: ItemContent | null;
}

const longestByline = 2000;

interface Working {
  readonly draft: ItemDraft;
  readonly text: string;
  reading: MentionReading;
  mentions: readonly PaperMention[];
  /** Set for items that belong to their parent. */
  adopted: KindJudgement | null;
  /** A line without links that reads like a title. */
  isTitle: boolean;
}

/** Entries in the order of the drafts, which is that of the text. */
export function finishItems(drafts: readonly ItemDraft[], listTitle: string): ReadItem[] {
  const repeated = repeatedAnchors(drafts.map(({ content }) => content));
  const working = new Map(drafts.map((draft) => [draft, start(draft, repeated)]));
  adoptNested(working);
  readPlainTitles(working, listTitle);
  const keys = new KeyRegister();
  const keyOf = new Map<ItemDraft, string>();
  return drafts.map((draft, index) => {
    const item = working.get(draft)!;
    const key = keys.unique(itemKey(item.text, primaryLink(draft.content)));
    keyOf.set(draft, key);
    const parent = draft.parent === null ? undefined : keyOf.get(draft.parent);
    const { kind, reason } = item.adopted ?? judge(item, listTitle);
    return {
      key,
      line: draft.line,
      order: index + 1,
      section: draft.section,
      ...(parent === undefined ? {} : { parent }),
      text: item.text,
      prose: item.adopted === null ? item.reading.prose : null,
      kind,
      kindReason: reason,
      links: item.reading.links,
      mentions: item.mentions,
    };
  });
}

function start(draft: ItemDraft, repeated: ReadonlySet<string>): Working {
  const own = readMentions(draft.content, repeated);
  const reading = draft.explanation === null ? own : explained(own, draft.explanation);
  const text = textOf(draft.content.runs);
  return { draft, text, reading, mentions: reading.mentions, adopted: null, isTitle: false };
}

/** An explanation adds prose, links, and the papers that it links to by their titles. */
function explained(own: MentionReading, explanation: ItemContent): MentionReading {
  const more = readMentions(explanation);
  const papers = more.mentions.filter(
    ({ title, links }) =>
      isWholeTitle(title) && links.some(({ role, text }) => isPaper(role) && linkLabel(text) === null),
  );
  const text = textOf(explanation.runs);
  return {
    ...own,
    mentions: own.mentions.length === 0 ? [] : [...own.mentions, ...papers],
    prose: own.prose === null ? text : `${own.prose} ${text}`,
    links: [...own.links, ...more.links],
  };
}

/** In running text a single word with a link is the name of a system, not a further paper of the line. */
function isWholeTitle(title: string): boolean {
  return /\S\s+\S|\p{Script=Han}{4,}/u.test(title);
}

/** Lines that name nothing yet and read like titles, for their heading or for the lines beside them. */
function readPlainTitles(working: ReadonlyMap<ItemDraft, Working>, listTitle: string): void {
  const parents = new Set([...working.keys()].map(({ parent }) => parent));
  const isPlain = ({ draft, reading, mentions }: Working) =>
    mentions.length === 0 && reading.links.length === 0 && draft.parent === null && !parents.has(draft);
  const all = [...working.values()];
  const isListOfTitles = areTitles(textsOf(all.filter(isPlain)), 0.65);
  for (const block of underOneHeading(all, listTitle).values()) {
    const plain = block.filter(isPlain);
    const section = sectionKind(headingsOf(block[0]!.draft, listTitle))?.kind;
    const isTitled =
      section === undefined
        ? block.filter(isCited).length > plain.length + 2 || (isListOfTitles && areTitles(textsOf(plain), 0.8))
        : scholarlyKinds.has(section);
    for (const item of plain) {
      const isTitle = isTitled ? !isRemark(item.text) : section === undefined && isTitleAlone(item.text);
      if (!isTitle) continue;
      item.mentions = [{ ...readMarkedTitle(item.text), certainty: 'guess', links: [], identifiers: {} }];
      item.reading = { ...item.reading, prose: null };
      item.isTitle = true;
    }
  }
}

function underOneHeading(items: readonly Working[], listTitle: string): ReadonlyMap<string, readonly Working[]> {
  const blocks = new Map<string, Working[]>();
  for (const item of items) {
    const heading = headingsOf(item.draft, listTitle).join('\n');
    const block = blocks.get(heading);
    if (block === undefined) blocks.set(heading, [item]);
    else block.push(item);
  }
  return blocks;
}

function textsOf(items: readonly Working[]): string[] {
  return items.map(({ text }) => text);
}

/** Names a paper by authors, year or identifier. */
function isCited({ reading, mentions }: Working): boolean {
  return reading.bibliographic || Object.keys(mentions[0]?.identifiers ?? {}).length > 0;
}

/** What stands above an item: its headings, the line of italics above its list; the list's title where there is none. */
function headingsOf({ section, label }: ItemDraft, listTitle: string): readonly string[] {
  // "Reading list" as the title of a list says nothing of its entries.
  const isPromise = section.length === 0 && !['list', 'other'].includes(sectionKind([listTitle])?.kind ?? 'list');
  const headings = section.length > 0 ? section : isPromise ? [listTitle] : [];
  return label === null ? headings : [...headings, label];
}

function isPaper(role: EntryLink['role']): boolean {
  return role === 'paper' || role === 'pdf';
}

function judge({ draft, text, reading, mentions, isTitle }: Working, listTitle: string): KindJudgement {
  const headings = headingsOf(draft, listTitle);
  const { prose, links, bibliographic } = reading;
  return entryKind({ headings, text, prose, mention: mentions[0] ?? null, links, bibliographic, isTitle });
}

function adoptNested(working: ReadonlyMap<ItemDraft, Working>): void {
  const children = new Map<Working, Working[]>();
  for (const item of working.values()) {
    const parent = item.draft.parent === null ? undefined : working.get(item.draft.parent);
    if (parent === undefined) continue;
    const beside = children.get(parent);
    if (beside === undefined) children.set(parent, [item]);
    else beside.push(item);
  }
  for (const [parent, nested] of children) adopt(parent, nested);
}

function adopt(parent: Working, nested: readonly Working[]): void {
  const labels = nested.filter(holdsOnlyLabels);
  if (labels.length === 0) return;
  const links = labels.flatMap(({ reading }) => reading.links);
  for (const child of labels) {
    child.adopted = { kind: 'other', reason: `link of the entry above: ${child.text}` };
    child.mentions = [];
  }
  const byline = nested.find(
    ({ reading, text }) => reading.links.length === 0 && text.length < longestByline && namesOnly(text) !== null,
  );
  if (byline !== undefined) {
    byline.adopted = { kind: 'other', reason: 'authors of the entry above' };
    byline.mentions = [];
  }
  const [first, ...others] = parent.mentions;
  const known = first ?? { ...readMarkedTitle(parent.text), links: [], identifiers: {} };
  const authors = known.authors.length > 0 || byline === undefined ? known.authors : namesOnly(byline.text)!.names;
  parent.mentions = [withLinks({ ...known, authors }, links), ...others];
}

/** "[[Paper]](…)", "[[Code]](…) [[Slides]](…)": links whose anchors are labels, and no text beside them. */
function holdsOnlyLabels({ draft, reading }: Working): boolean {
  const beside = tidy(
    draft.content.runs
      .filter(({ link }) => link === null)
      .map(({ text }) => text)
      .join(''),
  );
  if (/[\p{L}\p{N}]/u.test(beside) || reading.links.length === 0) return false;
  return reading.links.every(({ text }) => linkLabel(text) !== null && /\p{L}/u.test(text));
}

/** The first link that leads off the page; the contract's key is made of it. */
function primaryLink(content: ItemContent): string | null {
  return content.links.find(({ url, imageOnly }) => !imageOnly && !url.startsWith('#') && url !== '')?.url ?? null;
}
