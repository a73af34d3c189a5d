/** Made-up titles, names and topics, as unevenly spread as real ones. */
const syllables = Array.from('bdfgklmnprtvz').flatMap((consonant) => Array.from('aeiou', (vowel) => consonant + vowel));
const vocabulary = 60_000;
const people = 100_000;

/** A few words are frequent, most are rare, as in titles. */
export function words(random: () => number, count: number): string {
  return Array.from({ length: count }, () => word(Math.floor(vocabulary * random() ** 3))).join(' ');
}

function word(number: number): string {
  const count = syllables.length;
  return [number, number / count, number / count ** 2].map((rest) => syllables[Math.floor(rest) % count]).join('');
}

export function person(random: () => number): string {
  // An ending that no word of a title has: else half the titles would name somebody.
  return `${capitalized(word(Math.floor(100 * random())))} ${capitalized(word(Math.floor(people * random())))}sen`;
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** One title in ten begins with a name and a colon. */
export function madeTitle(random: () => number): string {
  const name = random() < 0.1 ? `${capitalized(words(random, 1 + Math.floor(2 * random())))}: ` : '';
  return name + capitalized(words(random, 5 + Math.floor(6 * random())));
}

const mainTopics = 300;
const keywords = 200_000;

/** As OpenAlex gives them: one of a few large topics, then two to six of many keywords. */
export function madeTopics(random: () => number): string[] {
  const further = Array.from({ length: 2 + Math.floor(5 * random()) }, () => mainTopics + keywords * random() ** 4);
  return [...new Set([mainTopics * random() ** 2, ...further].map((number) => topicName(Math.floor(number))))];
}

/** Smaller numbers have more papers. */
export function topicName(number: number): string {
  return `${capitalized(word((number * 7919) % vocabulary))} ${word(number)}ry`;
}
