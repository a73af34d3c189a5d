/** Finds the sentence that says what a term means. */
import { wholeSentences } from './summary.ts';

/** A definition names a kind of thing, then says what sets this one apart: "a bone disease characterized by …". */
const kind = `(?:[\\w'-]+,? ){1,6}?(?<!, )(?:that|(?:in |by )?which|where(?:by)?|(?:characteri[sz]ed|caused) by|based on|(?:used|aiming|designed) (?:to|for)|for \\w+ing) `;
/** What follows the term, best first. */
const definers = [
  `(?:(?:is|are|can be) (?:\\w+ly )?defined as |refers? to |(?:is|are) (?:an?|the) ${kind})`,
  // A plural has no article: "TALENs are proteins that …".
  `are (?=[\\w ,-]*s )${kind}`,
  '(?:(?:denotes?|consists? of|comprises?) |(?:is|are) (?:the \\w+|a (?:way|process|feature)) (?:of|to) )',
];
/** Signs that a sentence is no definition: it praises the term, reports a result, or says why it matters. */
const undefining = [
  /\b(?:we|our|but|though|this (?:study|paper|work)|(?:that|which) ha(?:s|ve)|the (?:first|best|most))\b/i,
  /\b(?:is|are) (?:an?|the) (?:\w+ly )?(?:major|leading|key|common|popular|advanced|emerging|promising|effective|vital|well-known|used)\b/i,
  /\b(?:concern|threat|challenge|problem|burden|issue|topic|component|area|parameter)s? (?:that|which|for)\b/i,
];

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
    `\\b(?:called|termed|named|known as|we call) (?:the )?["“]?${name}["”]?(?=[,.;:]| \\(| (?:that|which) )`,
    `${subject}${definers[2]}`,
  ].map((pattern) => new RegExp(pattern, 'i'));
  const sentences = wholeSentences(text).filter((each) => each.toLowerCase().includes(words[0].toLowerCase()));
  for (const [rank, pattern] of patterns.entries()) {
    const isIntroduction = rank === 2 || rank === 3;
    const sentence = sentences.find(
      (each) => pattern.test(each) && (isIntroduction || !undefining.some((words) => words.test(each))),
    );
    if (sentence !== undefined) return { sentence, rank };
  }
  return undefined;
}
