/** Unpaywall: one Crossref DOI at a time, for callers who give a real e-mail address. */
import { crossrefDoi } from '../corpus/corpus.ts';
import { decoded, json, text } from '../http/messages.ts';
import type { Service, ServiceSetting } from '../http/service.ts';
import { allowed } from '../limits.ts';

export function unpaywallService({ corpus }: ServiceSetting): Service {
  const refusal = json({ error: true, message: 'Please use your own email address in API calls.' }, 422);
  return {
    name: 'unpaywall',
    basePath: '',
    kindOf: () => ({ kind: 'single', cost: 1 }),
    admit: ({ query }) => (/@(?!example\.com)/.test(query.get('email') ?? '') ? allowed : { ...allowed, refusal }),
    answer({ path }) {
      if (path === '/') return json({ version: '2' });
      const paper = corpus.find(decoded(path.slice('/v2/'.length)));
      if (paper === undefined || crossrefDoi(paper) === null) return text('<h1>Not Found</h1>', 404, 'text/html');
      const { ids, title, year, venue, authors, index } = paper;
      return json({
        doi: ids.doi,
        title,
        year,
        journal_name: venue,
        z_authors: authors.map((name) => ({ raw_author_name: name })),
        best_oa_location: { url_for_pdf: `https://repository.example/${index}.pdf` },
      });
    },
  };
}
