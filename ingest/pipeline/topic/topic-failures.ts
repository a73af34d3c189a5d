/** Why a topic was not fetched, with what the user can do about it. */
import { StemmaError } from '../../../graph/model/errors.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { allMeanings, type TopicMeaning, topicCommand } from '../../../graph/model/topic.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { topicSources } from './search-topic.ts';

const keyHint = 'set STEMMA_OPENALEX_KEY to a free key from https://openalex.org/settings/api';

/** @param hasWeakHits another source answered in place of the one that failed */
export function notSearched(words: string, sources: readonly MetadataSource[], hasWeakHits = false): StemmaError {
  const failure = (why: string, hint: string) =>
    new StemmaError('source-unavailable', `"${words}" was not fetched: ${why}.`, { hint });
  const able = topicSources(sources);
  if (able.length === 0) return failure('none of the sources searches by topic', 'Use openalex, s2 or crossref.');
  const problems = able.flatMap((source) => source.problems?.() ?? []);
  const reasons = new Set(problems.map(({ reason }) => reason));
  if (reasons.has('offline')) return failure('Stemma runs offline', 'Run it without --offline and STEMMA_OFFLINE.');
  if (reasons.has('budget')) {
    return failure(
      "today's budget at OpenAlex is spent",
      `Try again after midnight UTC, ${keyHint}, or use --sources s2,crossref.`,
    );
  }
  const details = [...new Set(problems.map(({ detail }) => detail))].join('; ');
  if (!hasWeakHits && reasons.size === 1 && reasons.has('unreachable'))
    return failure('no source could be reached', `Try again when you are online (${details}).`);
  const why = hasWeakHits ? 'the hits of the sources that answered share too few references' : 'no source answered';
  return failure(`${why}${details && ` (${details})`}`, `Try again in a few minutes, or ${keyHint}.`);
}

export function noHits(words: string): StemmaError {
  return new StemmaError('not-found', `No paper was found for "${words}".`, {
    hint: 'Check the spelling, or use fewer words, in English.',
  });
}

export function tooFewReferences(words: string, hits: number, withReferences: number): StemmaError {
  const found = `${counted(hits, 'paper was', 'papers were')} found for "${words}"`;
  return new StemmaError(
    'not-found',
    `${found}, ${withReferences} with known references: too few shared references to tell what the topic builds on.`,
    { hint: 'Try a broader topic, or start from one paper or a folder of PDFs.' },
  );
}

export function severalMeanings(words: string, meanings: readonly TopicMeaning[]): StemmaError {
  const choices = meanings.map(
    ({ topic, papers, example }) => `\n  ${topicCommand(topic)}\n    ${papers} hits, such as "${shorten(example, 70)}"`,
  );
  return new StemmaError(
    'ambiguous',
    `"${words}" has several meanings, whose papers hardly cite each other. Choose one:${choices.join('')}`,
    { hint: `To fetch them together: ${topicCommand(`${words} ${allMeanings}`)}` },
  );
}
