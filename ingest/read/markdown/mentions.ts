/**
 * Which papers one list item names, and what of its text is the curator's own. Works on the flat row of runs and links
 * (`item-content.ts`); where a title stands is told by the first link: a title, a citation ("Dijkstra (1972)") behind its
 * title, or a label ("[pdf]") behind its title.
 */
import { parseArxivId } from '../../../graph/model/identifiers.ts';
import type { EntryLink } from '../../../graph/model/reading-list.ts';
import { isIdentifier } from '../citation/clean-text.ts';
import { titleBeforeVenue } from '../citation/closing-venue.ts';
import { citationIn, readMarkedTitle, unquoted } from '../citation/marked-title.ts';
import { citedIn, type Lead, readLead, readTail, type Tail } from '../citation/tail.ts';
import { type BareMention, toMention } from '../entry/mention-links.ts';
import type { CitationReading, PaperMention } from '../entry/read-item.ts';
import { type Anchor, readAnchors } from './anchors.ts';
import { type ItemContent, textOf, tidy } from './item-content.ts';

export interface MentionReading {
  readonly mentions: readonly PaperMention[];
  readonly prose: string | null;
  readonly links: readonly EntryLink[];
  /** The text itself shows year or authors of a paper, wherever the link leads. */
  readonly bibliographic: boolean;
}

interface Draft extends BareMention {
  readonly links: EntryLink[];
}

/**
 * Reads the papers of one item.
 * @param content the item's own, without nested items
 * @param repeated short anchors that the list repeats, which are labels
 */
export function readMentions(content: ItemContent, repeated?: ReadonlySet<string>): MentionReading {
  const anchors = readAnchors(content, repeated);
  const links = anchors.map(({ link }) => link);
  const text = textOf(content.runs);
  const strong = leadingStrong(content);
  const first = firstMention(anchors, strong, text);
  if (first === null) return { mentions: [], prose: proseOr(text, anchors), links, bibliographic: false };
  const drafts = [first.draft];
  for (let at = first.used; at < anchors.length; at++) continueWith(drafts, anchors[at]!, anchors[at - 1]);
  return {
    mentions: drafts.map(toMention),
    prose: remainder(first, anchors, text),
    links,
    bibliographic: first.draft.year !== null || first.draft.authors.length > 0,
  };
}

interface FirstMention {
  readonly draft: Draft;
  /** How many anchors it has taken. */
  readonly used: number;
  /** Text in front of the title that is the curator's. */
  readonly lead: string;
  /** Text behind the title, up to the next link, that is the curator's. */
  readonly rest: string;
}

function firstMention(anchors: readonly Anchor[], strong: string | null, text: string): FirstMention | null {
  const titleAt = anchors.findIndex(({ form }) => form === 'title');
  const first = anchors[0];
  if (strong !== null && (first === undefined || first.form !== 'citation')) return boldTitle(anchors, strong);
  if (first === undefined) return unlinkedTitle(text);
  if (first.form === 'citation') return citedTitle(anchors);
  if (first.form === 'title') return linkedTitle(anchors, 0);
  if (first.form === 'bare')
    return titleBefore(anchors, true) ?? (titleAt > 0 ? linkedTitle(anchors, titleAt) : bareLink(anchors));
  const named = titleBefore(anchors, false);
  if (named !== null) return named;
  // "[scroll](copy.pdf) [Title](url)": labels first, then the title they belong to.
  return titleAt > 0 && anchors.slice(0, titleAt).every(({ before }) => tidy(before) === '')
    ? linkedTitle(anchors, titleAt)
    : null;
}

function linkedTitle(anchors: readonly Anchor[], at: number): FirstMention {
  const { link, before, after } = anchors[at]!;
  const lead = readLead(tidy(before));
  const tail = readTail(after);
  const title = readMarkedTitle(link.text);
  return {
    draft: {
      ...around(title, lead, tail),
      title: isIdentifier(title.title) ? '' : title.title,
      links: anchors.slice(0, at + 1).map((anchor) => anchor.link),
      text: '',
    },
    used: at + 1,
    lead: lead === null ? tidy(before) : '',
    rest: after.slice(tail?.length ?? 0),
  };
}

