/** How a paper uses each of its references: how often and where it mentions it, and the sentence that says it best. */
import type { Influence } from '../../../graph/model/citation.ts';
import { chooseQuote } from '../../../graph/model/quote.ts';
import { type BodyText, type Sentence, sentencesOf, spanAt } from './body-text.ts';
import { plain } from './lines.ts';
import type { Cited, Marker } from './marker.ts';
import { findMarkers } from './mentions.ts';

const maxSentenceLength = 600;

/** @returns one for each entry; null when the citation style was not recognized */
export function influenceOfEntries(body: BodyText, entries: readonly Cited[], title: string): Influence[] | null {
  const markers = findMarkers(body.text, entries);
  if (markers === null) return null;
  const byEntry = entries.map((): Marker[] => []);
  for (const marker of markers) for (const at of marker.cited) byEntry[at]!.push(marker);
  const sentences = sentencesOf(body.text);
  const ownNames = namesOfWork(title, body.text);
  return byEntry.map((own, at) => {
    // An entry is listed because it is cited: finding no mention means unknown, not zero.
    if (own.length === 0) return {};
    const name = leadingName(entries[at]!.title ?? '');
    const named = name === undefined || ownNames.includes(name) ? [] : positionsOf(name, body.text);
    const candidates = [...own.map(({ start }) => start), ...named].flatMap((position) => {
      const sentence = sentences.find(({ end }) => end > position)!;
      return sentence.end - sentence.start > maxSentenceLength ? [] : quotation(body, sentence, position, markers);
    });
    const quote = chooseQuote(candidates, ownNames);
    return {
      mentions: own.length,
      where: own.map(({ start }) => spanAt(body, start).place),
      ...(quote === undefined ? {} : { quote: { text: quote.text, source: 'pdf', page: quote.page } }),
    };
  });
}

/** The sentence as plain text, in which a superscript citation becomes a bracket before the punctuation. */
function quotation(body: BodyText, { start, end }: Sentence, position: number, markers: readonly Marker[]) {
  const isSuperscript = body.text[markers[0]!.start] === '⟦';
  const textUpTo = (limit: number) =>
    plain(
      body.text
        .slice(start, limit)
        .replace(/([.,;]?)⟦(\[[^⟧]*\])⟧/g, ' $2$1')
        .replace(/(?<!\d)((?<!\bal)[.,;]|) ?⟦([\d\s,–-]+)⟧/g, isSuperscript ? ' [$2]$1' : '$&')
        .replace(/(?<=[.,;:])⟦\d⟧/g, '')
        .replace(/⟦(?=[\d−-])/g, '^'),
    );
  return { text: textUpTo(end), citedAt: textUpTo(position).length, page: spanAt(body, start).page };
}

/** "Spanner" of "Spanner: Google's Globally-Distributed Database". */
function leadingName(title: string): string | undefined {
  return /^([\p{L}\d-]*\p{Lu}[\p{L}\d-]+):\s/u.exec(title)?.[1];
}

/** Where the text uses a name; nowhere if it also uses it as an ordinary word. */
function positionsOf(name: string, text: string): number[] {
  if (text.includes(` ${name.toLowerCase()} `)) return [];
  return [...text.matchAll(new RegExp(`(?<![\\w-])${name}(?![\\w-])`, 'g'))].map(({ index }) => index);
}

const introduced =
  /\b(?:[Ww]e|[Tt]his (?:paper|work)) (?:present|introduce|propose|describe|built|call (?:it|this))s? (?:the [a-z, ]{5,45} of |[^.]{5,80}? (?:called|named) )?([A-Z][\w-]+)/;

/** What the paper calls its own system or method. */
function namesOfWork(title: string, text: string): string[] {
  const names = [leadingName(title), introduced.exec(text.slice(0, 8000))?.[1]];
  return names.filter((name) => name !== undefined).filter((name) => positionsOf(name, text).length >= 5);
}
