/** DBLP: searches for publications. Words are beginnings, all of them must be there, the newest come first. */
import type { StandinPaper } from '../corpus/corpus.ts';
import { jsonPage, notCovered, text } from '../http/messages.ts';
import type { Service, ServiceSetting } from '../http/service.ts';
import { allowed, Pace, tooMany } from '../limits.ts';

const challenge = '<!doctype html><html><title>Making sure you&#39;re not a bot!</title></html>';

export function dblpService({ corpus, holes, dblpChallenge }: ServiceSetting): Service {
  const pace = new Pace();
  return {
    name: 'dblp',
    basePath: '',
    kindOf: () => ({ kind: 'search', cost: 1 }),
    // No figure is published; one a second is what its pages ask for.
    admit: ({ at }) => (pace.take('', { limit: 1, ms: 1_000 }, at) ? allowed : tooMany(1)),
    answer({ path, query }) {
      if (dblpChallenge !== undefined) return text(challenge, dblpChallenge, 'text/html');
      if (path !== '/search/publ/api') return notCovered(`DBLP's ${path}`);
      const found = corpus
        .withBeginnings(query.get('q') ?? '')
        .filter((paper) => !holes.hit('dblpUnknown', paper))
        .sort((a, b) => (b.year ?? 0) - (a.year ?? 0) || a.index - b.index);
      const hits = found.slice(0, Number(query.get('h') ?? 30)).map(write);
      // A list of one is no list, and one of none is absent.
      return jsonPage(hits, found.length, (items, total) => ({
        result: {
          hits: {
            '@total': String(total),
            ...(items.length === 0 ? {} : { hit: items.length === 1 ? items[0] : items }),
          },
        },
      }));
    },
  };
}

function write({ ids, title, authors, venue, year, type }: StandinPaper) {
  // Homonyms carry a number.
  const people = authors.map((name, at) => ({ text: escaped(at === 1 ? `${name} 0001` : name) }));
  return {
    info: {
      authors: { author: people.length === 1 ? people[0] : people },
      title: `${escaped(title)}.`,
      ...(venue === null ? {} : { venue: escaped(venue) }),
      ...(year === null ? {} : { year: String(year) }),
      type: type === 'article-journal' ? 'Journal Articles' : 'Conference and Workshop Papers',
      pages: '1-12',
      key: ids.dblp,
      ...(ids.doi === null ? {} : { doi: ids.doi }),
      ee: ids.doi === null ? `https://www.example.org/${ids.dblp}.pdf` : `https://doi.org/${ids.doi}`,
    },
  };
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll("'", '&apos;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
