/** What is known of a citation's influence, from all references that mean the cited work. Pure. */
import type { Influence } from '../../../graph/model/citation.ts';
import { addTo } from '../../../graph/model/group-by.ts';
import type { SourceReference } from '../../evidence.ts';

type Told = Pick<SourceReference, 'record' | 'influence'>;

/**
 * Combines the references by which one work cites another.
 *
 * A reference list may name the cited work twice, as a report and as an article: their mentions add up. Two lists, of two
 * records of the citing work, describe the same text: each field comes from the first list that has it. Lists that say
 * where the mentions stand go first, then those with more mentions, then by record key.
 *
 * @returns no member at all when nothing is known
 */
export function combineInfluence(references: readonly Told[]): Influence {
  const lists = new Map<string, Influence[]>();
  for (const { record, influence } of references) {
    if (influence !== undefined) addTo(lists, record, influence);
  }
  const ranked = [...lists]
    .map(([record, told]) => ({ record, told: ofOneList(told) }))
    .sort((a, b) => mostCounted(a.told, b.told) || (a.record < b.record ? -1 : 1))
    .map(({ told }) => told);
  const firstWith = (field: keyof Influence) => ranked.find((list) => list[field] !== undefined);
  return {
    ...members(firstWith('where') ?? firstWith('mentions'), ['mentions', 'where']),
    ...members(firstWith('intents'), ['intents']),
    ...members(firstWith('influential'), ['influential']),
    ...members(firstWith('how') ?? firstWith('takes'), ['how', 'takes']),
    ...members(firstWith('quote'), ['quote']),
  };
}

function members(list: Influence = {}, fields: readonly (keyof Influence)[]): Influence {
  return Object.fromEntries(fields.flatMap((field) => (list[field] === undefined ? [] : [[field, list[field]]])));
}

function mostCounted(a: Influence, b: Influence): number {
  return (b.where?.length ?? 0) - (a.where?.length ?? 0) || (b.mentions ?? 0) - (a.mentions ?? 0);
}

function ofOneList(told: readonly Influence[]): Influence {
  const counted = told.flatMap(({ mentions }) => mentions ?? []);
  const where = told.flatMap((one) => one.where ?? []);
  const intents = [...new Set(told.flatMap((one) => one.intents ?? []))].sort();
  const judged = told.flatMap(({ influential }) => influential ?? []);
  const described = told.find(({ how }) => how !== undefined) ?? told.find(({ takes }) => takes !== undefined);
  return {
    ...(counted.length === 0 ? {} : { mentions: counted.reduce((sum, mentions) => sum + mentions) }),
    ...(where.length === 0 ? {} : { where }),
    ...(intents.length === 0 ? {} : { intents }),
    ...(judged.length === 0 ? {} : { influential: judged.includes(true) }),
    ...(described?.how === undefined ? {} : { how: described.how }),
    ...(described?.takes === undefined ? {} : { takes: described.takes }),
    ...members(
      told.find(({ quote }) => quote !== undefined),
      ['quote'],
    ),
  };
}
