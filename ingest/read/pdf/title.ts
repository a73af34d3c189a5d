/** Finds a paper's title: the most prominent block of text near the top of its first page. */
import { fold } from '../../../graph/model/folding.ts';
import { hasGivenName, namesIn } from './front-matter.ts';
import type { LineJoiner } from './join-lines.ts';
import { isBelow, type Line, type Page, plain, usualSize } from './lines.ts';

export interface TitleBlock {
  readonly text: string;
  readonly lines: readonly Line[];
}

const banner =
  /^(?:(?:original|research|review|regular|full|short|brief|technical|case|open|invited|accepted|author|special|scientific|length|articles?|papers?|reports?|access|letters?|communications?|manuscript|issue|note|abstract|introduction|contents|preprint|public|hhs|nih|\d) ?)+$|^(?:the |international )?(?:journal|proceedings) of|^(?:running head|to appear|to cite|\d introduction|arxiv|https?|www|doi|university of|universit\w+ \w+$)\b/;
const topShare = 0.62;

/** Candidates for the title, the likeliest first. */
export function titleBlocks(pages: readonly Page[], statedTitle: string, joiner: LineJoiner): TitleBlock[] {
  const bodySize = usualSize(pages.slice(0, 5).flatMap(({ lines }) => lines));
  const stated = letters(statedTitle);
  return pages
    .filter(({ lines }) => lines.length > 0)
    .slice(0, 3)
    .flatMap((page, at) => {
      const blocks = blocksOf(page).map((lines) => ({ lines, text: titleText(lines, joiner) }));
      const scored = blocks
        .filter(({ text }) => letters(text).length >= 4 && text.length < 350 && !isBanner(text))
        // Behind a cover sheet, a title is larger than the text around it.
        .filter(({ lines }) => at === 0 || sizeOf(lines[0]!) > 1.1 * bodySize)
        .map((block) => ({ block, score: prominence(block, page, stated) * (hasByline(block, page) ? 1.2 : 1) }));
      return scored
        .sort((a, b) => b.score - a.score)
        .slice(0, at === 0 ? 3 : 1)
        .map(({ block }) => block);
    });
}

/** Also one in spaced letters, and a running head that is cut short. */
function isBanner(text: string): boolean {
  return banner.test(fold(text)) || banner.test(letters(text)) || text.endsWith('…');
}

/** Whether names come next below the block. */
function hasByline({ lines }: TitleBlock, page: Page): boolean {
  const last = lines.at(-1)!;
  const below = page.lines.filter((line) => isBelow(line, last) && line.baseline - last.baseline < 5 * last.size);
  const [next] = below.sort((a, b) => a.baseline - b.baseline);
  return next !== undefined && namesIn(next.text).some(hasGivenName);
}

function prominence({ text, lines }: TitleBlock, page: Page, stated: string): number {
  const own = letters(text);
  const words = /\p{Lo}/u.test(text) ? text.length / 2 : text.replace(/(?<=\b\w) (?=\w\b)/g, '').split(' ').length;
  // The metadata counts only where the page prints the same.
  const isStated = own.length > 20 && stated.startsWith(own);
  // The name of a journal is repeated with its volume or year, or above the link to its home page.
  const isJournal = page.lines.some(
    (line) =>
      !lines.includes(line) &&
      ((words < 9 &&
        letters(line.text).startsWith(own) &&
        /^(?:vol\D{0,3})?\d/.test(letters(line.text).slice(own.length))) ||
        (/^journal ?homepage/i.test(line.text) && line.baseline > lines[0]!.baseline)),
  );
  const isMasthead = page.lines.some(
    ({ text, baseline, left }) =>
      /^(?:Vol(?:ume|\.) ?\d|ISSN)/.test(text) && Math.abs(baseline - lines[0]!.baseline) < 6 && left > lines[0]!.right,
  );
  const isLogo = words === 1 && (lines[0]!.baseline < 0.16 * page.height || text.includes(' '));
  const isByline = lines.length < 4 && namesIn(lines[0]!.text).filter(hasGivenName).length >= Math.max(1, words / 4);
  const isFormula = (text.match(/\p{L}/gu)?.length ?? 0) < 0.5 * text.length;
  const isProse = /^\p{Ll}+[ ,]|\.$/u.test(text);
  const weight =
    isJournal || isMasthead || isLogo || isFormula ? 0.3 : isStated ? 1.6 : words < 3 || isByline || isProse ? 0.75 : 1;
  return sizeOf(lines[0]!) * weight * (1 - (0.1 * lines[0]!.baseline) / page.height);
}

/** Small capitals count with their capitals; a drop cap does not enlarge its line. */
function sizeOf({ size, maxSize }: Line): number {
  return maxSize < 1.45 * size ? maxSize : size;
}

/** Runs of adjacent lines of one size. */
function blocksOf({ lines, height }: Page): Line[][] {
  const upright = lines.filter((line) => line.turns === 0).length;
  const turns = upright > 0.1 * lines.length ? 0 : lines[lines.length >> 1]!.turns;
  const top = lines.filter((line) => line.turns === turns && line.baseline < topShare * height).slice(0, 400);
  const blocks: Line[][] = [];
  for (const line of top.sort((a, b) => a.baseline - b.baseline)) {
    const block = blocks.findLast((each) => continues(line, each.at(-1)!));
    if (block === undefined) blocks.push([line]);
    else block.push(line);
  }
  return blocks;
}

function continues(line: Line, last: Line): boolean {
  const size = sizeOf(last);
  const isOpen = /(?:[:,-]|\b(?:of|for|and|in|the|a|with|to|on))$/i.test(last.text);
  const isSameSize = Math.abs(sizeOf(line) - size) < (isOpen ? 0.3 : 0.07) * size || line.size === last.size;
  const isClose = line.baseline - last.baseline < (isOpen ? 2.6 : 1.9) * size;
  return isSameSize && isClose && isBelow(line, last) && !banner.test(fold(last.text));
}

function titleText(lines: readonly Line[], joiner: LineJoiner): string {
  return plain(joiner.join(lines.map(({ text }) => text)).replace(/(?:⟦[^⟧]*⟧|[*∗†‡⋆☆✩\s])+$/, '')).replace(
    /^title: /i,
    '',
  );
}

function letters(text: string): string {
  return fold(text).replaceAll(' ', '');
}
