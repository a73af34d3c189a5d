/**
 * Takes out of a question what narrows its answer: years, steps, an author, a list, how many papers, how much time there
 * is. To teach another way to say one, add a row; expressions match folded text.
 */
import type { Qualifiers } from './reading.ts';
import { foldedText, nameOf, type Word, wordAt } from './sentence.ts';

const numberWords = 'one two three four five six seven eight nine ten eleven twelve'.split(' ');
const number = `(\\d{1,4}|an?|${numberWords.join('|')}|fifteen|twenty|a dozen)`;
const year = '(?:the )?(?:year )?((?:1[6-9]|20)\\d\\d)(?: years)?';
const papers = '(?:papers?|works?|articles?|publications?|results?|ones|titles|entries)';
const weighty =
  '(?:most )?(?:important|influential|cited|relevant|popular|famous|significant|similar|notable|essential|best|main|key|top)';
const perWeek = '(?:(?:a|per|each|every|by|the|in the|in a|in each|for each|for a|pro) )?(?:week|weekly|wk|w)';

interface Row {
  readonly words: string;
  /** `groups`: what the expression captured; null: not a qualifier after all. */
  read(
    groups: readonly string[],
    context: { readonly names: readonly string[]; readonly thisYear: number },
  ): Qualifiers | null;
}

const rows: readonly Row[] = [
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
    words: `(?:in|over|during|within|of|from) the (?:last|past) ${number} years`,
    read: ([a], { thisYear }) => ({ from: thisYear - toNumber(a!) }),
  },
  {
    words: '(?:in|during|over|of) the (?:last|past) (?:decade|ten years)',
    read: (_, { thisYear }) => ({ from: thisYear - 10 }),
  },

  {
    words:
      '(?:most )?(?:recent|latest|newest|new|current)(?= (?:papers|works?|articles|publications|results|research)(?: |$))',
    read: (_, { thisYear }) => ({ from: thisYear - 10 }),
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
    words: `(?:limit(?:ed)?(?: to)?|max(?:imum)?|at most|no more than|not more than|only|up to|just|about) ${number}(?! ?(?:h|hrs?|hours?|weeks?|weekends?|months?)(?: |$))(?: ${papers})?`,
    read: ([a]) => ({ limit: toNumber(a!) }),
  },
  { words: `(?:the )?top ?${number}(?= ${papers}| |$)`, read: ([a]) => ({ limit: toNumber(a!) }) },
  { words: `(?:the )?(?:first|best) (\\d{1,4}|${numberWords.join('|')})`, read: ([a]) => ({ limit: toNumber(a!) }) },
  {
    // These words stay, because they may be what is asked.
    words: `(?:the )?(\\d{1,3}|${numberWords.slice(1).join('|')}|fifteen|twenty)(?= (?:most cited|key|seminal|classic) )`,
    read: ([a]) => ({ limit: toNumber(a!) }),
  },
  {
    words: `(?:the )?(\\d{1,3}|${numberWords.slice(1).join('|')}) ${weighty}`,
    read: ([a]) => ({ limit: toNumber(a!) }),
  },
  {
    words: `(?:the )?(\\d{1,3}|${numberWords.slice(1).join('|')})(?= (?:${papers}|prerequisites|descendants|ancestors|successors)(?: |$))`,
    read: ([a]) => ({ limit: toNumber(a!) }),
  },

  {
    words:
      '(?:(?:and )?(?:but )?(?:only )?(?:those )?(?:that (?:are|is|stand|stands) )?)?(?:only )?(?:from|in|on|of|within|out of|inside|at) (?:my|our) (?:own )?(?:reading )?(?:list|library|collection|papers|bibliography)(?: only)?',
    read: () => ({ list: '' }),
  },
  {
    words: '(?:only )?(?:from|in|on|of|within) the (?:reading )?list (?:called |named )?(NAME)',
    read: (_, { names }) => ({ list: names[0]! }),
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

  {
    words:
      '(?:and |but )?(?:given that |if |as )?(?<!(?:should|must|do|did|can|could|need|have|what|which) )i (?:already )?(?:know|have read|ve read|already read|have already read|ve already read|understand|am familiar with|m familiar with) (NAME)(?: already)?',
    read: (_, { names }) => ({ known: listed(names[0]!) }),
  },
  {
    words: '(?:and |but )?(?:(?:and|but) skip|skipping|(?:assume i |assuming i |already )(?:know|read)) (NAME)',
    read: (_, { names }) => ({ known: listed(names[0]!) }),
  },
  {
    words: '(?:and |that |which )?(?:with|including|includes?|covering|covers|containing) (NAME)',
    read: (_, { names }) => ({ include: listed(names[0]!) }),
  },
  {
    words: '(?:that (?:were|was) )?(?:written |authored |published )?by (NAME)',
    read: (_, { names }) => ({ by: names[0]! }),
  },
];

// A name runs to the end of the text, as all other qualifiers are out of it by then.
const compiled = rows.map(({ words, read }) => ({
  pattern: new RegExp(
    `(?<![^ ])(?:${words.replace('NAME', '?<name>.+')})(?=$| )${words.includes('(NAME)') ? '$' : ''}`,
    'd',
  ),
  read,
}));

export interface Qualified {
  readonly words: readonly Word[];
  readonly qualifiers: Qualifiers;
}

/** The question without its qualifiers; a second one of the same sort stays where it is. */
export function takeQualifiers(
  words: readonly Word[],
  thisYear: number,
  options: { readonly by: boolean; readonly include?: boolean },
): Qualified {
  let rest = words;
  let qualifiers: Qualifiers = {};
  for (const { pattern, read } of compiled) {
    const found = find(pattern, rest);
    if (found === null) continue;
    const taken = read(found.groups, { names: [found.name], thisYear });
    if (
      taken === null ||
      Object.keys(taken).some((key) => key in qualifiers || ((key === 'by' || key === 'include') && !options[key]))
    )
      continue;
    qualifiers = { ...qualifiers, ...taken };
    rest = [...rest.slice(0, found.start), ...rest.slice(found.end)];
  }
  return { words: rest, qualifiers };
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

function listed(names: string): string[] {
  return names.replace(/\s+already$/i, '').split(/\s*,\s*(?:and\s+)?|\s+and\s+/);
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
