/** Expands the examples of `data/question-reader` into sentences, with made-up names. Its README explains the notation. */
import { readdirSync, readFileSync } from 'node:fs';
import type { Intent } from '../../../graph/questions/intents.ts';
import { hashOf, type Role } from '../../../graph/questions/model/question-model.ts';
import { type Qualifiers, takeQualifiers } from '../../../graph/questions/qualifiers.ts';
import { type Word, wordsOf } from '../../../graph/questions/words.ts';
import { randomNumbers } from '../data/copying-model.ts';

export interface Example {
  readonly intent: Intent;
  /** Without qualifiers. Each name is one word, folded as X, and a list is L. */
  readonly words: readonly Word[];
  readonly qualifiers: Qualifiers;
  /** Of each name. */
  readonly roles: readonly Role[];
  /** Counts the lines of all files. */
  readonly line: number;
  /** For the names that it gets. */
  readonly seed: number;
}

export type Random = () => number;

const folder = 'data/question-reader';
const maxSentences = 120;

function linesOf(file: string): string[] {
  return readFileSync(`${folder}/${file}`, 'utf8')
    .split(/\r?\n/)
    .filter((line) => line !== '' && !line.startsWith('#'));
}

export function pick<T>(items: readonly T[], random: Random): T {
  return items[Math.floor(random() * items.length)]!;
}

export function shuffled<T>(items: readonly T[], random: Random): T[] {
  const order = [...items];
  for (let at = order.length - 1; at > 0; at--) {
    const other = Math.floor(random() * (at + 1));
    [order[at], order[other]] = [order[other]!, order[at]!];
  }
  return order;
}

/** Returns groups of names: phrases, single words, short names, references and titles. */
export function readNames(): string[][] {
  return linesOf('names.txt').map((line) => line.split('|'));
}

export function readExamples(): Example[] {
  const sets = new Map(linesOf('sets.txt').map((line) => /^(\w+): (.*)$/.exec(line)!.slice(1) as [string, string]));
  const decks = new Map<string, string[]>();
  let random: Random;
  /** Draws without putting back, so that every alternative occurs. */
  const draw = (alternatives: string): string => {
    if (!decks.get(alternatives)?.length) decks.set(alternatives, shuffled(alternatives.split('|'), random));
    return decks.get(alternatives)!.pop()!;
  };
  const setOf = (name: string): string => sets.get(name) ?? fail(`No set is called <${name}>.`);
  const expand = (text: string): string => {
    const next = text.replace(/\(([^()]*)\)/g, (_, alternatives: string) => draw(alternatives));
    const whole = next === text ? text.replace(/<(\w+)>/g, (_, name: string) => draw(setOf(name))) : next;
    return whole === text ? text : expand(whole);
  };
  let line = 0;
  return readdirSync(`${folder}/examples`)
    .sort()
    .flatMap((file) =>
      linesOf(`examples/${file}`).flatMap((template) => {
        const alternatives = template.replace(/<(\w+)>/g, (_, name: string) => setOf(name)).split('|').length;
        line++;
        // Each line has its own seed, so that editing one leaves the sentences of the others as they are.
        random = randomNumbers(hashOf(template));
        decks.clear();
        return Array.from({ length: Math.min(maxSentences, 3 * alternatives - 1) }, () => {
          const wrapped = `${random() < 0.15 ? '<opening> ' : ''}${template}${random() < 0.12 ? ' <closing>' : ''}`;
          return {
            ...parse(expand(wrapped)),
            intent: file.replace('.txt', '') as Intent,
            line,
            seed: hashOf(`${random()}`),
          };
        });
      }),
    );
}

function parse(sentence: string): Pick<Example, 'words' | 'qualifiers' | 'roles'> {
  const roles = [...sentence.matchAll(/\bX\b|\{(\w+)\}/g)].map(([, role = 'subject']) => role as Role);
  const text = sentence
    .replace(/\{\w+\}/g, 'X')
    .replace(/ +,/g, ',')
    .replace(/\bX([/-])(?=\w)/g, 'X $1 ');
  const typed = wordsOf(text.replaceAll('"', '')).map(({ text, folded }) => ({
    text,
    folded: /^\W*([XL])\W*$/.exec(text)?.[1] ?? folded,
  }));
  const { words, qualifiers } = takeQualifiers(typed, 2026);
  if (words.filter(({ folded }) => folded === 'X').length !== roles.length)
    fail(`Cannot find the names of "${sentence}".`);
  return { words, qualifiers, roles };
}

function fail(message: string): never {
  throw new Error(message);
}
