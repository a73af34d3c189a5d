import type { AnswerCache, CachedAnswer } from '../../ingest/sources/http/answer-cache.ts';

/** A cache of answers that lasts as long as the process. */
export function memoryCache(): AnswerCache {
  const answers = new Map<string, CachedAnswer>();
  return {
    read: async (source, key) => answers.get(`${source}/${key}`),
    write: async (source, key, answer) => {
      answers.set(`${source}/${key}`, answer);
    },
  };
}
