/** arXiv: a feed for `id_list`. One request in three seconds; when it is full, 429 to everybody. */
import type { StandinPaper } from '../corpus/corpus.ts';
import { type Answer, notCovered, type StandinRequest, text } from '../http/messages.ts';
import type { Service, ServiceSetting } from '../http/service.ts';
import { allowed, Pace, tooMany } from '../limits.ts';

export function arxivService({ corpus, isArxivFull }: ServiceSetting): Service {
  const pace = new Pace();
  const refusal = isArxivFull === 406 ? text('', 406) : text('Rate exceeded.', 429);

  function answer({ query }: StandinRequest): Answer {
    const ids = query.get('id_list')?.split(',');
    if (ids === undefined) return notCovered("arXiv's searches");
    const malformed = ids.find((id) => !/^(?:\d{4}\.\d{4,5}|[a-z-]+(?:\.[A-Z]{2})?\/\d{7})(?:v\d+)?$/.test(id));
    // One malformed id spoils its batch, with an entry called Error.
    const entries =
      malformed === undefined ? ids.flatMap((id) => corpus.find(id) ?? []).map(write) : [errorEntry(malformed)];
    return feed(entries);
  }

  return {
    name: 'arxiv',
    basePath: '',
    kindOf: () => ({ kind: 'batch', cost: 1 }),
    admit({ at }, _kind, inFlight) {
      if (isArxivFull) return { ...allowed, refusal };
      return inFlight === 1 && pace.take('', { limit: 1, ms: 3_000 }, at) ? allowed : tooMany(null, refusal);
    },
    answer,
  };
}

function feed(entries: readonly string[]): Answer {
  const render = (items: readonly unknown[], total: number) => `<?xml version='1.0' encoding='UTF-8'?>
<feed xmlns:opensearch="http://a9.com/-/spec/opensearch/1.1/" xmlns:arxiv="http://arxiv.org/schemas/atom" xmlns="http://www.w3.org/2005/Atom">
  <opensearch:totalResults>${total}</opensearch:totalResults>
${items.join('')}</feed>
`;
  return {
    status: 200,
    headers: { 'content-type': 'application/atom+xml; charset=utf-8' },
    body: render(entries, entries.length),
    page: { items: entries, total: entries.length, render },
  };
}

function write({ ids, title, authors, year, abstract, withdrawn }: StandinPaper): string {
  const people = authors.map((name) => `    <author><name>${escaped(name)}</name></author>\n`).join('');
  return `  <entry>
    <id>http://arxiv.org/abs/${ids.arxiv}v1</id>
    <title>${escaped(title).replace(/(.{50,72}) /g, '$1\n  ')}</title>
    <published>${year ?? 1991}-01-01T12:00:00Z</published>
    <summary>${escaped(abstract ?? title)}</summary>
${people}${withdrawn ? '    <arxiv:comment>This paper has been withdrawn by the authors due to an error</arxiv:comment>\n' : ''}${ids.doi === null ? '' : `    <arxiv:doi>${escaped(ids.doi)}</arxiv:doi>\n`}  </entry>
`;
}

function errorEntry(id: string): string {
  return `  <entry><id>https://arxiv.org/api/errors#incorrect_id</id><title>Error</title><summary>${escaped(id)}</summary></entry>\n`;
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
