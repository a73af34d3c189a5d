/** Finds where the text cites the entries of its reference list. Styles compete: the one that reaches most entries wins. */
import { fold } from '../../../graph/model/folding.ts';
import { authorYearMarkers } from './author-year.ts';
import type { Cited, Marker } from './marker.ts';

const numberStyles = [
  // Not the index of a variable, as in t[1].
  /\[(?<![\s(/][a-z]\[)([^[\]]{1,200})\](?:\s?[-–—]\s?\[(\d{1,4})\])?/g,
  /(?<!\b(?:Eqs?\.|[Ee]quations?)\s?)\((?:refs?\.\s)?([\d\s,;–—−-]{1,100})\)/g,
  // Not the exponents of numbers, units and variables, and not the mass numbers of isotopes.
  /⟦(?<!(?:\b(?:10|\d|[kcmμ]?m|[A-Za-z])|[χ\n])⟦)((?:[\d\s,;–—−-]|⟧[\s,–-]{0,2}⟦){1,100})\)?⟧(?![A-Za-z])/g,
];
const maxRange = 60;
/** Below this share of the entries, matches are more likely equation numbers or footnotes. */
const minReach = 0.25;

/** @returns null when no style fits */
export function findMarkers(text: string, entries: readonly Cited[]): Marker[] | null {
  const labels = new Map(
    entries.flatMap(({ label }, at) => (label === undefined ? [] : [[keyOf(label), at] as const])),
  );
  const byLabel = labels.has('1')
    ? numberStyles.map((style) => numberMarkers(repairBrackets(text), style, labels))
    : [keyMarkers(text, labels)];
  const reach = (markers: readonly Marker[]) => new Set(markers.flatMap(({ cited }) => cited)).size / entries.length;
  const styles = byLabel.some((markers) => reach(markers) > 0.8)
    ? byLabel
    : [...byLabel, authorYearMarkers(text, entries)];
  const best = styles.reduce((a, b) => (reach(b) > reach(a) ? b : a));
  return reach(best) >= minReach ? best : null;
}

/** OCR reads "[15]" as "[ 151" and "[1]" as "[l]". Positions do not change. */
function repairBrackets(text: string): string {
  return text
    .replace(/(\[[\dl, -]{0,20}[\dl] ?)[1IJ](?=[\s.,;)])(?![^[]{0,80}\])/g, '$1]')
    .replace(/\[ ?[\dlIO]{1,2}\](?<=\s\[.{2,4})/g, (found) => found.replace(/[lI]/g, '1').replace('O', '0'));
}

function numberMarkers(text: string, style: RegExp, labels: ReadonlyMap<string, number>): Marker[] {
  const max = Number([...labels.keys()].at(-1));
  return [...text.matchAll(style)].flatMap(({ 0: all, 1: inside, 2: rangeEnd, index }) => {
    const numbers = numbersIn(rangeEnd === undefined ? inside! : `${inside}-${rangeEnd}`);
    if (numbers.length === 0 || numbers.some((number) => number < 1 || number > max)) return [];
    return { start: index, end: index + all.length, cited: numbers.flatMap((number) => labels.get(`${number}`) ?? []) };
  });
}

/** "3, 5–7" and "e.g., 3, Section 2": the numbers before the first other word. */
function numbersIn(group: string): number[] {
  const numbers: number[] = [];
  const list = group.replace(/[⟦⟧]|^(?:e\.g\.|see|cf\.),?/g, '').replace(/\s*[-–—−]+\s*/g, '-');
  for (const part of list.trim().split(/(?:[,;\s]|and)+/)) {
    const [, first, last = first] = /^(\d{1,4})(?:-(\d{1,4}))?$/.exec(part) ?? [];
    if (first === undefined || Number(last) - Number(first) > maxRange) break;
    for (let number = Number(first); number <= Number(last); number++) numbers.push(number);
  }
  return numbers;
}

function keyMarkers(text: string, labels: ReadonlyMap<string, number>): Marker[] {
  if (labels.size === 0) return [];
  const find = (key: string) => labels.get(keyOf(key));
  return [...text.matchAll(/\[([^[\]]{2,300})\]/g)].flatMap(({ 0: all, 1: inside, index }) => {
    const cited = inside!.split(';').flatMap((part) => find(part) ?? part.split(',').flatMap((key) => find(key) ?? []));
    return cited.length === 0 ? [] : { start: index, end: index + all.length, cited };
  });
}

function keyOf(label: string): string {
  return fold(label).replaceAll(' ', '');
}
