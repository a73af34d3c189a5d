/** Recognises tools, instruments and data sets by the words of their titles. */

const toolWords =
  /\b(?:data ?sets?|corp(?:us|ora)|benchmarks?|tool(?:kit|box)(?:e?s)?|packages?|software|questionnaires?|rating scales?)\b/i;
/** Software that is cited like a book, also as Web of Science shortens it. */
const program = /\b(?:in|with|using) R\b|^R\b:? (?:a )?lang|\bstat\w* softw|\busers? ?(?:manual|man\b)/i;
/** Scales and checklists are cited by whoever measures with them. */
const instrument =
  /\b(?:psychometric|checklist|(?:screening|symptom) scale|(?:brief|retrospective) measure\b)|(?<!-|\b(?:at|to|of|large|small|fine|landscape) )\b(?:scale|inventory)(?::| \(|\.?$)|\b(?:develop|valid|reliab).*(?<!-)\b(?:scale|inventory|self-report measure)\b(?!-)/i;
const toolVenue = /^(?:sci(?:entific)? data|data(?: in)? brief|data|softwarex)$|\b(?:stat\w*|open source) softw/i;

export function isToolVenue(venue: string): boolean {
  return toolVenue.test(venue);
}

export function namesTool(text: string): boolean {
  return toolWords.test(text) || program.test(text) || instrument.test(text);
}
