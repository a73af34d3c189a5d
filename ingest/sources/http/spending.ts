/** The day's budgets of hosts that have one, as the client sees them. Kept across runs by `ingest/sources/budget.ts`. */
import type { StatedBudget } from './answer-headers.ts';

export interface Spending {
  /** What is left; null when the host has no budget. */
  remaining(host: string, now: number): number | null;
  /**
   * Takes `cost` from what is left.
   * @throws SourceFailure `budget` when less than `cost` and `reserve` is left
   */
  spend(host: string, cost: number, now: number, reserve?: number): void;
  /** What the host says itself, which counts more than what was reckoned. */
  learn(host: string, budget: StatedBudget, now: number): void;
  /** Counts against the keyless budget from now on. */
  dropKey(host: string): void;
}

/** For hosts without a budget. */
export const unlimited: Spending = { remaining: () => null, spend: () => {}, learn: () => {}, dropKey: () => {} };
