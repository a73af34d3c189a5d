/** Stop words and stems: how topics, themes and similarity compare the words of texts. No stored key depends on them. */
import { searchWords } from './folding.ts';
import { memoize } from './memoize.ts';

const grammar = `a about above after against all also an and any are as at be been before being between both but by can
could do does doing for from further had has have how if in into is it its itself made may more most much must near new no nor
not of off on once only or other our out over own per same should so some such than that the their them then there these
they this those through to toward towards under until up upon use used using very via was we were what when where whether
which while who whom whose why will with within without would you your`;

const announcements = `abstract analysis approach approaches article case chapter comparison comparative concept concepts
considerations contribution design effective efficient evaluating evaluation experience experiences extended improved
improving introduction investigation issues lessons making method methods note notes overview paper part perspective
practical practice problem problems proceedings proposal report research review revisited simple some status studies study
survey technique techniques technical theory thesis toward understanding volume work workshop`;

export const grammarWords: ReadonlySet<string> = new Set(grammar.split(/\s+/));
/** Words that name no topic: those of English grammar, and those with which any paper announces itself. */
export const stopWords: ReadonlySet<string> = new Set(`${grammar} ${announcements}`.split(/\s+/));

/** Titles write "Γ-convergence" and "Gamma-convergence" about equally often. */
const greek =
  'alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi omicron pi rho sigma sigma tau upsilon phi chi psi omega';
const greekNames = greek.split(' ');
const alpha = 0x3b1;

/** Returns the folded words of a text, without those of English grammar. */
export function topicWords(text: string): string[] {
  return searchWords(text)
    .filter((word) => !grammarWords.has(word))
    .map((word) => (word.length === 1 ? (greekNames[word.charCodeAt(0) - alpha] ?? word) : word));
}

/** Returns the stems of a text, each once and without stop words. */
export function distinctWords(text: string): string[] {
  const words = topicWords(text).filter((word) => !stopWords.has(word));
  return [...new Set(words.map(stem))];
}

/**
 * Applied in order: British spellings, then endings. Lighter than Porter's stemmer, which takes "organization" for "organ"
 * and "generation" for "general".
 */
const endings: readonly (readonly [RegExp, string])[] = [
  [/[ao]e(?=.{3})/, 'e'],
  [/(?<=^.{2,}[bt])re$/, 'er'],
  [/(?<=^.{3,}[iy])s(?=(?:e|ed|er|ing|ation|ational)$)/, 'z'],
  [/(?<=^.{3,})our(?=(?:al|ing|hood)?$)/, 'or'],
  [/(?<=^.{5,}(?:al|iv))(?:ism|ist|ly)$/, ''],
  [/(?<=log)(?:ical|ic|ist)$/, 'y'],
  [/(?<=^.{3,}ic)al(?:ly)?$/, ''],
  [/(?<=[aeiouy].*)(?<=.{4})(?:ing|(?<!e)ed)$|(?<=^.{4,})e$/, ''],
  [/(?<=^.{3,})([bglmnprt])\1$/, '$1'],
];

/** Returns the same text for the forms of a folded word: "trap" and "trapping", "behaviours" and "behavior". Not for display. */
export const stem = memoize((word): string => {
  const root = singular(word);
  return root.length > 4 ? endings.reduce((text, [ending, plain]) => text.replace(ending, plain), root) : root;
}, 50_000);

export function singular(word: string): string {
  if (word.length < 4 || /\d/.test(word)) return word;
  if (word.endsWith('ies')) return `${word.slice(0, -3)}y`;
  if (/(?:ss|x|ch|sh|z)es$/.test(word)) return word.slice(0, -2);
  return /[^su]s$/.test(word) ? word.slice(0, -1) : word;
}
