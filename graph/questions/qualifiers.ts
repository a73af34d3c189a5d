/**
 * Takes the qualifiers out of a question: years, steps, a number of papers, a list, weeks and hours, and a format to export.
 * To teach another way to say one, add a row; expressions match folded text.
 */
import type { AskedFormat } from '../answers/question.ts';
import { foldedText, nameOf, type Word, wordAt, wordsOf } from './words.ts';

export interface Qualifiers {
  readonly depth?: number;
  readonly from?: number;
  readonly to?: number;
  readonly limit?: number;
  /** A reading list's name as typed; empty for "my list". */
  readonly list?: string;
  /** The same for a list whose papers are to be left out; empty for "my library". */
  readonly notIn?: string;
  readonly type?: 'book' | 'review';
  readonly weeks?: number;
  readonly hours?: number;
  readonly export?: AskedFormat;
}

/** "Recent" papers are at most this many years old. */
export const recentYears = 10;

const numberWords = 'one two three four five six seven eight nine ten eleven twelve'.split(' ');
const number = `(\\d{1,4}|an?|${numberWords.join('|')}|fifteen|twenty|a dozen)`;
const year = '(?:the )?(?:year )?((?:1[6-9]|20)\\d\\d)(?: years)?';
const papers = '(?:papers?|works?|articles?|publications?|results?|ones|titles|entries)';
const count = `(\\d{1,3}|${numberWords.slice(1).join('|')}|fifteen|twenty)`;
const weighty =
  '(?:most|best|main|key|top|seminal|classic|important|influential|essential|foundational|landmark|recent|latest|good|similar|related|must read|highly)';
const formats: Readonly<Record<string, AskedFormat>> = {
  bibtex: 'bibtex',
  bib: 'bibtex',
  biblatex: 'biblatex',
  ris: 'ris',
  'csl json': 'csl-json',
  csv: 'csv',
  graphml: 'graphml',
  gexf: 'gexf',
};
const perWeek = '(?:(?:a|per|each|every|by|the|in the|in a|in each|for each|for a|pro) )?(?:week|weekly|wk|w)';

interface Row {
  readonly words: string;
  /** @param groups what the expression captured */
  read(groups: readonly string[], context: { readonly name: string; readonly thisYear: number }): Qualifiers;
}

