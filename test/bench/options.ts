/** Owns the command line of the benchmarks. */
import { parseArgs } from 'node:util';

export interface Options {
  /** Ends within five minutes on two busy cores: fewer runs, nothing at 100 times the size. */
  readonly quick: boolean;
  /** Only hep-th, with the runs of `quick`. */
  readonly hepth: boolean;
  /** The measurements as JSON on standard output. */
  readonly json: boolean;
  /** Only builds and holds ten million citations. */
  readonly memory: boolean;
  /** Checks that the benchmark works: Stemma alone, one run on the small graph. */
  readonly smoke: boolean;
}

export const usage = `usage: npm run bench -- [--quick | --hepth | --smoke] [--json] | --memory [--json]
  --quick    fewer runs and no graph of 35 M citations; ends within five minutes
  --hepth    as --quick, on hep-th alone
  --json     print the measurements as JSON
  --smoke    Stemma alone, one run on the small graph; installs nothing
  --memory   build and hold 10 M citations and say what that takes`;

/** @throws TypeError for an option that does not exist */
export function readOptions(args: readonly string[]): Options {
  const { values } = parseArgs({
    args: [...args],
    options: {
      quick: { type: 'boolean', default: false },
      hepth: { type: 'boolean', default: false },
      json: { type: 'boolean', default: false },
      memory: { type: 'boolean', default: false },
      smoke: { type: 'boolean', default: false },
    },
  });
  return { ...values, quick: values.quick || values.hepth };
}
