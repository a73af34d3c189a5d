/** Politeness and other words around a question that say nothing about it; `phrases.ts` explains the notation. */
import { phrasesOf } from './phrases.ts';
import { foldedText, type Word } from './sentence.ts';

const isOpening = phrasesOf(`
  hi/hello/hey/dear/good_morning/good_evening there/all/everybody/everyone/stemma?,
  please, pls, plz, kindly, so, ok, okay, well, um, and, but, now, thanks, sorry, excuse me, quick? question, just, simply,
  can/could/would/will you/i/we/somebody/someone/anybody please/kindly/maybe? help? me? find/understand/see?,
  can/may i see/get/have/find/ask/know, help me to?,
  tell/show/give/list/find/get/name/display/draw/recommend/suggest/make/create/build/write/search/fetch/print/prepare/propose/see to? me/us? for? please?,
  i/we want/would_like/would_love/need/wish/try/am_trying/have to? know/see/find/find_out/hear/ask/get/have/look_at/look_for,
  i/we am/are? looking/look/searching/search for?, i/we am/are? interested_in/curious_about/curious/wondering/wondering_about/wonder,
  i/we want/would_like/need, do you know/have, is/are there, have you got, i have a question, what/how about, any idea,
  the/a/an? list/overview of, explain to? me?,
  i am new/a_beginner/a_student/a_novice here?,
  i am new to/in this/the? field/area/topic/subject/research/distributed_systems/databases/computer_science`);

const isClosing = phrasesOf(`
  please, pls, plz, thanks, thanks/thank_you very_much? in_advance?, thx, ty, cheers, merci, danke, for me, if possible, exactly, anyway, right, ok,
  in/of this/the/your graph/field/collection/data/database, here, in short, briefly, shortly, at all, so far, up_to/until/till now, to date,
  and why, or so/something, do you know, can you tell me?, i wonder,
  that? are/is the? most? cited/important/influential/popular/relevant/famous/best`);

/** "Tell me" opens a question, "tell me about" is one. */
const isContinuation = phrasesOf('about, to, on, up, into, started, me, us');

const longest = 9;

/** The question itself; a text of nothing but such words stays as it is. */
export function withoutWrapping(words: readonly Word[], only?: 'opening'): readonly Word[] {
  let rest = words;
  for (;;) {
    const start = openingOf(rest);
    const end = rest.length - (only === 'opening' ? 0 : closingOf(rest));
    if (start >= end || (start === 0 && end === rest.length)) return rest;
    rest = rest.slice(start, end);
  }
}

function openingOf(words: readonly Word[]): number {
  const isWhole = (length: number) => !isContinuation(words[length]?.folded ?? '');
  return lengths(words).find((length) => isWhole(length) && isOpening(foldedText(words.slice(0, length)))) ?? 0;
}

function closingOf(words: readonly Word[]): number {
  return lengths(words).find((length) => isClosing(foldedText(words.slice(-length)))) ?? 0;
}

function lengths(words: readonly Word[]): number[] {
  return Array.from({ length: Math.min(longest, words.length) }, (_, at) => Math.min(longest, words.length) - at);
}
