/** Papers and citations as answers show them. */
import { z } from 'zod';
import { citationKinds, mentionPlaces, quoteSources } from '../model/citation.ts';
import { aliasSchemes, idSchemes, type Scheme } from '../model/identifiers.ts';
import { titleStatuses } from '../model/paper.ts';
import { summarySources } from '../model/summary.ts';
import type { Answer } from './answer.ts';
import { entryKind, entryLink } from './entry-parts.ts';

const quote = z
  .strictObject({ text: z.string(), source: z.enum(quoteSources), page: z.int().exactOptional() })
  .exactOptional()
  .describe('A sentence in which the citing paper cites the other, word for word');

export const identifiers = z
  .strictObject(
    Object.fromEntries([...idSchemes, ...aliasSchemes].map((scheme) => [scheme, z.string().exactOptional()])) as Record<
      Scheme,
      z.ZodExactOptional<z.ZodString>
    >,
  )
  .describe('At most one of each scheme, canonical, without the scheme');

const paperFields = {
  id: z.string().describe('`scheme:value`; changes when a better identifier becomes known, former ids keep working'),
  title: z.string(),
  titleStatus: z
    .enum(titleStatuses)
    .exactOptional()
    .describe('Absent for a real title. `missing`: `title` is a reference. `shortened`: a database abbreviated it'),
  shortName: z.string().exactOptional().describe('The name under which people ask for it, such as "Raft"'),
  label: z
    .string()
    .exactOptional()
    .describe('A name for this paper alone, where others of the graph share its usual one: "Lee 2011b"'),
  year: z.int().nullable(),
  authors: z.array(z.strictObject({ name: z.string() })),
  venue: z.string().nullable(),
  type: z.string().describe("CSL's vocabulary"),
  identifiers,
  status: z.enum(['full', 'stub']).describe('`stub`: known only from citations or a list line'),
  referencesStatus: z
    .enum(['known', 'partial', 'none-reported', 'unknown'])
    .describe('What is known of its own reference list'),
  counts: z.strictObject({
    references: z.int().min(0).describe('Inside this graph'),
    citations: z.int().min(0).describe('Inside this graph'),
    worldwide: z.int().min(0).exactOptional().describe('Citations as the sources count them; absent when none does'),
  }),
  adds: z.string().exactOptional().describe('One sentence on what it added'),
  addsSource: z
    .enum(summarySources)
    .exactOptional()
    .describe("Origin of `adds`: a language model, the abstract, or Semantic Scholar's TLDR"),
  topics: z.array(z.string()).exactOptional().describe('Plain names, the main one first'),
  level: z.literal([1, 2, 3]).exactOptional().describe('1 easy, 3 hard'),
  pages: z.int().exactOptional(),
  read: z
    .array(z.string())
    .exactOptional()
    .describe('URLs where it can be read or looked up, best first; absent if none is known'),
  zotero: z.string().exactOptional().describe('It is in your Zotero library, and this link shows it there'),
  retracted: z.literal(true).exactOptional().describe('A source says that it was retracted or withdrawn'),
};

export const paper = z.strictObject(paperFields).meta({ id: 'Paper' });

export type Paper = Answer<typeof paper>;

const statement = z
  .strictObject({
    text: z.string(),
    source: z
      .enum(['model', 'abstract', 'pdf', 's2'])
      .describe('Written by a language model, or quoted from the abstract or the text of its paper'),
    papers: z.array(paper).describe('The papers that it rests on, or the one that it is quoted from'),
  })
  .meta({ id: 'Statement' });

export const opening = z
  .array(statement)
  .exactOptional()
  .describe('What the subject is; of two subjects, first how they differ. Absent where nothing is known');

export type Statement = Answer<typeof statement>;

