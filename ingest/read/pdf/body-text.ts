/** A paper's running text, with the page and the kind of section of every position in it. */
import type { MentionPlace } from '../../../graph/model/citation.ts';
import type { LineJoiner } from './join-lines.ts';
import { isBelow, type Line, plain, usualSize } from './lines.ts';

export interface BodyText {
  /** A line break separates text that no sentence can span. */
  readonly text: string;
  /** One for each printed line, in the order of the text. */
  readonly spans: readonly Span[];
}

export interface Span {
  readonly start: number;
  readonly page: number;
  readonly place: MentionPlace;
}

const places: readonly (readonly [MentionPlace, RegExp])[] = [
  [
    'related',
    /^(?:.* )?(?:related|previous|prior) (?:work|research|stud|system)|^literature review|^verwandte|relacionados/,
  ],
  ['introduction', /^(?:introdu[cçz]|einleitung|введение)/],
  ['background', /^(?:background|preliminar|motivation|grundlagen)/],
  ['conclusion', /^(?:conclu[sd]|discus+[iã]|summary|future work|fazit|diskussion|заключение)/],
  ['evaluation', /^(?:\w+ )?(?:evaluation|experiment|r[eé]sult|performance|ergebnisse)/],
  ['design', /^(?:\w+ and )?(?:m[eé]th?od|materia|design|implementation|approach)/],
  ['other', /^(?:acknowledg|appendi|abstract|supplementary|references)/],
];

export function bodyText(lines: readonly Line[], joiner: LineJoiner): BodyText {
  const size = usualSize(lines);
  let place: MentionPlace = 'introduction';
  const placed = lines.map((line, at) => {
    const opened = sectionOpenedBy(line, lines[at - 1], size);
    place = opened ?? place;
    return { line, place, isHeading: opened !== null };
  });
  // Footnotes and captions go last, so that they interrupt no sentence.
  const isSmall = ({ line, isHeading }: (typeof placed)[number]) => !isHeading && line.maxSize < 0.92 * size;
  const ordered = [...placed.filter((each) => !isSmall(each)), ...placed.filter(isSmall)];
  const spans: Span[] = [];
  let text = '';
  for (const [at, { line, place, isHeading }] of ordered.entries()) {
    spans.push({ start: text.length, page: line.page, place });
    const next = ordered[at + 1];
    const isEnd = next === undefined || isHeading || next.isHeading || endsParagraph(line, next.line);
    text += isEnd ? `${line.text}\n` : joiner.before(line.text, next.line.text);
  }
  return { text, spans };
}

function endsParagraph(line: Line, next: Line): boolean {
  if (/^(?:Fig(?:ure|\.)|Table) \d+[:.]/.test(next.text)) return true;
  if (!isBelow(next, line)) return /\.$/.test(line.text) && !/\bal\.$/.test(line.text);
  const isShort = line.right < next.right - 6 * line.size && /^[A-Z\d•]/.test(next.text);
  return isShort || next.baseline - line.baseline > 2.7 * line.size;
}

/** The kind of section that the line is the heading of; null for all other lines, subsection headings included. */
function sectionOpenedBy(line: Line, above: Line | undefined, bodySize: number): MentionPlace | null {
  if (line.text.length > 70 || line.maxSize < 0.85 * bodySize) return null;
  const [, number, name] =
    /^((?:Chapter )?\d{1,2}\.? (?:\| )?|[IVX]{1,4}\. )?(\p{Lu}[^.,=[]{3,})$/u.exec(plain(line.text)) ?? [];
  if (name === undefined) return null;
  const isProminent = line.size > 1.08 * bodySize || name === name.toUpperCase();
  const isSetOff = above === undefined || !isBelow(line, above) || line.baseline - above.baseline > 1.6 * bodySize;
  const named = places.find(([, pattern]) => pattern.test(name.toLowerCase()))?.[0];
  if (!isSetOff) return null;
  if (number !== undefined) return named ?? (isProminent ? 'design' : null);
  return name.split(' ').length <= (isProminent ? 4 : 3) ? (named ?? null) : null;
}

export function spanAt({ spans }: BodyText, position: number): Span {
  let [low, high] = [0, spans.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (spans[middle]!.start <= position) low = middle;
    else high = middle - 1;
  }
  return spans[low]!;
}

export interface Sentence {
  readonly start: number;
  readonly end: number;
}

const sentenceEnd =
  /\n|[.?!](?<!\b(?:al|e\.g|i\.e|cf|vs|Figs?|Eqs?|Refs?|Sec|Sect|No|Dr|St|pp?|[A-Z])\.)[”")]?(?:⟦[^⟧]*⟧)?[ \t]+(?=[\p{Lu}“"•(])/gu;

export function sentencesOf(text: string): Sentence[] {
  let end = 0;
  return [...text.matchAll(sentenceEnd)].map((found) => ({ start: end, end: (end = found.index + found[0].length) }));
}