const rows: readonly Row[] = [
  {
    words: `(?:(?:as|in|to|into|with|plus|and|and give me|and get) )?(?:(?:an?|the|their|its|one) )?(${Object.keys(formats).join('|')})(?: (?:export|files?|entry|entries|format|citations?|references?|bibliography|records?))?(?: too)?`,
    read: ([a]) => ({ export: formats[a!]! }),
  },
  {
    words:
      '(?<!(?:of|on|about|in) )(?:and )?export(?:ed)?(?: (?:it|them))?(?: (?:to|for) (?:zotero|latex|overleaf|mendeley|jabref))?',
    read: () => ({ export: 'bibtex' }),
  },

  {
    words: `(?:from|between|in|during|published between)? ?${year} (?:to|and|until|till|through|up to)? ?${year}`,
    read: ([a, b]) => years(Number(a), Number(b)),
  },
  {
    words: `(?:that (?:were|are) |published |written |starting |beginning )?(?:since|from|starting|starting in|starting from|as of|beginning in|not older than|no older than) ${year}(?: on| onwards?| and later| or later| till now| until now| until today| to today)?`,
    read: ([a]) => ({ from: Number(a) }),
  },
  {
    words: `(?:in )?${year} (?:or (?:later|newer)|and (?:later|newer|after)|onwards?)`,
    read: ([a]) => ({ from: Number(a) }),
  },
  {
    words: `(?:published |written )?(?:after|(?:newer|later|younger|more recent) (?:papers |works |articles )?than) ${year}`,
    read: ([a]) => ({ from: Number(a) + 1 }),
  },
  {
    words: `(?:published |written )?(?:before|(?:older|earlier) (?:papers |works |articles )?than|prior to) ${year}`,
    read: ([a]) => ({ to: Number(a) - 1 }),
  },
  {
    words: `(?:published |written )?(?:until|till|up to|up until|to|through|not newer than|no later than|not later than|by) ${year}`,
    read: ([a]) => ({ to: Number(a) }),
  },
  { words: `(?:in )?${year} (?:or|and) (?:earlier|older|before)`, read: ([a]) => ({ to: Number(a) }) },
  {
    words: `(?:published |written |that appeared )?(?:in|during|of|from) (?:the )?(?:early |late )?((?:19|20)?\\d0) ?s`,
    read: ([a]) => decade(a!),
  },
  { words: `(?:published |written |that appeared )?(?:in|during) ${year}`, read: ([a]) => years(Number(a), Number(a)) },
  {
    words: `(?:published )?(?:(?:in|over|during|within|of|from) )?(?:the )?(?:last|past) ${number} years`,
    read: ([a], { thisYear }) => ({ from: thisYear - toNumber(a!) }),
  },
  {
    words: '(?:in|during|over|of) the (?:last|past) (?:decade|ten years)',
    read: (_, { thisYear }) => ({ from: thisYear - 10 }),
  },
  {
    words: '(?:published )?(?:(?:in|from|of|since) )?(?:the )?(this|last|past) year(?: s)?',
    read: ([a], { thisYear }) => ({ from: a === 'this' ? thisYear : thisYear - 1 }),
  },
  {
    words:
      '(?:most )?(?:recent|latest|newest)(?= (?:\\S+ )?(?:papers?|works?|articles|publications|results|research|studies|literature|reviews?|surveys?|books?|citations|descendants)(?: |$))|(?:new|current)(?= (?:papers|works?|articles|publications|results|research|studies)(?: |$))|recently|lately|in recent years',
    read: (_, { thisYear }) => ({ from: thisYear - recentYears }),
  },

  {
    words: `(?:within|in|up to|at most|over|only|max|maximum|for|to|with)? ?(?:a )?(?:depth|distance|radius) (?:of )?${number}(?: steps?| hops?)?`,
    read: ([a]) => ({ depth: toNumber(a!) }),
  },
  {
    words: `(?:within|in|up to|at most|over|only|max|maximum|no more than|not more than|at|for|going|to)? ?${number} (?:steps?|hops?|levels?|generations?|degrees?|citations?)(?: deep| away| back| at most| max| only| or less| down| up| far)?`,
    read: ([a]) => ({ depth: toNumber(a!) }),
  },
  { words: '(?:directly|direct|immediate|immediately|first generation)', read: () => ({ depth: 1 }) },

  {
    words: `(?:limit(?:ed)?(?: to)?|max(?:imum)?|at most|no more than|not more than|only|up to|just|about) (?!(?:19|20)(?!00)\\d\\d)${number}(?! ?(?:h|hrs?|hours?|weeks?|weekends?|months?)(?: |$))(?: ${papers})?`,
    read: ([a]) => ({ limit: toNumber(a!) }),
  },
  { words: `top ${number}(?=$| only | not in )`, read: ([a]) => ({ limit: toNumber(a!) }) },
  // Elsewhere "top" and "best" stay, because they may be what is asked.
  { words: `(?<=(?:top|best|first) )${count}`, read: ([a]) => ({ limit: toNumber(a!) }) },
  {
    words: `${count}(?= (?:${weighty}|${papers}|prerequisites|descendants|ancestors|successors|authors|researchers|reviews|surveys|books)(?: |$))`,
    read: ([a]) => ({ limit: toNumber(a!) }),
  },

  {
    words:
      '(?:(?:and|but|that|which) )?(?:(?:are|is) )?(?:(?:not|arent|isnt) (?:yet |already )?(?:in|on)|missing (?:from|in)|outside) (?:my|our) (?:own |reading |zotero )?(?:list|library|collection|bibliography|zotero)(?: yet)?|(?:that |which )?i (?:dont|do not) (?:have|own)(?: yet)?',
    read: () => ({ notIn: '' }),
  },
  { words: '(?:(?:and|but|that are) )?not in (?:the list |(?="))(NAME)', read: (_, { name }) => ({ notIn: name }) },
  {
    words:
      '(?:(?:and )?(?:but )?(?:only )?(?:those )?(?:that (?:are|is|stand|stands) )?)?(?:only )?(?:from|in|on|of|within|out of|inside|at) (?:my|our) (?:own )?(?:reading )?(?:list|library|collection|papers|bibliography)(?: only)?',
    read: () => ({ list: '' }),
  },
  {
    words: '(?:only )?(?:from|in|on|of|within) the (?:reading )?list (?:called |named |(?="))(NAME)',
    read: (_, { name }) => ({ list: name }),
  },

  {
    words: `(?:and )?(?:with |for |at |i have |having )?(?:only |about |around )?${number} ?(?:h|hrs?|hours?)(?: of (?:time|reading))? (?:(?:a|per|each|every) )?day`,
    read: ([a]) => ({ hours: 7 * toNumber(a!) }),
  },
  {
    words: `(?:and )?(?:with |for |at |i have |having )?(?:only |about |around )?${number} ?(?:h|hrs?|hours?)(?: of (?:time|reading))?(?: (?:${perWeek}|each))?`,
    read: ([a]) => ({ hours: toNumber(a!) }),
  },
  {
    words: `(?:and )?(?:in|for|over|within|during|with|of|i have|having|lasting)? ?(?:only |about |the next |a period of |the course of )?${number} ?(?:weeks?|weekends?|wks?|weekly (?:sessions|meetings|chunks|parts))(?: long)?`,
    read: ([a]) => ({ weeks: toNumber(a!) }),
  },
  {
    words: `(?:and )?(?:in|for|over|within|during|with|of|i have|having|lasting)? ?(?:only |about |the next |a period of |the course of )?${number} ?months?(?: long)?`,
    read: ([a]) => ({ weeks: Math.round((toNumber(a!) * 52) / 12) }),
  },
  {
    words: '(?:(?:in|for|over) )?(?:(?:a|one|the|this) )?(weekend|semester)(?: long)?',
    read: ([a]) => ({ weeks: a === 'weekend' ? 1 : 14 }),
  },
];

