/** Which other ids lead to a work, and who gave them to it. */

import { counted } from '../../../graph/model/phrasing.ts';
import type { Form } from '../../works/forms/forms.ts';
import { identityKeys } from '../../works/pairs/shared-keys.ts';
import type { PaperEvidence } from './field-origins.ts';

export interface AliasOrigin {
  readonly alias: string;
  /** Keys of records, and how many strings print it; empty when only a former id. */
  readonly from: readonly string[];
  /** How a record or reference that gives it describes the work. */
  readonly described: string | null;
  readonly kind: 'identifier' | 'printed-title' | 'former-id';
}

export function aliasOrigins(aliases: readonly string[], { forms }: PaperEvidence): AliasOrigin[] {
  return [...aliases].sort().map((alias) => {
    const having = forms.filter((form) => identityKeys(form).includes(alias));
    const records = having.flatMap(({ record }) => (record === undefined ? [] : [record.key]));
    const strings = having.reduce((sum, form) => sum + form.strings, 0);
    const isIdentifier = having.some(({ titleId }) => titleId !== alias);
    return {
      alias,
      from: [...records, ...(strings === 0 ? [] : [counted(strings, 'string')])],
      described: having[0] === undefined ? null : descriptionOf(having[0]),
      kind: isIdentifier ? 'identifier' : having.length > 0 ? 'printed-title' : 'former-id',
    };
  });
}

function descriptionOf({ record, prints, wholeString, comparable: { year } }: Form): string {
  const { title, authors } = record ?? prints[0]!;
  return wholeString === null ? [authors[0]?.name, year, title].filter(Boolean).join(', ') : title;
}
