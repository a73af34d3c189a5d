/** A made-up field without labels: one paper that was taken in three directions, and a tiger study that merely uses it. */
import type { Citation } from '../../graph/model/citation.ts';
import type { StoredPaper } from '../../graph/model/paper.ts';
import { citation, storedPaper } from './store-fixtures.ts';

export const directions = { flow: 'gradient flows', ampere: 'Monge-Ampère equations', traffic: 'traffic congestion' };
const aspects = ['Stability', 'Uniqueness', 'Limits', 'Symmetry', 'Numerics', 'Duality', 'Blow-up', 'Decay'];
const surnames = ['Adler', 'Berg', 'Cruz', 'Dahl', 'Egan', 'Falk', 'Gray', 'Holm'];

export function themedField(): { papers: StoredPaper[]; citations: Citation[] } {
  const papers = [storedPaper('x:root', { title: 'Polar factorization of vector fields', year: 1990 })];
  const citations: Citation[] = [];
  const add = (id: string, title: string, year: number, author: string, cites: readonly string[]): void => {
    papers.push(storedPaper(id, { title, year, authors: [{ name: `A. ${author}` }] }));
    citations.push(...cites.map((cited) => citation(id, cited)));
  };
  for (const [key, phrase] of Object.entries(directions)) {
    aspects.forEach((aspect, at) => {
      const earlier = [...new Set([0, at - 1])].filter((other) => other >= 0 && other < at);
      const cites = ['x:root', ...earlier.map((other) => `x:${key}${other}`)];
      add(`x:${key}${at}`, `${aspect} for some ${phrase} in the plane`, 1995 + at, surnames[at]!, cites);
    });
  }
  add('x:tiger', 'Counting tigers with camera traps', 1994, 'Karan', ['x:root']);
  for (let at = 0; at < 15; at++) {
    const cites = ['x:tiger', ...Array.from({ length: at }, (_, other) => `x:cat${other}`)];
    add(`x:cat${at}`, `Camera traps for the cats in region ${at}`, 1996 + at, `Cat${at}`, cites);
  }
  return { papers, citations };
}
