/**
 * What a printed name says of its author: "L. Lamport", "Lamport, Leslie" and "Leslie B. Lamport" could be one person. Who is one
 * person, `authors.ts` decides.
 */
import { distance } from 'fastest-levenshtein';
import { fold } from '../model/folding.ts';
import { releasedSurname } from '../model/name-parts.ts';

/** Surnames that so many people have that an initial tells nobody. */
const common = new Set(
  `li wang zhang liu chen yang huang zhao wu zhou xu sun ma zhu hu guo he lin gao luo zheng liang xie tang feng deng cao peng
   zeng xiao tian dong pan cai jiang yu du ye cheng wei su lu ding ren shen yao kim lee park choi jung kang cho yoon jang lim
   han shin kwon song hong nguyen tran le pham singh kumar sharma gupta shah patel rao reddy jain agarwal smith johnson jones
   brown williams miller davis wilson taylor martin anderson thomas jackson white harris clark lewis walker hall young king
   wright scott green baker adams nelson hill campbell mitchell roberts tanaka suzuki sato ito yamamoto muller schmidt garcia
   rodriguez lopez martinez gonzalez perez silva santos`.split(/\s+/),
);

/** Short forms of first names, each after the names that it may stand for. */
const shortForms = new Map(
  `michael mike, joseph joe, samuel sam, daniel dan danny, timothy tim, david dave, james jim, robert bob rob, william bill will,
   thomas tom, steven steve, stephen steve, benjamin ben, matthew matt, kenneth ken, richard rick dick rich, edward ed, andrew andy,
   christopher chris, alexander alex, nicholas nick, anthony tony, gregory greg, jeffrey jeff, patrick pat, ronald ron, donald don,
   philip phil, stanley stan, douglas doug, alan al, albert al, lawrence larry, peter pete, charles charlie, frederick fred,
   gerald jerry, jonathan jon, katherine kathy, susan sue, deborah debbie, russell rusty, divyakant divy, raymond ray`
    .split(/,\s+/)
    .map((names) => names.split(' '))
    .map(([full, ...short]) => [full!, short] as const),
);

const longestName = 200;
/** From this length on, a first name that differs by one letter inside can be a misprint. */
const longName = 8;

/** Not what lists print in place of further authors, nor a sentence. */
export function isPerson(name: string): boolean {
  return name.length <= longestName && !/^(?:(?:and )?(?:et al|others)|anonymous|unknown|n a)?$/.test(fold(name));
}

const organization =
  /\b(?:corporation|corp|inc|ltd|llc|gmbh|foundation|consortium|university|institute|laborator\w+|project|team|group|committee|council)\b/i;

export interface NameParts {
  readonly family: string;
  /** Words and initials, the first one first. */
  readonly given: readonly string[];
  /** Whether the surname alone says little. */
  readonly isCommon: boolean;
}

export function partsOf(name: string): NameParts {
  if (organization.test(name)) return { family: fold(name), given: [], isCommon: false };
  const family = releasedSurname(name);
  const rest = name.replace(family, ' ').replace(/\([^)]*\)|\b(?:jr|sr|ii|iii|iv|phd)\b/gi, ' ');
  // "BW Lampson": capitals without a full stop are initials.
  const spaced = rest.replace(/(?<!\p{L})\p{Lu}{2,3}(?!\p{L})/gu, (initials) => [...initials].join(' '));
  const given = fold(spaced).split(' ');
  const folded = fold(family) || name;
  return { family: folded, given: given.filter((word) => word !== ''), isCommon: common.has(folded) };
}

/** Names with different keys are never one author: the surname, with the initial where many have the surname. */
export function authorKey({ family, given, isCommon }: NameParts): string {
  return isCommon ? `${family} ${given[0]?.[0] ?? ''}`.trim() : family;
}

/** Whether nothing speaks against both names, of one surname, being one person's. */
export function couldBeOne(a: NameParts, b: NameParts): boolean {
  const length = Math.min(a.given.length, b.given.length);
  return a.given.slice(0, length).every((word, at) => {
    const other = b.given[at]!;
    return word.length === 1 || other.length === 1
      ? word[0] === other[0]
      : word === other || isShortForm(word, other) || isMisprint(word, other);
  });
}

/** Of two names that could be one: whether that is enough, unless they could be somebody else's too. */
export function isTelling(a: NameParts, b: NameParts): boolean {
  const [first, other] = [a.given[0], b.given[0]];
  if (first === undefined || other === undefined) return false;
  return !a.isCommon || (first === other && first.length > 1);
}

function isShortForm(a: string, b: string): boolean {
  return shortForms.get(a)?.includes(b) || shortForms.get(b)?.includes(a) || false;
}

/** "Anastasia" and "Anastassia", but not "Daniel" and "Daniela", nor "Roberto" and "Roberta". */
function isMisprint(a: string, b: string): boolean {
  return Math.min(a.length, b.length) >= longName && a.at(-1) === b.at(-1) && a[0] === b[0] && distance(a, b) === 1;
}

/** Of the spellings of a person's name, the one to show has the least: a first name in full, without further ones, properly written. */
export function oddityOf(name: string, { given }: NameParts): number {
  const faults = [
    given.every((word) => word.length === 1),
    name.includes(','),
    name === name.toUpperCase(),
    given.length > 1,
    /(?<!\p{L})\p{Lu}(?![\p{L}.'’])/u.test(name),
    !/[^\p{ASCII}]/u.test(name),
  ];
  return faults.reduce((sum, isFault) => 2 * sum + (isFault ? 1 : 0), 0);
}
