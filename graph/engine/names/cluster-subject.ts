/** A cluster of the whole graph as the subject of a question. */
import type { Subject } from '../../answers/study.ts';
import { StemmaError } from '../../model/errors.ts';
import { fold } from '../../model/folding.ts';
import { shorten } from '../../model/shorten.ts';
import type { Engine } from '../engine.ts';

/**
 * @param name the cluster's number, its name, or the first words of its name
 * @throws StemmaError `not-found`
 */
export async function clusterSubject(engine: Engine, name: string, signal?: AbortSignal): Promise<Subject> {
  const { clusters } = await engine.clusters({}, signal);
  const cluster =
    clusters.find(({ number }) => String(number) === name) ??
    clusters.find(({ terms }) => `${fold(terms.join(' '))} `.startsWith(`${fold(name)} `));
  if (cluster === undefined) {
    throw new StemmaError('not-found', `No cluster is called "${shorten(name)}".`, {
      hint: '`topics` lists the clusters.',
    });
  }
  return { text: cluster.terms.join(', '), kind: 'section', papers: cluster.members };
}
