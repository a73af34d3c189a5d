/**
 * Finds the reference list and cuts it into entries. Every plausible start is tried with every way of cutting, and the cut
 * with the most entries that look like references wins. No rule names a publisher.
 */

import type { Line } from './lines.ts';
import { type Cut, cutsByLayout, type Entry, keyedCut, numberedCuts } from './list-cuts.ts';

export interface ReferenceList {
  readonly entries: readonly Entry[];
  readonly score: number;
}

const headings = new RegExp(
  `^[ivx]{0,4}(?:${[
    '(?:notesand|listof|selected|cited)?(?:references?|bibliography)(?:cited|andnotes|list|andlinks|andfurtherreading)?',
    '(?:literature|works)(?:cited)?|citedliterature',
    'literatur(?:a|verzeichnis)?|quellen(?:verzeichnis)?|literatuur|referen(?:ties|ser|zen)|kaynak(?:lar|ça)|daftarpustaka',
    'r[eé]f[eé]r[eê]nc(?:es|ias)(?:bibliogr\\p{L}+)?|bibliogra(?:phie|f[ií]a|fie)|riferimentibibliografici',
    '(?:список)?(?:использованной)?литератур[аы]|(?:参考|參考|引用)文[献獻]|참고문헌|βιβλιογραφ[ιί]α',
  ].join('|')})$`,
  'u',
);
/** Labels in sequence are stronger evidence than indentation. */
const labelWeight = 1.3;
const maxListLines = 6000;

export function isListHeading(text: string): boolean {
  return text.length < 50 && !/^\p{Ll}.*[.,]$/u.test(text) && headings.test(text.toLowerCase().replace(/\P{L}/gu, ''));
}

export function findReferenceList(lines: readonly Line[]): ReferenceList {
  const starts = lines.flatMap(({ text }, at) => (isListHeading(text) ? [at + 1] : []));
  const afterHeading = new Set(starts.flatMap((start) => lines.slice(start, start + 4)));
  const regions = starts.map((start) => lines.slice(start, start + maxListLines));
  const labelled = [...numberedCuts(lines), ...regions.map(keyedCut), ...unheadedKeys(lines)];
  const candidates = [
    ...labelled.map((cut) => scoreLabelled(cut, afterHeading.has(cut[0]?.lines[0] as Line))),
    ...regions.flatMap(cutsByLayout).map(bestPrefix),
  ];
  return candidates.reduce((best, next) => (next.score > best.score ? next : best), { entries: [], score: 0 });
}

/** Keyed lists without a heading: from the first of three keys in close succession. */
function unheadedKeys(lines: readonly Line[]): Cut[] {
  const keyed = lines.flatMap(({ text }, at) => (/^\[\p{L}[^\]]{1,20}\]\s+\p{Lu}/u.test(text) ? [at] : []));
  const start = keyed.find((at, index) => keyed[index + 3]! - at < 20);
  return start === undefined ? [] : [keyedCut(lines.slice(start))];
}

function scoreLabelled(entries: Cut, hasHeading: boolean): ReferenceList {
  const dated = entries.filter((entry) => isDated(textOf(entry))).length;
  if (hasHeading && dated > 0) return { entries, score: labelWeight * (1 + dated + 0.5 * (entries.length - dated)) };
  // Footnotes and affiliations are numbered too.
  const named = entries.map(textOf).filter((text) => isDated(text) && startsLikeName.test(text.trim())).length;
  return { entries, score: named >= Math.max(3, 0.5 * entries.length) ? labelWeight * named : 0 };
}

/** An unlabelled list has no visible end: it ends where entries stop looking like references. */
function bestPrefix(entries: Cut): ReferenceList {
  let [sum, score, length] = [0, 0, 0];
  for (const [at, entry] of entries.entries()) {
    const text = textOf(entry);
    sum += !isDated(text) ? (startsLikeName.test(text) ? -0.3 : -0.6) : startsLikeName.test(text) ? 1 : -0.1;
    if (sum > score) [score, length] = [sum, at + 1];
  }
  return { entries: entries.slice(0, length).filter((entry) => !isFloat(textOf(entry))), score };
}

const startsLikeName =
  /^(?!In |Proc|Figure|Table)(?:\p{Ll}{1,3}[ '’]){0,2}(?:\p{Lu}[\p{L}'’-]*(?:[.,]?\s+(?:\p{Ll}{2,3} )?[\p{Lu}(\d]|[.,]-?\p{Lu})|\p{Lo}|[—–_-]{2})/u;

function isDated(text: string): boolean {
  return (
    text.length >= 20 &&
    text.length <= 1500 &&
    /(?<!\d)(?:1[6-9]|20)\d\d(?!\d)|https?:|in press|arxiv:|-\w\w\/\d{7}/i.test(text)
  );
}

/** Captions and table rows that interrupt the list. */
function isFloat(text: string): boolean {
  return (
    /^(?:Fig(?:ure|\.)|Table)\s*\d/i.test(text) || (!isDated(text) && (text.length < 30 || !startsLikeName.test(text)))
  );
}

function textOf({ texts }: Entry): string {
  return texts.join(' ');
}
