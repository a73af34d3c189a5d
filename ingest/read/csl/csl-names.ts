/** The people of a CSL item, each with the parts of the name that the file states. */

import { guessName, isUnnamed, toAuthor, withParticle } from '../../../graph/model/name-parts.ts';
import type { Author } from '../../../graph/model/paper.ts';
import { plainText } from './bibtex-latex.ts';
import type { CslLike } from './citation-js.ts';

/** "and others" at the end marks the last author. */
export function peopleOf(names: unknown): Author[] {
  const all = (Array.isArray(names) ? names : []).map(personOf);
  const named = all.filter(({ name }) => name !== '' && !isUnnamed(name));
  const isCut = named.length > 0 && isUnnamed(all.at(-1)!.name);
  return isCut ? named.with(-1, { ...named.at(-1)!, andOthers: true }) : named;
}

function personOf(name: unknown): Author {
  if (typeof name === 'string') return fromText(plainText(name));
  const part = (key: string) => {
    const value = (name as CslLike | null | undefined)?.[key];
    return typeof value === 'string' ? plainText(value) : '';
  };
  const family = withParticle(part('dropping-particle'), withParticle(part('non-dropping-particle'), part('family')));
  if (family === '' && part('literal') !== '') return toAuthor({ literal: part('literal') });
  return family === '' ? fromText(part('given') || part('name')) : fromParts(family, part('given'), part('suffix'));
}

/** "García Molina, Ana", "Holm, Carl, Jr.", "Berg A.B.", or an organization as RIS writes it: "Coast Guard Norway,". */
function fromText(name: string): Author {
  if (name.endsWith(',')) return toAuthor({ literal: name.slice(0, -1).replaceAll(',,', ',').trim() });
  const guess = guessName(name);
  const [family, given, ...more] = name.split(/ ?, ?/);
  // One word before a comma is a family name, even "Board" or "Center".
  const isPerson = given !== undefined && more.length === 0 && !family!.includes(' ');
  if (guess?.family === undefined) return isPerson ? fromParts(family!, given, '') : { name };
  return given === undefined && name.startsWith(guess.given ?? '') ? { name } : toAuthor(guess);
}

function fromParts(family: string, given: string, suffix: string): Author {
  if (given === '') return toAuthor({ literal: `${family} ${suffix}`.trim() });
  if (/^(?:inc|ltd|llc|gmbh|corp)\.?$/i.test(given)) return toAuthor({ literal: `${family}, ${given}` });
  // BibTeX takes the last word for the family name, also in "Berg A.B.".
  if (/^(?:\p{Lu}\.-?)+$/u.test(family)) return fromText(`${given} ${family}`);
  return toAuthor({ family, given, suffix });
}
