/**
 * Daily budgets, kept across runs in one small file: what a host said last, else what its documentation grants. They are
 * full again at midnight UTC, or when the host says. Each key has a budget of its own, and so has asking without one.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { writeWholeSync } from '../../graph/files/write-whole.ts';
import type { StatedBudget } from './http/answer-headers.ts';
import { SourceFailure } from './http/failure.ts';

export interface Budget {
  readonly limit: number;
  readonly remaining: number;
  /** Milliseconds since 1970. */
  readonly resetsAt: number;
}

/** A key, with the daily budget that the host's documentation grants it. */
export interface KeyedBudget {
  readonly key: string;
  readonly limit: number;
}

export class Budgets {
  readonly #granted: Readonly<Record<string, number>>;
  readonly #file: string | null;
  readonly #budgets: Map<string, Budget>;
  readonly #keyed: Map<string, KeyedBudget>;

  /**
   * @param granted by host, what a day's budget is without a key, until the host says otherwise
   * @param file where they are kept; null: nowhere
   * @param keyed by host, for those that are asked with a key
   */
  constructor(
    granted: Readonly<Record<string, number>>,
    file: string | null,
    keyed: Readonly<Record<string, KeyedBudget>> = {},
  ) {
    this.#keyed = new Map(Object.entries(keyed));
    this.#granted = granted;
    this.#file = file;
    this.#budgets = file === null ? new Map() : readBudgets(file);
  }

  /** As it stands at this time; undefined when the host has none. */
  get(host: string, now: number): Budget | undefined {
    const known = this.#budgets.get(this.#account(host));
    if (known !== undefined && now < known.resetsAt) return known;
    const limit = this.#keyed.get(host)?.limit ?? this.#granted[host];
    return limit === undefined ? undefined : { limit, remaining: limit, resetsAt: nextMidnight(now) };
  }

  /** What is left; null when the host has no budget. */
  remaining(host: string, now: number): number | null {
    return this.get(host, now)?.remaining ?? null;
  }

  /** Takes `cost` from what is left. @throws SourceFailure `budget` when less than `cost` and `reserve` is left */
  spend(host: string, cost: number, now: number, reserve = 0): void {
    const budget = this.get(host, now);
    if (budget === undefined || cost === 0) return;
    if (budget.remaining < cost + reserve) {
      const detail =
        budget.remaining >= cost
          ? `the day's last ${budget.remaining} credits are kept for references and citing papers`
          : `the day's budget is spent (${budget.remaining} of ${budget.limit} left, ${cost} needed)`;
      throw new SourceFailure(host, 'budget', detail, { until: budget.resetsAt, wasAsked: false });
    }
    this.#budgets.set(this.#account(host), { ...budget, remaining: budget.remaining - cost });
  }

  /** Replaces the computed budget with the one that the host states. */
  learn(host: string, { limit, remaining, resetsAt }: StatedBudget, now: number): void {
    const known = this.get(host, now);
    this.#budgets.set(this.#account(host), {
      limit: limit ?? known?.limit ?? remaining,
      remaining,
      resetsAt: resetsAt ?? nextMidnight(now),
    });
  }

  /** Counts against the keyless budget from now on. */
  dropKey(host: string): void {
    this.#keyed.delete(host);
  }

  /** Names a budget in the file, without giving the key away. */
  #account(host: string): string {
    const key = this.#keyed.get(host)?.key;
    return key === undefined ? host : `${host} ${createHash('sha256').update(key).digest('hex').slice(0, 8)}`;
  }

  /** Writes the file; called when a run ends, since a budget lost is only reckoned anew by the host's next answer. */
  save(): void {
    if (this.#file === null || this.#budgets.size === 0) return;
    writeWholeSync(this.#file, `${JSON.stringify(Object.fromEntries([...this.#budgets].sort()), null, 2)}\n`);
  }
}

function readBudgets(file: string): Map<string, Budget> {
  try {
    const value = JSON.parse(readFileSync(file, 'utf8')) as Record<string, Partial<Budget>>;
    return new Map(
      Object.entries(value).flatMap(([host, { limit, remaining, resetsAt }]) =>
        typeof limit === 'number' && typeof remaining === 'number' && typeof resetsAt === 'number'
          ? [[host, { limit, remaining, resetsAt }] as const]
          : [],
      ),
    );
  } catch {
    // Absent or damaged: the hosts say it anew with their first answer.
    return new Map();
  }
}

function nextMidnight(now: number): number {
  const day = 24 * 3600 * 1000;
  return (Math.floor(now / day) + 1) * day;
}
