/** Finds the sentence that says what a term means. */
import { wholeSentences } from './summary.ts';

const article = '(?:an?|the|one of)';
/** What follows the term, best first. */
const definers = [
  `(?:(?:is|are|can be) (?:\\w+ly )?defined as|refers? to|(?:is|are) (?:\\w+ly )?${article}) `,
  // A plural has no article: "TALENs are proteins that …".
  'are (?:[\\w-]+,? ){0,4}\\w+s (?:that|which|for|of|in which) ',
  '(?:provides?|represents?|constitutes?|denotes?|consists? of|comprises?|encodes?|functions? as|serves? as) ',
];
/** Such a sentence praises the term, or reports a result. */
const undefining =
  /\b(?:we|our|this (?:study|paper|work)|(?:is|are) (?:an?|the) (?:most|first|best|major|leading|key))\b/i;

/**
 * Returns the sentence that defines the term best, with its rank: 0 is a plain definition, higher ones say less. The term must be
 * the sentence's subject, be introduced by it ("we present X, a …"), or be the name that it gives ("…, termed X").
 */
export function findDefinition(text: string, term: string): { sentence: string; rank: number } | undefined {
  const words = term.replace(/s$/, '').match(/[\p{L}\p{N}]+/gu);
  if (words === null) return undefined;
  // Unicode classes would take longer to compile than to match all abstracts.
  const name = `${words.join('\\W{0,3}')}(?:e?s)?`;
  const head = '(?: (?:systems?|proteins?|methods?|models?|techniques?|algorithms?|loci))?';
  const subject = `^(?:(?:an?|the) )?(?:${name}(?: \\([^()]{1,90}\\))?|[^,;:()]{1,90} \\(${name}\\))${head},? `;
  const patterns = [
    `${subject}${definers[0]}`,
    `${subject}${definers[1]}`,
    `\\b(?:present|introduce|propose|describe)d? (?:the )?${name}(?: \\([^()]{1,60}\\))?(?:[,:]| ?[-–—]) ?an? `,
    `\\b(?:called|termed|named|known as|we call) (?:the )?["“]?${name}(?![\\wÀ-ž])`,
    `${subject}${definers[2]}`,
  ].map((pattern) => new RegExp(pattern, 'i'));
  const sentences = wholeSentences(text).filter((each) => each.toLowerCase().includes(words[0].toLowerCase()));
  for (const [rank, pattern] of patterns.entries()) {
    const isIntroduction = rank === 2 || rank === 3;
    const sentence = sentences.find((each) => pattern.test(each) && (isIntroduction || !undefining.test(each)));
    if (sentence !== undefined) return { sentence, rank };
  }
  return undefined;
}
