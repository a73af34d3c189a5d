/** Collections, notes, and what a reader skipped in a plan or added to it. */
import { z } from 'zod';
import { bounds } from '../../graph/answers/bounds.ts';
import { maxIncluded, maxSkipped, paperId, paperIds, subjectName } from '../../graph/answers/parameters.ts';
import { collection, collectionPage, note, notePage, planChoices } from '../../graph/answers/saved.ts';
import type { SavedCollection } from '../../graph/engine/library-view.ts';
import { papersIfThere } from '../../graph/engine/names/find-papers.ts';
import { toPaper } from '../../graph/engine/papers/to-paper.ts';
import { type Engine, StemmaError } from '../../graph/index.ts';
import { fold } from '../../graph/model/folding.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import { shorten } from '../../graph/model/shorten.ts';
import { collectionId, type Library } from '../../ingest/index.ts';
import { type AnyRoute, type RouteContext, route } from '../http/route.ts';
import { storesOf } from '../http/stores.ts';
import { paperParams } from '../schemas/parameters.ts';

const name = z
  .string()
  .trim()
  .min(1)
  .max(200)
  .refine((text) => !/\p{Cc}/u.test(text), 'must be one line of text');
const oneCollection = {
  path: '/api/collections/{name}',
  example: '/api/collections/Thesis',
  params: z.strictObject({ name: name.describe("The collection's name or id") }),
};
const choicesOfPlan = {
  path: '/api/plan-choices',
  example: '/api/plan-choices?of=Raft',
  query: z.strictObject({ of: subjectName }),
  response: planChoices,
};

export const savedRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/collections',
    summary: 'Your collections, with the ids of their papers',
    response: collectionPage,
    handle: (_, context) => allCollections(context),
  }),
  route({
    ...oneCollection,
    method: 'patch',
    summary: 'Creates a collection, adds and removes papers, or renames it',
    writes: true,
    body: z
      .strictObject({ add: paperIds.default([]), remove: paperIds.default([]), name: name.optional() })
      .meta({ id: 'CollectionChange' }),
    response: collection,
    handle: async ({ params, body }, context) => {
      const { engine } = context;
      const added = (await engine.storedPapers(body.add)).map(({ id, title }) => ({ id, title }));
      const removed = new Set([...body.remove, ...(await papersOf(engine, body.remove)).map(({ id }) => id)]);
      const id = collectionId(params.name);
      const changed = await storesOf(context).library.transaction(async ({ saved }) => {
        const former = saved.get('collection', id) ?? { name: params.name, papers: [] };
        const present = await engine.store.resolve(former.papers.map((paper) => paper.id));
        const presentId = (paper: { readonly id: string }) => present.get(paper.id) ?? paper.id;
        const had = new Set(former.papers.map(presentId));
        const papers = [...former.papers, ...added.filter((paper) => !had.has(paper.id))].filter(
          (paper) => !removed.has(presentId(paper)),
        );
        if (papers.length > bounds.ids)
          throw new StemmaError('too-large', `A collection holds at most ${bounds.ids} papers.`);
        return saved.putCollection(id, body.name ?? former.name, papers);
      });
      return withPapers(engine, changed);
    },
  }),
  route({
    ...oneCollection,
    method: 'get',
    summary: 'One collection with its papers',
    response: collection,
    handle: async ({ params }, context) =>
      withPapers(context.engine, collectionCalled(storesOf(context).library, params.name)),
  }),
  route({
    ...oneCollection,
    method: 'delete',
    summary: 'Deletes a collection; its papers stay in the graph. The answer has the other collections',
    writes: true,
    response: collectionPage,
    handle: async ({ params }, context) => {
      await storesOf(context).library.transaction(async (library) =>
        library.saved.set('collection', collectionCalled(library, params.name).id, null),
      );
      return allCollections(context);
    },
  }),
  route({
    method: 'get',
    path: '/api/notes',
    summary: 'All your notes',
    isPrivate: true,
    response: notePage,
    handle: async (_, { engine, library }) => {
      const stored = [...(library?.saved.all('note').keys() ?? [])];
      const present = await engine.store.resolve(stored);
      const byPaper = groupBy(stored, (id) => present.get(id) ?? id);
      return { items: [...byPaper].map(([id, ids]) => ({ id, text: noteOf(library, ids) })), next: null };
    },
  }),
  route({
    method: 'put',
    path: '/api/notes/{id}',
    summary: 'Replaces your note on a paper; an empty text deletes it',
    example: '/api/notes/10.1145%2F279227.279229',
    writes: true,
    params: paperParams,
    body: z.strictObject({ text: z.string().max(20_000) }).meta({ id: 'NoteText' }),
    response: note,
    handle: async ({ params, body }, context) => {
      const { id, aliases } = await context.engine.paper(params.id);
      const text = body.text.trim() === '' ? null : body.text;
      await storesOf(context).library.transaction(async ({ saved }) => {
        for (const alias of aliases) saved.set('note', alias, null);
        saved.set('note', id, text);
      });
      return { id, text: text ?? '' };
    },
  }),
  route({
    ...choicesOfPlan,
    method: 'get',
    summary: 'The papers that you skipped in the plan of a subject, and those that you added',
    handle: ({ query }, context) => choicesOf(context, query.of),
  }),
  route({
    ...choicesOfPlan,
    method: 'put',
    summary: 'Replaces them; /api/plan takes them as `skip` and `include`',
    writes: true,
    body: z
      .strictObject({
        skip: z.array(paperId).max(maxSkipped),
        include: z.array(paperId).max(maxIncluded),
      })
      .meta({ id: 'PlanChoicesChange' }),
    handle: async ({ query, body }, context) => {
      const idsOf = async (ids: readonly string[]) => (await context.engine.storedPapers(ids)).map(({ id }) => id);
      const choices = { skip: await idsOf(body.skip), include: await idsOf(body.include) };
      const [key, ...formerKeys] = await subjectKeys(context.engine, query.of);
      await storesOf(context).library.transaction(async ({ saved }) => {
        for (const former of formerKeys) saved.set('plan', former, null);
        saved.set('plan', key, choices);
      });
      return choicesOf(context, query.of);
    },
  }),
];

