/** Measurements by graph, engine and operation. */
import type { DatasetName } from './data/datasets.ts';
import { type EngineName, type EngineOutcome, type EngineReport, isMissing } from './engine-report.ts';

export class Measurements {
  readonly #outcomes = new Map<string, EngineOutcome>();

  add(dataset: DatasetName, outcome: EngineOutcome): void {
    this.#outcomes.set(`${dataset} ${outcome.engine}`, outcome);
  }

  report(dataset: DatasetName, engine: EngineName): EngineReport | undefined {
    const outcome = this.#outcomes.get(`${dataset} ${engine}`);
    return outcome === undefined || isMissing(outcome) ? undefined : outcome;
  }

  time(dataset: DatasetName, engine: EngineName, operation: string): number | undefined {
    return this.report(dataset, engine)?.operations[operation]?.cpuMs;
  }

  all(): { readonly dataset: DatasetName; readonly outcome: EngineOutcome }[] {
    return [...this.#outcomes].map(([key, outcome]) => ({ dataset: key.split(' ')[0] as DatasetName, outcome }));
  }
}