const compiled = rows.map(({ words, read }) => ({
  pattern: new RegExp(`(?<![^ ])(?:${words.replace('NAME', '?<name>"|.+')})(?=$| )`, 'd'),
  read,
}));

export interface Qualified {
  readonly words: readonly Word[];
  readonly qualifiers: Qualifiers;
  /** The words that each qualifier was read from. */
  readonly typed: { readonly [Name in keyof Qualifiers]?: string };
}

/** Returns the question without its qualifiers. A second one that contradicts the first stays in the question. */
export function takeQualifiers(words: readonly Word[], thisYear: number): Qualified {
  let rest = words;
  const [qualifiers, typed]: [Record<string, unknown>, Record<string, string>] = [{}, {}];
  for (const { pattern, read } of compiled) {
    const found = find(pattern, rest);
    if (found === null) continue;
    const taken = read(found.groups, { name: found.name, thisYear });
    // "Export X as RIS" asks once, and so does "recent papers since 2020".
    const isRepeated = taken.export !== undefined || taken.from === thisYear - recentYears;
    if (!isRepeated && Object.keys(taken).some((key) => key in qualifiers)) continue;
    for (const [key, value] of Object.entries(taken)) {
      qualifiers[key] ??= value;
      typed[key] ??= nameOf(rest.slice(found.start, found.end));
    }
    rest = [...rest.slice(0, found.start), ...rest.slice(found.end)];
  }
  return { words: rest, qualifiers, typed };
}

/** Returns the format in which a text asks for its papers, if it does. */
export function formatAskedFor(text: string): AskedFormat | undefined {
  return takeQualifiers(wordsOf(text), 0).qualifiers.export;
}

/** Where the expression matches whole words, and what it captured. */
function find(pattern: RegExp, words: readonly Word[]) {
  const match = pattern.exec(foldedText(words));
  if (match === null) return null;
  const [from, to] = match.indices![0]!;
  const [start, end] = [wordAt(words, from), wordAt(words, to + 1)];
  if (start === null || end === null) return null;
  const named = match.indices!.groups?.name;
  const name =
    named === undefined
      ? ''
      : nameOf(words.slice(wordAt(words, named[0]) ?? start, wordAt(words, named[1] + 1) ?? end));
  return { start, end, name, groups: match.slice(1).filter((group): group is string => group !== undefined) };
}

function years(a: number, b: number): Qualifiers {
  return { from: Math.min(a, b), to: Math.max(a, b) };
}

/** "90", "1990", "2010". */
function decade(text: string): Qualifiers {
  const first = text.length === 4 ? Number(text) : Number(text) + (Number(text) < 40 ? 2000 : 1900);
  return { from: first, to: first + 9 };
}

function toNumber(text: string): number {
  if (/^\d/.test(text)) return Number(text);
  const special: Readonly<Record<string, number>> = { a: 1, an: 1, fifteen: 15, twenty: 20, 'a dozen': 12 };
  return special[text] ?? numberWords.indexOf(text) + 1;
}