export const paperDetails = z
  .strictObject({
    ...paperFields,
    opening,
    publishedOn: z.string().nullable().describe('ISO date, as precise as known'),
    shortNames: z.array(z.string()),
    abstract: z.string().nullable(),
    url: z.string().nullable(),
    reportedReferenceCount: z.int().nullable().describe('How many references a source says it has'),
    aliases: z.array(z.string()).describe('Other ids that lead here'),
    note: z.string().exactOptional().describe('Your note; only over HTTP, and only with the token where one is set'),
    listedIn: z.array(
      z.strictObject({
        list: z.string(),
        listTitle: z.string(),
        entry: z.string().describe('Key of the entry'),
        line: z.int(),
        section: z.array(z.string()).describe('Headings above it, outermost first'),
        text: z.string(),
        prose: z.string().nullable().describe('What the curator says about it'),
        links: z.array(entryLink),
        companions: z
          .array(z.strictObject({ text: z.string(), kind: entryKind, links: z.array(entryLink) }))
          .describe('Entries nested under it: the easier blog, the talk, the code'),
      }),
    ),
    versions: z
      .array(
        z.strictObject({
          source: z.string(),
          title: z.string(),
          year: z.int().nullable(),
          venue: z.string().nullable(),
          type: z.string(),
          identifiers,
          url: z.string().nullable(),
          provenance: z.string().nullable().describe('Where the source took it from, as it says itself'),
        }),
      )
      .exactOptional()
      .describe('The work as each source describes it, by year (none last); absent without the library'),
  })
  .meta({ id: 'PaperDetails' });

export type PaperDetails = Answer<typeof paperDetails>;
/** A line of a reading list that means the paper, with what stands beside the paper in it. */
export type Listing = PaperDetails['listedIn'][number];

const sources = z.array(z.string()).describe('Who asserts the citation');

export const citation = z
  .strictObject({
    citing: z.string(),
    cited: z.string(),
    sources,
    mentions: z.int().exactOptional().describe('How often the text of the citing paper mentions the cited one'),
    where: z.array(z.enum(mentionPlaces)).exactOptional().describe('The section of each mention'),
    intents: z.array(z.string()).exactOptional().describe("Semantic Scholar's words: background, methodology, result"),
    influential: z.boolean().exactOptional().describe("Semantic Scholar's judgement"),
    how: z.enum(citationKinds).exactOptional().describe('What the citing paper does with the cited one'),
    takes: z.string().exactOptional().describe('What it takes from the cited paper, in a few words'),
    quote,
  })
  .meta({ id: 'Citation', description: '`citing` CITES `cited`. What is absent is unknown' });

export const completeness = z
  .strictObject({ papersWithReferences: z.int(), papers: z.int() })
  .describe('Papers of the answer whose reference lists are known at least in part, of how many');

export type Completeness = Answer<typeof completeness>;

const loadedPart = z.strictObject({
  papers: z.int(),
  citations: z.int(),
  truncated: z.boolean().describe('A bound cut it: papers that lie farther are missing'),
  reason: z.string(),
  approximate: z.array(z.string()).describe('What in this answer the whole graph might say otherwise'),
});

/** Of answers that are nearly always made from the whole graph. */
export const scopeIfAny = loadedPart
  .exactOptional()
  .describe('Only where the graph is too large to be held: the part that the answer was made from');

export const scope = loadedPart
  .nullable()
  .describe('Null: the answer is made from the whole graph. Else from the part that was loaded for it (large graphs)');

export type Scope = NonNullable<Answer<typeof scope>>;

export const namedPapers = z.array(paper).describe('Every paper that the answer names, by year (none last), then id');

const cursor = z.string().nullable().describe('Pass it back for the next page; null on the last');

export const paperPage = z
  .strictObject({ items: z.array(paper), next: cursor })
  .meta({ id: 'PaperPage', description: 'Papers, best first' });

export const neighbourPage = z
  .strictObject({
    items: z.array(
      z.strictObject({
        ...paperFields,
        sources,
        quote,
        says: z
          .string()
          .exactOptional()
          .describe('What the newer of the two takes from the older ("it"), or how often it mentions it'),
      }),
    ),
    next: cursor,
  })
  .meta({ id: 'NeighbourPage', description: 'Papers one step away, each with the sources of that citation' });

export type Neighbour = Answer<typeof neighbourPage>['items'][number];

export const subgraph = z
  .strictObject({ papers: z.array(paper), citations: z.array(citation) })
  .meta({ id: 'Subgraph', description: 'Papers and every citation among them' });

export type Subgraph = Answer<typeof subgraph>;
