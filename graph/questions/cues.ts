/**
 * Words that say what is asked wherever they stand, for questions that fit no pattern. `phrases.ts` explains the notation.
 * Verbs such as "influenced" are no cues: their direction depends on the order of the words.
 */
import { phrasesOf } from './phrases.ts';
import type { Ask } from './reading.ts';
import { foldedText, type Word } from './sentence.ts';
import { vocabulary as v } from './vocabulary.ts';

/** May stand in any question. */
const neutral = `${v.filler}, ${v.what}, ${v.which}, ${v.that}, ${v.aux}, ${v.i}, ${v.things}, ${v.and},
  of, for, on, in, to, about, with, at, am, its, their, them, they, those, our, here, please, help, like to, want~, few, couple, top,
  show, give, list, find, tell, recommend~, suggest~, looking for, example~, worth, out there, actual, kind of, field, literature, anywhere, curious`;

const studying = `${v.needs}, ${v.reads}, ${v.learns}, ${v.starts}, ${v.before}, how, why, where, get, or, so, if, properly, fully,
  well, sense, make, concept~, material~, new to, from scratch/zero, easy, easier, simpler, minimum, able`;

interface Cues {
  readonly ask: Ask;
  /** One of these must be there. */
  readonly cues: string;
  /** May be there too. */
  readonly beside: string;
}

/** The first that fits is meant. */
const table: readonly Cues[] = [
  {
    ask: 'compare',
    cues: `${v.compares}, ${v.comparison}, ${v.differs}, vs, versus, in common, side by side, head to head, apart, stack~ up,
      tradeoff~, agree, disagree, overlap~, pros and cons, differently, same, similar, alike, share~`,
    beside: `how, where, between, against, from, as, or, than, set~, put, make~, both, two, way~, basically, ${v.explains}, ${v.references}`,
  },
  {
    ask: 'path',
    cues: `${v.path}, ${v.connects}, ${v.trace}, in between, intermediate, stepping stone~, trail, thread, hop~, through what, walk me, story, end~ up in`,
    beside: `how, between, from, back, through, via, two, one, shortest, citation~, all the way, up, ${v.gets}, ${v.influences}`,
  },
  {
    ask: 'plan',
    cues: `${v.plan}, up to speed, step by step, week by week, reading group/sequence, in order, from scratch/zero, teach me, ramp up`,
    beside: `${studying}, ${v.makes}, ${v.prerequisites}, put together, design, organize, up, map out, track, total, spare, each/every week, toward~, end~, lead~, cover~, advanced, from`,
  },
  {
    ask: 'prerequisites',
    cues: `${v.prerequisites}, beforehand, assume~, presuppose~, prepare~, prep, warm up, primer~, ready, pre reading~,
      prior/previous knowledge/reading, read~/know/learn/study/understand/cover/else first/before, before i? read~/tackle~/start~/study~/dive~,
      where do/should/to/can i/we? start/begin, start/begin with, starting point~, to/for understand~, make sense of, am i missing,
      ahead of, familiar with`,
    beside: `${studying}, ${v.people}, reader~, jump~/go/dive~ straight/right? in/into/to, expect~, familiar`,
  },
  {
    ask: 'similar',
    cues: `${v.similar}, similar, resemble~, comparable, akin, closest, analog~, analogue~, rival~, cousin~, counterpart~,
      same/similar idea~/problem~/vein/spirit/topic/thing/style/lines/space/kind/area/goal~/ground, closely related, look~ like, also read, would i like/enjoy, along those/these lines, more like, else like`,
    beside: `as, like, nearest, along, another, tackle~, solve~, address~, cover~, try~, ${v.reads}`,
  },
  {
    ask: 'systems',
    cues: `${v.inPractice}, production, industry, commercial, real world/life, open source, product~, company, companies, software~,
      implementations, deployed, deployments, adopters, adoption, under the hood, system~/database~/store~/tool~/service~ using/use/implement~/run~,
      run~ on top of`,
    beside: `${v.systems}, ${v.uses}, ${v.people}, rely~, who, where, ship~, engine~, by, inside, internally, built/based on`,
  },
  {
    ask: 'subjects',
    cues: `${v.subjects}, ${v.divided}, taxonomy, landscape, map, breakdown, break down, strand~, kinds, types, families, flavors, flavours,
      schools of thought, lines of, classification, classify, categorize, aspects, facets`,
    beside:
      'how, break, sub, down, up, out, into, under, within, inside, narrower, smaller, broad, various, by, make~, cover~, include~, overview',
  },
  {
    ask: 'authors',
    cues: `researcher~, scientist~, pioneer~, expert~, scholar~, professor~, authors, authorities, figures, names, contributors, minds,
      founders, leaders, whose work/paper~, who is/s who, who are, laid the foundation~/groundwork,
      who has/did? publish~/wrote/written/write~/done the? most`,
    beside: `${v.who}, ${v.people}, know, should i read, ${v.shaped}, follow, behind, most, biggest, prolific, active, founding, area, community`,
  },
  {
    ask: 'ancestors',
    cues: `${v.ancestors}, antecedent~, prehistory, prior/previous art/work/research/paper~, earlier/older work/paper~/idea~/research behind,
      its/their idea~/inspiration from?`,
    beside: 'where, from, behind, get, got, take~, took, borrow~, back, trace, originally',
  },
  {
    ask: 'descendants',
    cues: `descendant~, successor~, legacy, offshoot~, spin off~, sequel~, follow up/ups/on, read/came/come~/happen~/idea~/it next, since then/it, from there, afterwards`,
    beside: `where, ${v.people}, take, took, taken, go, gone, went, come~, came, happen~, read, after`,
  },
  {
    ask: 'paper',
    cues: `summary, summarize, gist, tl dr, tldr, abstract, main/key/big/core/basic idea~/point~/contribution~/insight~/takeaway~/result~,
      what/which problem, what mean~, in a nutshell, in plain/simple english/words/terms, big deal, original`,
    beside: `${v.explains}, ${v.says}, solve~, address~, try~, behind, one sentence/paragraph`,
  },
];

const compiled = table.map(({ ask, cues, beside }) => ({ ask, isCue: phrasesOf(cues), isBeside: phrasesOf(beside) }));
export const isNeutral = phrasesOf(neutral);
const longestPhrase = 5;

export interface Cued {
  readonly ask: Ask;
  /** Whether all other words go with this question too. */
  readonly isWhole: boolean;
}

/**
 * Finds the questions that some words have a cue of.
 * @param runs the words before, between and after the names
 * @param implied a question that needs no cue
 */
export function cuedQuestions(runs: readonly (readonly Word[])[], implied?: Ask): Cued[] {
  const phrases = runs.map(phrasesIn);
  return compiled.flatMap(({ ask, isCue, isBeside }) => {
    if (ask !== implied && !phrases.flat().some(({ text }) => isCue(text))) return [];
    const isWhole = runs.every(({ length }, at) => {
      const reached = new Set([0]);
      for (const { start, end, text } of phrases[at]!) {
        if (reached.has(start) && (isCue(text) || isBeside(text) || isNeutral(text))) reached.add(end);
      }
      return reached.has(length);
    });
    return [{ ask, isWhole }];
  });
}

/** In the order of their first words. */
function phrasesIn(words: readonly Word[]) {
  return words.flatMap((_, start) =>
    Array.from({ length: Math.min(longestPhrase, words.length - start) }, (_, more) => {
      const end = start + more + 1;
      return { start, end, text: foldedText(words.slice(start, end)) };
    }),
  );
}
