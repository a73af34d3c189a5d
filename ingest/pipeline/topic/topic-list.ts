/** The list of a topic: empty until the topic is fetched, then its key papers in Markdown. */
import { escapeMarkdown } from '../../../graph/export/markdown.ts';
import { StemmaError } from '../../../graph/model/errors.ts';
import { fold } from '../../../graph/model/folding.ts';
import { allMeanings, topicHeading } from '../../../graph/model/topic.ts';
import type { SourceRecord } from '../../evidence.ts';
import { alternativesOf, parseTerms } from '../../sources/search-terms.ts';
import { doiInPath } from '../../sources/shared/api-source.ts';

export interface Topic {
  readonly words: string;
  /** Several meanings are fetched together instead of being offered. */
  readonly takesAllMeanings: boolean;
}

const maxLength = 150;

/** @param given what follows "topic:" @throws StemmaError `bad-input` */
export function topicList(given: string) {
  const takesAllMeanings = given.toLowerCase().endsWith(allMeanings);
  const plain = takesAllMeanings ? given.slice(0, -allMeanings.length) : given;
  const words = plain.replace(/^['\s]+|['?.\s]+$/g, '');
  if (fold(words) === '' || words.length > maxLength) {
    const problem = words.length > maxLength ? `is longer than ${maxLength} characters` : 'has no words';
    throw new StemmaError('bad-input', `The topic ${problem}.`, {
      hint: 'Name it in a few words, as in "topic: optimal transport".',
    });
  }
  const name = nameOf(words);
  const topic: Topic = { words, takesAllMeanings };
  const origin = `topic:${words.toLowerCase().replace(/^["“]|["”]$/g, '')}`;
  return { origin, name, text: '', format: 'markdown', topic } as const;
}

export function topicText({ words }: Topic, keyPapers: readonly SourceRecord[]): string {
  const lines = keyPapers.flatMap((record) => {
    const url = urlOf(record);
    return url === null ? [] : `- [${escapeMarkdown(record.title)}](<${url}>)`;
  });
  return `# ${escapeMarkdown(nameOf(words))}\n\n## ${topicHeading}\n\n${lines.join('\n')}\n`;
}

/** Questions take the name as plain words, so it has no operators. */
function nameOf(words: string): string {
  return alternativesOf(parseTerms(words)).join(' or ');
}

function urlOf({ identifiers: { doi, arxiv, openalex, s2 } }: SourceRecord): string | null {
  if (doi !== undefined) return `https://doi.org/${doiInPath(doi)}`;
  if (arxiv !== undefined) return `https://arxiv.org/abs/${arxiv}`;
  if (openalex !== undefined) return `https://openalex.org/${openalex}`;
  return s2 === undefined ? null : `https://www.semanticscholar.org/paper/${s2}`;
}