/** Joins the notes of papers that became one. @param ids a paper's id and aliases */
export function noteOf(library: Library | null, ids: readonly string[]): string {
  return [...new Set(ids)]
    .sort()
    .flatMap((id) => library?.saved.get('note', id) ?? [])
    .join('\n\n');
}

async function allCollections({ engine, library }: RouteContext) {
  const stored = [...(library?.saved.all('collection').values() ?? [])];
  const present = await engine.store.resolve(stored.flatMap(({ papers }) => papers.map(({ id }) => id)));
  const items = stored.map(({ papers, ...head }) => ({
    ...head,
    papers: [...new Set(papers.flatMap(({ id }) => present.get(id) ?? []))],
  }));
  return { items, next: null };
}

function collectionCalled({ saved }: Library, name: string): SavedCollection {
  const found = saved.get('collection', collectionId(name));
  if (found === undefined) throw new StemmaError('not-found', `There is no collection "${shorten(name)}".`);
  return found;
}

async function withPapers(engine: Engine, { papers, ...head }: SavedCollection) {
  const ids = papers.map(({ id }) => id);
  const items = await papersOf(engine, ids);
  return { ...head, papers: items.map(({ id }) => id), items };
}

async function papersOf({ store }: Engine, ids: readonly string[]) {
  return (await papersIfThere(store, ids)).map((paper) => toPaper(paper, paper.counts));
}

/** Returns the keys under which a subject's choices may be stored: a paper's id and aliases, or the folded words. */
async function subjectKeys({ store }: Engine, of: string): Promise<[string, ...string[]]> {
  const [paper] = await papersIfThere(store, [of]);
  return paper === undefined ? [fold(of)] : [paper.id, ...(await store.aliasesOf(paper.id))];
}

async function choicesOf({ engine, library }: RouteContext, of: string) {
  const stored = (await subjectKeys(engine, of)).flatMap((key) => library?.saved.get('plan', key) ?? []);
  const [skip, include] = [stored.flatMap((each) => each.skip), stored.flatMap((each) => each.include)];
  return { of, skip: await papersOf(engine, skip), include: await papersOf(engine, include) };
}
