/** `stemma review`: settling the entries of a list that are ambiguous, unresolved or wrong. */

import type { OnlineOptions } from '../../app/online.ts';
import { printable } from '../../app/printable.ts';
import { configure, type Overrides, warn, withStores } from '../../app/session.ts';
import { parseIdentifier, type ReadingList, shorten } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import {
  type DecisionsAt,
  decisionsToEdit,
  findDecisions,
  readText,
  reviewEntries,
  type Stores,
  searchCandidates,
} from '../../ingest/index.ts';
import { type Applied, type ApplyOptions, applyDecisions } from '../review/apply-decisions.ts';
import { DecisionsKeeper } from '../review/decisions-keeper.ts';
import { findList, wasEdited } from '../review/find-list.ts';
import { keyInput, lineInput } from '../review/input.ts';
import { openLink } from '../review/open-link.ts';
import { type ReviewOutcome, review } from '../review/session.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { print, printJson } from '../run/output.ts';

export interface ReviewCommandOptions extends Overrides, Pick<OnlineOptions, 'offline'> {
  readonly all?: boolean;
  readonly entry?: string;
  readonly apply?: boolean;
  readonly bibliography?: readonly string[];
  readonly names: boolean;
  readonly json?: boolean;
}

const nothingAsked: ReviewOutcome = { shown: 0, settled: 0, skipped: 0, pairs: 0 };

export async function reviewCommand(name: string | undefined, options: ReviewCommandOptions): Promise<void> {
  const config = configure(options);
  const how: ApplyOptions = {
    bibliographies: options.bibliography ?? [],
    names: options.names,
    json: options.json === true,
    offline: options.offline === true,
    config,
  };
  await withStores(config, { create: false }, async (stores) => {
    const list = findList(stores.library, name);
    if (await wasEdited(list))
      warn(`${list.origin} has changed since it was ingested; run stemma ingest to update it.`);
    const file = await findDecisions(list, config.home);
    // A file that came from another machine, or was written by hand, counts before anything is asked.
    const isNew = (file.json ?? undefined) !== stores.library.lists.decisions().get(list.id) && file.json !== null;
    const first = isNew || options.apply === true ? await applyDecisions(stores, list, how) : null;
    const asked = options.apply === true ? null : await askPerson(stores, list, file, options);
    const last = asked?.hasChanged === true ? await applyDecisions(stores, list, how) : null;
    printOutcome(list, asked?.file ?? file, asked?.outcome ?? nothingAsked, [first, last], how.json);
  });
}

async function askPerson(stores: Stores, list: ReadingList, file: DecisionsAt, options: ReviewCommandOptions) {
  const { entries } = await reviewEntries(stores, list.id, {
    all: options.all === true,
    ...(options.entry === undefined ? {} : { words: options.entry }),
  });
  const say = (text: string) => void process.stderr.write(printable(text));
  if (entries.length === 0) {
    say(options.entry === undefined ? 'This list has no open entries.\n' : `No entry contains "${options.entry}".\n`);
    return null;
  }
  const read = async () => decisionsToEdit(stores.library, list.id, await readText(file.path));
  const keeper = new DecisionsKeeper({ path: file.path, read }, list.id, new Date().toISOString().slice(0, 10));
  const { stdin, stderr } = process;
  const hasKeys = stdin.isTTY && stderr.isTTY;
  const input = hasKeys ? keyInput(stdin, stderr) : lineInput(stdin);
  try {
    const outcome = await review(entries, {
      input,
      say,
      keeper,
      search: (words) => searchCandidates(stores.graph, words),
      identify: (text) => identify(stores, text),
      // Without a person at the keys nobody looks at a browser.
      open: hasKeys ? openLink : () => {},
    });
    return { outcome, hasChanged: keeper.hasChanged, file: { path: keeper.path, json: await readText(keeper.path) } };
  } finally {
    input.close();
  }
}

async function identify({ graph }: Stores, text: string): Promise<{ id: string; title: string | null } | null> {
  const key = parseIdentifier(text);
  const [paper] = (await graph.papers(key === null ? [text] : [text, key])).values();
  if (paper !== undefined) return { id: paper.id, title: paper.title };
  return key === null ? null : { id: key, title: null };
}

function printOutcome(
  list: ReadingList,
  { path, json }: DecisionsAt,
  outcome: ReviewOutcome,
  applied: readonly (Applied | null)[],
  asJson: boolean,
): void {
  const changed = applied.flatMap((one) => one?.changed ?? []);
  const warnings = [...new Set(applied.flatMap((one) => one?.warnings ?? []))];
  if (applied.some((one) => one?.partsMissing === true)) process.exitCode = exitCodes.partsMissing;
  if (asJson) {
    printJson({ list: list.id, file: json === null ? null : path, ...outcome, changed, warnings });
    return;
  }
  for (const warning of warnings) warn(warning);
  const lines = changed.map(({ line, text, before, after }) => {
    const now = after.papers.length === 0 ? after.status : `${after.status}, ${after.papers.join(', ')}`;
    return `line ${line}: ${shorten(text, 60)}: ${before.status} → ${now}`;
  });
  const { shown, settled, skipped, pairs } = outcome;
  const counts = `${settled} settled, ${counted(pairs, 'pair')}, ${skipped} skipped of ${shown} shown`;
  const where = json === null ? 'nothing decided' : `decisions are in ${path}`;
  print([...lines, `${list.title}: ${counts}; ${where}.`].join('\n'));
}
