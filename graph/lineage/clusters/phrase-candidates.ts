/** Proposes names for groups of papers: the noun phrases that their titles and keywords have most often. */
import { addTo, groupBy, tally } from '../../model/group-by.ts';
import { isName, type Phrase, phrasesOf } from './text-phrases.ts';

export interface PaperText {
  readonly title: string;
  readonly keywords?: readonly string[];
  readonly abstract?: string | null;
}

export interface CandidatePhrase {
  /** In lower case, except for acronyms. */
  readonly spelling: string;
  readonly stems: readonly string[];
  /** The share of its uses in which it is a whole noun phrase: "amphibians" often is, "networks" seldom. */
  readonly alone: number;
  /** The texts that have it, by group. */
  readonly texts: ReadonlyMap<number, ReadonlySet<PaperText>>;
}

/** One place where a phrase appears. */
interface Use {
  readonly phrase: Phrase;
  readonly group: number;
  readonly text: PaperText;
}

/** A name is in at least two texts of its group, unless there are fewer texts than this in all. */
const fewTexts = 40;
/** A term is a piece of a longer one if it seldom ends a noun phrase ("mental") or mostly follows one word ("Trade Center"). */
const whole = { minLast: 0.4, maxAfterOneWord: 0.7 } as const;

/** @param perGroup how many of its most frequent phrases each group proposes */
export function candidatePhrases(groups: readonly (readonly PaperText[])[], perGroup = 25): CandidatePhrase[] {
  const minTexts = groups.flat().length < fewTexts ? 1 : 2;
  const uses = new Map<string, Use[]>();
  groups.forEach((texts, group) => {
    for (const text of texts) {
      for (const part of [text.title, ...(text.keywords ?? [])]) {
        for (const phrase of phrasesOf(part)) addTo(uses, phrase.key, { phrase, group, text });
      }
    }
  });
  const phrases = [...uses]
    .filter(([, own]) => own.length >= minTexts && isWhole(own))
    .map(([key, own]) => ({
      spelling: usualSpelling(own),
      stems: key.split(' '),
      alone: shareAlone(own),
      texts: textsOf(own),
    }))
    .filter(({ spelling }) => isName(spelling));
  const best = groups.flatMap((_, group) => {
    const count = ({ texts }: CandidatePhrase): number => texts.get(group)?.size ?? 0;
    return phrases
      .filter((phrase) => count(phrase) >= minTexts)
      .sort((a, b) => count(b) * b.stems.length - count(a) * a.stems.length || (a.spelling < b.spelling ? -1 : 1))
      .slice(0, perGroup);
  });
  return [...new Set(best)];
}

function isWhole(uses: readonly Use[]): boolean {
  if (uses.filter(({ phrase }) => phrase.isLast).length < whole.minLast * uses.length) return false;
  const afterWord = tally(uses.map(({ phrase }) => phrase.before));
  afterWord.delete(undefined);
  return Math.max(...afterWord.values()) < whole.maxAfterOneWord * uses.length;
}

function shareAlone(uses: readonly Use[]): number {
  return uses.filter(({ phrase }) => phrase.isLast && phrase.before === undefined).length / (uses.length + 1);
}

function textsOf(uses: readonly Use[]): CandidatePhrase['texts'] {
  const byGroup = groupBy(uses, ({ group }) => group);
  return new Map([...byGroup].map(([group, own]) => [group, new Set(own.map(({ text }) => text))]));
}

/** The most frequent spelling at the end of a noun phrase. Acronyms and single words in the plural count three times: "seabirds", "COVID-19". */
function usualSpelling(uses: readonly Use[]): string {
  const spellings = groupBy(
    uses.filter(({ phrase }) => phrase.isLast),
    ({ phrase }) => phrase.spelling,
  );
  const votes = (spelling: string): number =>
    spellings.get(spelling)!.length * (/^\S+s$|\b\p{Lu}{2}/u.test(spelling) ? 3 : 1);
  return [...spellings.keys()].sort((a, b) => votes(b) - votes(a) || (a < b ? -1 : 1))[0]!;
}
