/** Tells the name of a journal from a title, in references that may have no title. */
import { isAbbreviation, isVenue } from './publication.ts';

export const surelyVenue =
  /^(?:Proc\b|Proceedings\b|J\.|Journal of|Trans\.|(?:ACM|IEEE) Trans|Phys\.|Appl\.|Nat\.|Chem\.)/;

/** Whether its full stops end abbreviations only: "Phys. Rev. Lett.", and no title before a venue. */
export function isOnePiece(text: string): boolean {
  if (/[?!]|[.,]\s+in\b/i.test(text) || text === '') return false;
  const parts = text.split(/[,:]\s+/);
  if (parts.length > 1 && isVenue(parts.at(-1)!) && !isVenue(parts[0]!)) return false;
  // Names of journals are short, and capitalize their words.
  if (
    !surelyVenue.test(text) &&
    (isTitleLike(text) || (parts.length > 1 && parts[0]!.split(' ').length > 2 && !isVenue(parts[0]!)))
  )
    return false;
  const pieces = text.split(/\.\s+(?=\S)/);
  if (pieces.length > 1 && pieces[0]!.split(' ').length > 3) return false;
  // "Proc. EuroSys'06, …", "J. Light. Technol.": behind such a beginning words of titles are cut short as well.
  const isShort = surelyVenue.test(text) ? (word: string) => /^\p{Lu}\p{L}{0,8}[:,]?$/u.test(word) : isAbbreviation;
  return pieces
    .slice(0, -1)
    .every((piece) => piece.split(/(?:\.,)? \(?/).every((word) => isShort(word) || /^\p{Ll}{1,3}$/u.test(word)));
}

function isTitleLike(text: string): boolean {
  if (/\b(?:transactions|conference|symposium) on\b/i.test(text) && !text.includes('. ')) return false;
  return (
    (text.match(/\s\p{Ll}{4}/gu)?.length ?? 0) >= (isVenue(text) ? 5 : 3) ||
    (text.split(' ').length > 9 && !isVenue(text))
  );
}
