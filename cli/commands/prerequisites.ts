/** `stemma prerequisites`: what to read before a paper or topic, and why. */
import { describePaper, type PrerequisitesAnswer, StemmaError } from '../../graph/index.ts';
import { type AskingOptions, printAnswer, subjectNamed } from '../run/asking.ts';
import { describeReasons } from '../text/reasons.ts';

export interface PrerequisitesCommandOptions extends AskingOptions {
  readonly limit: string;
  /** The counts behind each reason too. */
  readonly evidence?: boolean;
}

export async function prerequisitesCommand(name: string, options: PrerequisitesCommandOptions): Promise<void> {
  if (!/^[1-9]\d{0,2}$/.test(options.limit)) {
    throw new StemmaError('wrong-use', `--limit wants a whole number from 1 to 999, not "${options.limit}".`);
  }
  await printAnswer(
    options,
    async (engine) => engine.prerequisites({ of: await subjectNamed(engine, name), limit: Number(options.limit) }),
    (answer) => prerequisitesInWords(answer, options.evidence === true),
  );
}

export function prerequisitesInWords({ prerequisites, papers }: PrerequisitesAnswer, withEvidence: boolean): string {
  if (prerequisites.length === 0) return 'Nothing older is connected with it in this graph.';
  const byId = new Map(papers.map((each) => [each.id, each]));
  return prerequisites
    .flatMap((each, at) => [
      `${String(at + 1).padStart(3)}. ${describePaper(each.paper)}`,
      `       ${each.says}`,
      ...(withEvidence ? describeReasons(each, byId).map((reason) => `         ${reason}`) : []),
    ])
    .join('\n');
}
