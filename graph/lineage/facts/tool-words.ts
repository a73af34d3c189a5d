/** Recognises tools and data sets by the words of their titles. */

const toolWords =
  /\b(?:data ?sets?|corp(?:us|ora)|benchmarks?|tool(?:kit|box)(?:e?s)?|packages?|software|questionnaires?|rating scales?)\b/i;
/** Software that is cited like a book, also as Web of Science shortens it. */
const program = /\b(?:in|with|using) R\b|^R\b:? (?:a )?lang|\bstat\w* softw|\busers? ?(?:manual|man\b)/i;

export function namesTool(text: string): boolean {
  return toolWords.test(text) || program.test(text);
}
