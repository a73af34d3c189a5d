/** Works that a title or a printed citation may mean, by the keys of their forms. It proposes; `works` decides. */
import { foldLetters } from '../../../graph/model/folding.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { toForm } from '../../works/forms/forms.ts';
import { titleKeys } from '../../works/pairs/shared-keys.ts';
import { authorKey, hashes } from '../evidence/form-keys.ts';
import type { WorkRows } from './work-rows.ts';

export class WorkSearch {
  readonly #connection: Connection;
  readonly #works: WorkRows;

  constructor(connection: Connection, works: WorkRows) {
    this.#connection = connection;
    this.#works = works;
  }

  titleKeys(title: string): string[] {
    return askedKeys(title, '');
  }

  /** Titles that stand in the text, and works of an author and a year that stand in it. */
  citationKeys(text: string): string[] {
    // Surnames are compared without hyphens; a line end may have put one into any.
    const words = foldLetters(text)
      .replace(/[-‐‑’'`]\s?/g, '')
      .split(/[^\p{L}\p{N}]+/u);
    const years = words.filter((word) => /^(?:1[89]|20)\d\d$/.test(word));
    const names = words.filter((word) => /^\p{L}{2,}$/u.test(word));
    const byAuthors = [...new Set(names)].flatMap((name) => [...new Set(years)].map((year) => authorKey(name, year)));
    return [...askedKeys(null, text), ...byAuthors];
  }

  /** Those with the most of these keys first, then by id. */
  papersWith(keys: readonly string[], limit: number): StoredPaper[] {
    const rows = this.#connection.all<[number]>(
      `SELECT f.work FROM json_each(?) AS asked CROSS JOIN form_keys AS k ON k.key = asked.value
         CROSS JOIN forms AS f ON f.n = k.form CROSS JOIN works AS w ON w.n = f.work
       GROUP BY f.work ORDER BY count(DISTINCT k.key) DESC, w.id LIMIT ?`,
      [hashes(keys), limit],
    );
    const papers = this.#works.numbered(rows.map(([work]) => work));
    return rows.map(([work]) => papers.get(work)!);
  }
}

function askedKeys(title: string | null, raw: string): string[] {
  const description = { record: '', order: 0, raw, title, authors: [], year: null, venue: null, identifiers: {} };
  return titleKeys(toForm(description, 1)).asks.map((key) => `title ${key}`);
}
