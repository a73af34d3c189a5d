/** The paper that a person names: an identifier, a short name, a title. A name that means several gives the candidates. */
import type { Paper } from '../answers/paper.ts';
import { StemmaError } from '../model/errors.ts';
import { parseIdentifier } from '../model/identifiers.ts';
import { describePaper } from '../model/paper-label.ts';
import type { Engine } from './engine.ts';

const shownCandidates = 5;

/** @throws StemmaError `not-found`; `ambiguous` with the candidates, when the name is not exactly one paper's */
export async function namedPaper(engine: Engine, name: string): Promise<Paper> {
  if (parseIdentifier(name) !== null) return engine.paper(name);
  const exact = (await engine.meanings(name)).filter(({ subject, isExact }) => isExact && subject.kind === 'paper');
  const best = exact.filter(({ weight }) => weight === exact[0]!.weight).flatMap(({ subject }) => subject.papers);
  // A guess is not good enough for a bibliography: words that are no name count only if one paper has them.
  const meant =
    best.length > 0
      ? await Promise.all(best.map((id) => engine.paper(id)))
      : await engine.search(name, shownCandidates);
  if (meant.length === 1) return meant[0]!;
  if (meant.length === 0) {
    throw new StemmaError('not-found', `No paper is called "${name}".`, {
      hint: 'Try some words of its title, or its DOI.',
    });
  }
  const lines = meant.slice(0, shownCandidates).map((paper) => `  ${paper.id}  ${describePaper(paper)}`);
  throw new StemmaError('ambiguous', `"${name}" may mean several papers:\n${lines.join('\n')}`, {
    hint: 'Ask again with an id from the left.',
  });
}
