/** Prints training references again in two styles that the corpora have few of: that of German social science, and web pages. */
import type { Field } from '../../../ingest/read/citation/tagger/model.ts';

/** A piece of a reference with its XML element; without field, the text between two fields. */
export type Segment = readonly [text: string, field: Field | undefined, element?: string];

/**
 * At most one copy. Only AnyStyle's segments can be moved: they include their punctuation.
 * @param number of the reference; it chooses the punctuation
 */
export function restyled(segments: readonly Segment[], number: number): Segment[][] {
  const parts = segments.filter(([text]) => text.trim() !== '');
  const [author, title, date] = ['author', 'title', 'date'].map((name) => parts.find(([, field]) => field === name));
  const year = date && /\b\d{4}[a-z]?\b/.exec(date[0])?.[0];
  if (!author || !title || !year || parts.some(([, , element]) => element === undefined)) return [];
  const pick = (...options: string[]) => options[Math.floor(number / 2) % options.length]!;
  const names: Segment = [`${author[0].replace(/[\s,:]+$|(?<=\p{Ll})\.\s*$/u, '')} `, 'author'];
  const words = title[0].replace(/^["“'‘]|[\s.,;:"”'’]+$/g, '');
  if (number % 10 === 1) {
    const page: Segment[] = [
      [`${words}${pick('.', ',', '.')} `, 'title'],
      [`${year}. `, 'date'],
    ];
    return [
      [
        [`${names[0].replace(/[.\s]+$/, '')}. `, 'author'],
        ...(pick('first', 'last') === 'first' ? page.reverse() : page),
      ],
    ];
  }
  if (number % 2 === 1) return [];
  const hasPlace = parts.some(([, , element]) => element === 'location');
  const rest = parts
    .slice(parts.indexOf(title) + 1)
    .filter(([, field, element]) => field !== 'date' && !(element === 'publisher' && hasPlace && number % 3 > 0))
    .map(([text, field, element], at, all): Segment => {
      const bare = text.replace(/[\s.,;:]+$/, '');
      const next = all[at + 1]?.[2];
      const closed = (written: string): Segment => [`${written}${next === undefined ? '.' : ','} `, field];
      const opened = at === 0 ? pick('In: ', 'in: ', 'In: ', '') : '';
      if (field === 'editor')
        return [
          `${opened}${bare.replace(/^in:? |\(?\b(?:eds?|editors?|edited by)\b\.?\)?/gi, '')} ${pick('(Hrsg.):', '(Hg.),', '(Hg.):')} `,
          field,
        ];
      if (field === 'container') return closed(opened + bare.replace(/^in:? /i, '').replace(': ', '. '));
      if (field === 'volume')
        return closed(
          bare.replace(/^(\d+) ?\((\d+)\)$/, pick('Jg. $1, Heft $2', '$1. Jg., H. $2', '$&', '$1, Nr. $2', '$1/$2')),
        );
      if (field === 'page') return closed(bare.replace(/^\D*/, pick('S. ', 'S. ', '')));
      return element === 'location' && next === 'publisher' ? [`${bare}: `, field] : closed(bare);
    });
  const dated = pick(`(${year}): `, `${year}: `, `(${year}): `, `(${year}), `, `${year}: `);
  const subtitled = words.replace(/: (.)/u, (_, first: string) => `. ${first.toUpperCase()}`);
  return [[names, [dated, 'date'], [`${subtitled}${pick('.', ',', '.', '.', ',', '.', '.')} `, 'title'], ...rest]];
}
