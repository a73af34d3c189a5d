/** The engine with a method for each query, for callers that have subjects or ids and no names to resolve. */
import type { Engine, EngineOptions } from '../engine/engine.ts';
import { type ChangingEngine, openEngine } from '../engine/open-engine.ts';
import { fieldOf } from '../engine/queries/field.ts';
import { readingOrderOf } from '../engine/queries/released/reading-order.ts';
import { type Given, type QueryDefinition, runQuery } from './definition.ts';
import { definitions } from './questions.ts';

/** About as many as one picture of everything can show. */
export const fieldDefaults = { limit: 300 } as const;

const { tree, path, topics, 'most-cited': mostCited, 'main-path': mainPath, ...others } = definitions;

/** The engine's methods by name. `field` and `readingOrder` are not in the catalog: only their routes call them. */
const queries = {
  ...others,
  stemma: tree,
  paths: path,
  clusters: topics,
  mostCited,
  mainPath,
  field: {
    defaults: fieldDefaults,
    run: fieldOf,
    needs: () => ({ whole: 'The field shows the papers that are most cited in the whole graph.' }),
  },
  readingOrder: {
    defaults: {},
    run: readingOrderOf,
    needs: () => ({ whole: 'A reading order follows chains through the whole graph.' }),
  },
};

type Method<T> =
  T extends QueryDefinition<infer Query, infer Defaults, infer Output>
    ? object extends Given<Query, Defaults>
      ? (query?: Given<Query, Defaults>, signal?: AbortSignal) => Promise<Output>
      : (query: Given<Query, Defaults>, signal?: AbortSignal) => Promise<Output>
    : never;

export type QuestionEngine = Engine & { readonly [N in keyof typeof queries]: Method<(typeof queries)[N]> };

export function openQuestionEngine(options: EngineOptions): QuestionEngine & ChangingEngine {
  const engine = openEngine(options);
  const methods = Object.entries<QueryDefinition<object, object, object>>(queries).map(([name, definition]) => [
    name,
    (query = {}, signal?: AbortSignal) => runQuery(engine, definition, query, signal),
  ]);
  return { ...engine, ...Object.fromEntries(methods) };
}
