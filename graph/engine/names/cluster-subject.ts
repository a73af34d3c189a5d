/** A cluster of the whole graph as the subject of a question. */
import type { ClustersAnswer } from '../../answers/clusters.ts';
import type { Subject } from '../../answers/study.ts';
import { StemmaError } from '../../model/errors.ts';
import { fold } from '../../model/folding.ts';
import { shorten } from '../../model/shorten.ts';

/**
 * @param name the cluster's number, its name, or the first words of its name
 * @throws StemmaError `not-found`
 */
export function clusterSubject({ clusters }: ClustersAnswer, name: string): Subject {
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
