import { inputSchema, questionContext, sayMeanings } from '../../graph/catalog/definition.ts';
import { fromText } from '../../graph/catalog/from-text.ts';
import { type QuestionName, questions } from '../../graph/catalog/questions.ts';
import { StemmaError, type Subject } from '../../graph/index.ts';
import { type AskingOptions, withEngine } from '../run/asking.ts';
import { print, printJson, tell } from '../run/output.ts';
import { answerNotes, namedTexts } from '../text/answer-text.ts';
import { largeTopicNote, thinTopicNotes } from '../text/completeness-note.ts';

/** Arguments and options together, by the names of the parameters. */
export type GivenOptions = AskingOptions & Readonly<Record<string, unknown>>;

export async function questionCommand<N extends QuestionName>(name: N, given: GivenOptions): Promise<void> {
  const input = checkedInput(name, given);
  const answer = await withEngine(given, (engine) =>
    questions[name].handle(input, questionContext(engine, undefined, reportMeanings)),
  );
  if (given.json === true) return printJson(answer);
  const view = {
    limit: Number.POSITIVE_INFINITY,
    evidence: given.evidence === true,
    columns: process.stdout.columns,
    all: given.all === true,
    layout: given.dense === true ? 'dense' : given.themes === true ? 'themes' : undefined,
  } as const;
  print(namedTexts[name](answer, view));
  const notes = answerNotes(answer, view, () => 'a higher --limit shows more');
  if (notes !== null) tell('', notes);
}

/** @throws StemmaError `wrong-use` naming every invalid option */
export function checkedInput(name: QuestionName, given: GivenOptions): Record<string, unknown> {
  const { parameters, command } = questions[name];
  const own = Object.fromEntries(Object.keys(parameters).map((key) => [key, given[key]]));
  const { data, error } = inputSchema(questions[name]).safeParse(fromText(parameters, own));
  if (error === undefined) return data;
  const faults = error.issues.map(({ path, message }) => {
    const key = String(path[0]);
    return `${command.arguments.includes(key) ? '' : `--${key} `}"${given[key]}": ${message}`;
  });
  throw new StemmaError('wrong-use', `${faults.join('; ')}.`, { hint: `See stemma ${name} --help.` });
}

/** Says on standard error what else a name may mean, and if its topic is thin. */
export function reportMeanings(name: string, [likeliest, ...others]: readonly [Subject, ...Subject[]]): void {
  if (others.length > 0) tell(sayMeanings(name, likeliest, others));
  const cut = largeTopicNote(likeliest);
  if (cut !== null) tell(cut);
  for (const note of thinTopicNotes([likeliest])) tell(note, '');
}
