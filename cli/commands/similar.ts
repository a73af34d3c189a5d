/** `stemma similar`: papers that are cited with a paper, or with those of a topic, and cite the same. */
import { type SimilarAnswer, StemmaError } from '../../graph/index.ts';
import { type AskingOptions, printAnswer, subjectNamed } from '../run/asking.ts';
import { counted, inColumns, usualPapers } from '../text/paper-lines.ts';

export async function similarCommand(name: string, options: AskingOptions & { readonly limit: string }): Promise<void> {
  const limit = Number(options.limit);
  if (!/^[1-9]\d{0,2}$/.test(options.limit)) {
    throw new StemmaError('wrong-use', `--limit wants a whole number from 1 to 999, not "${options.limit}".`);
  }
  await printAnswer(
    options,
    async (engine) => engine.similar({ of: await subjectNamed(engine, name), limit }),
    (answer) => similarInWords(answer, limit),
  );
}

export function similarInWords({ papers }: SimilarAnswer, limit = usualPapers, list = inColumns): string {
  return list(
    papers
      .slice(0, limit)
      .map(({ paper, coCitations, sharedReferences }) => [
        paper,
        `cited together by ${coCitations}, ${counted(sharedReferences, 'reference')} shared`,
      ]),
  );
}
