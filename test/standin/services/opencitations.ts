/** OpenCitations: Meta describes works with a DOI, the Index links them. An unknown DOI gets an empty list. */
import type { StandinPaper } from '../corpus/corpus.ts';
import { decoded, json, notCovered, text } from '../http/messages.ts';
import type { Service, ServiceSetting } from '../http/service.ts';
import { allowed, Pace, tooMany } from '../limits.ts';

export function openCitationsService({ corpus, key }: ServiceSetting): Service {
  const pace = new Pace();
  const link = (citing, cited) => ({ citing: idsOf(citing), cited: idsOf(cited) });
  const operations = {
    '/meta/v1/metadata': (paper) => [write(paper)],
    '/index/v2/references': (paper) => corpus.references(paper).map((cited) => link(paper, cited)),
    '/index/v2/citations': (paper) => corpus.citations(paper).map((citing) => link(citing, paper)),
  };
  return {
    name: 'opencitations',
    basePath: '',
    kindOf: ({ path }) => ({ kind: path.split('/')[3] ?? '', cost: 1 }),
    admit({ headers: { authorization = key }, at }) {
      if (authorization !== key) return { ...allowed, refusal: text('Invalid token.', 403) };
      return pace.take('', { limit: 180, ms: 60_000 }, at) ? allowed : tooMany(null);
    },
    answer({ path }) {
      const [operation, ...dois] = decoded(path).split(/(?:\/|__)doi:/);
      if (!(operation in operations)) return notCovered(path);
      return json(dois.flatMap((doi) => corpus.find(doi) ?? []).flatMap(operations[operation]));
    },
  };
}

function idsOf({ index, ids: { doi } }: StandinPaper): string {
  return `omid:br/06${index}${doi === null ? '' : ` doi:${doi}`}`;
}

function write(paper: StandinPaper) {
  const { title, authors, year, venue } = paper;
  const author = authors.map((name) => `${name.replace(/^(.+) (\S+)$/, '$2, $1')} [omid:ra/061]`).join('; ');
  return { id: idsOf(paper), title, author, pub_date: String(year ?? ''), venue: venue ?? '', type: 'journal article' };
}
