/** What fetching a topic would ask of the first source that searches, at most. */
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { type PlannedAsking, sumPlanned } from '../../sources/source-planner.ts';
import type { OnlinePlan, PlannedStage } from '../online/plan-online.ts';
import { topicSize } from './gather-topic.ts';
import { topicSearches, topicSources } from './search-topic.ts';
import type { Topic } from './topic-list.ts';

export function planTopic({ words }: Topic, sources: readonly MetadataSource[]): OnlinePlan {
  const [source] = topicSources(sources);
  if (source?.planner === undefined) return { papers: 0, stages: [] };
  const { name, planner, capabilities } = source;
  const stage = (which: PlannedStage['stage'], ...parts: PlannedAsking[]): PlannedStage => ({
    stage: which,
    isCounted: false,
    requests: [{ source: name, ...sumPlanned(parts) }],
  });
  const recent = capabilities.filtersCitations === true ? [planner.citations(['work:0'], topicSize.recent)] : [];
  return {
    papers: topicSearches.hits.limit + topicSearches.mostCited.limit + topicSize.cited,
    stages: [
      stage('search', ...Object.values(topicSearches).map((query) => planner.topic({ words, ...query }))),
      stage('expand', planner.works(topicSize.cited + topicSize.further)),
      ...recent.map((part) => stage('citations', part)),
    ],
  };
}
