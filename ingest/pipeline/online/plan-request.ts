/** The plan for a request of the pipeline: its lists read and matched with the sources at hand, and nothing asked. */
import type { ListText } from '../list-input.ts';
import { readGivenLists } from '../list-input.ts';
import { type LookUpRequest, matchLocally } from '../look-up.ts';
import { withAllPdfsRead } from '../pdfs/list-pdfs.ts';
import { planTopic } from '../topic/plan-topic.ts';
import { type OnlinePlan, planOnline } from './plan-online.ts';

export async function planRequest(
  request: LookUpRequest & { readonly lists: readonly ListText[] },
  signal?: AbortSignal,
): Promise<OnlinePlan> {
  const given = (await withAllPdfsRead(request, { signal })).lists;
  const { given: lists } = readGivenLists(
    given.filter(({ topic }) => topic === undefined),
    [],
  );
  const local = request.sources.filter(({ capabilities }) => !capabilities.needsNetwork);
  const online = request.sources.filter(({ capabilities }) => capabilities.needsNetwork);
  const known = await matchLocally(lists, local, () => {}, signal);
  const { depth = 1, citations = 0 } = request;
  const plan = planOnline(
    lists.flatMap(({ items }) => items),
    known,
    online,
    { depth, citations },
  );
  const topics = given.flatMap(({ topic }) => (topic === undefined ? [] : planTopic(topic, online)));
  return {
    papers: topics.reduce((sum, { papers }) => sum + papers, plan.papers),
    stages: [...topics.flatMap(({ stages }) => stages), ...(lists.length === 0 ? [] : plan.stages)],
  };
}