/** What stands in the title itself counts first, then what stands behind it, then what stands before. */
function around(title: CitationReading, lead: Lead | null, tail: Tail | null): CitationReading {
  const [authors] = [title.authors, tail?.authors, lead?.authors].filter(
    (names) => names !== undefined && names.length > 0,
  );
  return {
    ...title,
    authors: authors ?? [],
    ...(authors === tail?.authors && tail?.hasMoreAuthors === true ? { hasMoreAuthors: true as const } : {}),
    year: title.year ?? tail?.year ?? lead?.year ?? null,
    venue: title.venue ?? tail?.venue ?? lead?.venue ?? null,
  };
}

/** "The Humble Programmer. [Dijkstra (1972)](…)": the title is the text before the citation. */
function citedTitle(anchors: readonly Anchor[]): FirstMention {
  const { link, before, after } = anchors[0]!;
  const title = unquoted(tidy(before));
  if (title === '') return linkedTitle(anchors, 0);
  return {
    draft: { title, ...citedIn(link.text)!, venue: null, links: [link], text: '' },
    used: 1,
    lead: '',
    rest: after,
  };
}

/** "Title (2015), G. Hinton et al. [pdf](…)", "Title [pdf](…)"; before a bare address the text must be a citation. */
function titleBefore(anchors: readonly Anchor[], mustBeCitation: boolean): FirstMention | null {
  const { link, before, after } = anchors[0]!;
  const written = tidy(before).replace(/(?:\[+\w+\]+)?[\s[(（:,–—-]+$/, '');
  if (!/\p{L}/u.test(written)) return null;
  const reading = mustBeCitation ? citationIn(written) : labeledTitle(written);
  return reading === null
    ? null
    : { draft: { ...reading, links: [link], text: written }, used: 1, lead: '', rest: after };
}

/** What stands before a label: a title that a venue and year may end, another citation, or a title alone. */
function labeledTitle(written: string): CitationReading | null {
  const citation = citationIn(written);
  const published = citation?.certainty === 'stated' ? null : titleBeforeVenue(written);
  if (published === null) return citation ?? (isProse(written) ? null : readMarkedTitle(written));
  return { ...readMarkedTitle(published.title), year: published.year, venue: published.venue };
}

/** Only an address: it names a paper when the address itself does. */
function bareLink(anchors: readonly Anchor[]): FirstMention | null {
  const { link, before, after } = anchors[0]!;
  if (link.role !== 'paper' && link.role !== 'pdf') return null;
  const draft = { title: '', authors: [], year: null, venue: null, links: [link], text: '' };
  return { draft, used: 1, lead: tidy(before), rest: after };
}

function boldTitle(anchors: readonly Anchor[], strong: string): FirstMention {
  const before = anchors[0]?.before ?? '';
  // Changes of the typeface stay in it: they part names from the venue.
  const spaced = before.replace(/\s+/g, ' ').trimStart();
  const behind = spaced.startsWith(strong) ? spaced.slice(strong.length) : '';
  // The end of bold print parts the title from what follows.
  const tail = readTail(`\u2063${behind.replace(/[\s[(（]+$/, '')}`);
  const draft = { ...around(readMarkedTitle(strong), null, tail), links: [], text: behind };
  return { draft, used: 0, lead: '', rest: behind.slice(Math.max(0, (tail?.length ?? 0) - 1)) };
}

/** No link at all: a title in book brackets, or a line with authors and year. */
function unlinkedTitle(text: string): FirstMention | null {
  const bracketed = /^\[?《([^》]+)》\]?(.*)$/s.exec(text);
  if (bracketed !== null) {
    const draft = { ...readMarkedTitle(bracketed[1]!), links: [], text };
    return { draft, used: 0, lead: '', rest: bracketed[2]! };
  }
  const reading =
    isIdentifier(text) || parseArxivId(text) !== null
      ? { title: '', authors: [], year: null, venue: null }
      : citationIn(text);
  return reading === null ? null : { draft: { ...reading, links: [], text }, used: 0, lead: '', rest: '' };
}

/** A further link: another paper, another copy of the one before, or something beside it. */
function continueWith(drafts: Draft[], anchor: Anchor, previous: Anchor | undefined): void {
  const { link, form, before, after } = anchor;
  const current = drafts.at(-1)!;
  if (form === 'label') current.links.push(link);
  else if (form === 'citation') continueWithCitation(drafts, anchor);
  else if (form === 'title' && (link.role === 'paper' || link.role === 'pdf')) {
    const title = readMarkedTitle(link.text);
    drafts.push({ ...around(title, readLead(tidy(before)), readTail(after)), links: [link], text: '' });
  } else if (form === 'title' && link.role === 'code' && !/[\p{L}\p{N}]/u.test(before)) {
    // Code named directly behind the paper is the paper's.
    if (previous === undefined || current.links.includes(previous.link)) current.links.push(link);
  }
}

function continueWithCitation(drafts: Draft[], { link, before }: Anchor): void {
  const title = unquoted(tidy(before).replace(/^[.,;\s]*(?:and|also|see)?\b/i, ''));
  if (!title.includes(' ')) drafts.at(-1)!.links.push(link);
  else drafts.push({ title, ...citedIn(link.text)!, venue: null, links: [link], text: '' });
}

/** A bold start of at least three words outside links: a title, unless it runs on to the first link's words. */
function leadingStrong(content: ItemContent): string | null {
  const start = content.runs.findIndex(({ text }) => tidy(text) !== '');
  if (start < 0 || !content.runs[start]!.strong || content.runs[start]!.link !== null) return null;
  let end = start;
  while (content.runs[end]?.strong && content.runs[end]!.link === null) end++;
  const strong = textOf(content.runs.slice(start, end));
  return strong.split(' ').filter((word) => /\p{L}/u.test(word)).length >= 3 ? strong : null;
}

function remainder({ lead, rest, used, draft }: FirstMention, anchors: readonly Anchor[], text: string): string | null {
  if (isSentence(lead)) return text;
  const parts: string[] = [lead.replace(/[:,]$/, ''), tidy(rest)];
  let connecting = true;
  for (const { link, form, after } of anchors.slice(used)) {
    const between = parts.at(-1)!.replace(/^[\s.,:;–—-]+/, '');
    const adjacent = !/[\p{L}\p{N}]/u.test(between);
    const paper = form === 'title' && (link.role === 'paper' || link.role === 'pdf');
    connecting &&= adjacent || (paper && /^(?:and|or|with|also|the|[,;&\s])*$/i.test(between));
    if (connecting && (paper || form === 'label' || link.role === 'code')) {
      parts[parts.length - 1] = '';
      parts.push(tidy(after.slice(paper ? (readTail(after)?.length ?? 0) : 0)));
    } else if (form === 'bare' || closingLabel(link, form, after)) parts.push(tidy(after));
    else parts.push(link.text, tidy(after));
  }
  return cleanProse(parts.join(' '), draft.title);
}

/** "[Paper]" behind the last word: it belongs to no sentence. */
function closingLabel(link: EntryLink, form: Anchor['form'], after: string): boolean {
  return (
    form === 'label' &&
    (link.text.startsWith('[') ||
      (!/[\p{L}\p{N}]/u.test(after) && link.role !== 'companion' && link.role !== 'talk' && link.role !== 'other'))
  );
}

function proseOr(text: string, anchors: readonly Anchor[]): string | null {
  const only =
    anchors.length > 0 &&
    anchors.every(({ form }) => form !== 'title') &&
    anchors.map(({ link }) => link.text).join(' ') === text;
  return only ? null : cleanProse(text, '');
}

function cleanProse(text: string, title: string): string | null {
  const prose = text
    .replace(/\s+/g, ' ')
    .replace(/\s+(?=[,.;:!?)\]])/g, '')
    .replace(/^[\s,.:;!?–—\-\\\])]+/, '')
    .trim();
  return /[\p{L}\p{N}]/u.test(prose) && prose !== title ? prose : null;
}

/** Text in front of a label that is no title. */
function isProse(text: string): boolean {
  return text.startsWith('[') || /[.!?]\s+\S/.test(text) || /^\p{Ll}/u.test(text) || text.split(' ').length > 30;
}

/** Prose in front of a title: four words and more that are no label. */
function isSentence(text: string): boolean {
  return (
    text.split(' ').length >= 4 &&
    (/[.!?:]\s/.test(text) || /^\p{Ll}|\b(?:is|are|was|has|have|can|on|of|for|in|like|the)$/u.test(text))
  );
}
