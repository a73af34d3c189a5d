/** `stemma topics`: which subjects the graph, or one subject, falls into, in two levels with their key papers. */
import { type Cluster, type ClustersAnswer, labelsOf, type Paper } from '../../graph/index.ts';
import { type AskingOptions, printAnswer, subjectNamed } from '../run/asking.ts';
import { counted } from '../text/report.ts';

export async function topicsCommand(name: string | undefined, options: AskingOptions): Promise<void> {
  await printAnswer(
    options,
    async (engine) => engine.clusters(name === undefined ? {} : { of: await subjectNamed(engine, name) }),
    topicsInWords,
  );
}

export function topicsInWords({ clusters }: ClustersAnswer): string {
  return clusters
    .map(({ terms, members, recorded, keyPapers, parts }) => {
      const size = counted(Math.max(members.length, recorded), 'paper');
      return [`${nameOf(terms)} (${size}): ${examples(keyPapers)}`, ...parts.map(partLine)].join('\n');
    })
    .join('\n\n');
}

function partLine({ terms, keyPapers }: Cluster['parts'][number]): string {
  return `  ${nameOf(terms)}: ${examples(keyPapers)}`;
}

function nameOf(terms: readonly string[]): string {
  return terms.slice(0, 3).join(', ');
}

function examples(papers: readonly Paper[]): string {
  return [...labelsOf(papers).values()].join(', ');
}
