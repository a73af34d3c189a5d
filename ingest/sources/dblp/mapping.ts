/** DBLP's hits as records. Pure; what stands alone comes without its list. */
import { z } from 'zod';
import type { PaperType } from '../../../graph/model/paper.ts';
import type { MappedRecord } from '../shared/fetch-works.ts';
import { mapEach, sourceRecord } from '../shared/mapped-record.ts';
import { plainText } from '../shared/plain-text.ts';
import {
  type Drop,
  dropped,
  identifiersOf,
  type Mapped,
  type MappingContext,
  plausibleYear,
  printDetails,
  toAuthor,
} from '../shared/record-parts.ts';
import { list, number, object, text } from '../shared/tolerant.ts';

const sourceName = 'dblp';

const author = z.union([z.string(), z.looseObject({ text: z.string() }).transform((value) => value.text)]);

const info = object({
  authors: object({ author: list(author) }),
  title: text,
  venue: list(z.string()),
  year: number,
  type: text,
  volume: text,
  number: text,
  pages: text,
  publisher: text,
  key: text,
  doi: text,
  ee: list(z.string()),
});

const hit = z.looseObject({ info });
const answer = z.looseObject({ result: object({ hits: object({ hit: list(z.looseObject({})) }) }) });

/** @param content the answer to a search; `hit` is absent without one, an object for one, else a list */
export function mapHits(content: unknown, context: MappingContext): Mapped<MappedRecord> {
  const hits = answer.safeParse(content).data?.result?.hits?.hit ?? [];
  return mapEach(hits, hit, ({ info: data }, drops) => mapHit(data, context, drops));
}

function mapHit(data: z.output<typeof info>, context: MappingContext, drops: Drop[]): MappedRecord | null {
  if (!data?.key) return dropped(drops, data?.title ?? '?', 'no-id');
  // Titles end with a full stop, which is DBLP's; an ellipsis is the paper's.
  const title = plainText(data.title)?.replace(/(?<!\.)\.$/, '') ?? '';
  if (title === '') return dropped(drops, data.key, 'no-title');
  const arxiv = /^journals\/corr\/abs-(\d{4})-(\d{4,5})$/.exec(data.key);
  const record = sourceRecord(sourceName, data.key, {
    title,
    // Homonyms carry a number: "Wei Wang 0001".
    authors: (data.authors?.author ?? []).flatMap((name) => toAuthor(plainText(name)?.replace(/ \d{4}$/, ''))),
    year: plausibleYear(data.year, context),
    venue: plainText(data.venue[0]),
    type: types[data.type ?? ''] ?? 'document',
    identifiers: {
      ...identifiersOf({ doi: data.doi, arxiv: arxiv === null ? null : `${arxiv[1]}.${arxiv[2]}` }),
      dblp: data.key,
    },
    url: data.ee[0] ?? null,
    ...printDetails({ volume: data.volume, issue: data.number, pages: data.pages, publisher: data.publisher }),
  });
  return { record };
}

const types: Readonly<Record<string, PaperType>> = {
  'Journal Articles': 'article-journal',
  'Conference and Workshop Papers': 'paper-conference',
  'Informal and Other Publications': 'article',
  'Informal Publications': 'article',
  'Books and Theses': 'book',
  'Parts in Books or Collections': 'chapter',
  Editorship: 'book',
  'Reference Works': 'chapter',
  'Data and Artifacts': 'dataset',
};
